package io.sentinelha.core.recorder;

import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Encodes the primitive values of a recording into a byte buffer. Numbers are varints, and a string
 * that occurred earlier in the segment is written as its index, so a repeated hello message takes
 * two bytes.
 */
class RecordOutput {

  /** Shorter strings are not worth an index; longer ones are unlikely to repeat. */
  static final int MIN_INTERNED = 4;

  static final int MAX_INTERNED = 512;
  static final int MAX_TABLE_SIZE = 1 << 14;

  private static final int FIRST_SIZE = 1 << 10;
  private static final int LARGEST_IDLE = 1 << 20;

  private final Redaction redaction;
  private IdentityHashMap<Object, Integer> objects = new IdentityHashMap<>();
  private final Map<String, Integer> known = new HashMap<>();
  private final IdentityHashMap<Object, Integer> shared = new IdentityHashMap<>();
  private byte[] bytes = new byte[FIRST_SIZE];
  private int size;

  RecordOutput(Redaction redaction) {
    this.redaction = redaction;
  }

  Redaction redaction() {
    return redaction;
  }

  /** Clears the tables of strings and shared objects, so that what follows can be read alone. */
  void clearTables() {
    known.clear();
    shared.clear();
    objects = new IdentityHashMap<>(); // Releases a table that may be large.
  }

  /** Starts a new record, keeping those tables. */
  void clear() {
    size = 0;
    if (bytes.length > LARGEST_IDLE) {
      bytes = new byte[FIRST_SIZE];
    }
  }

  int size() {
    return size;
  }

  byte[] copy() {
    return Arrays.copyOf(bytes, size);
  }

  /** CRC32C of what was written. */
  int checksum() {
    return checksum(0);
  }

  private int checksum(int from) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, size - from);
    return (int) crc.getValue();
  }

  /** Removes the bytes from this position on, and returns their checksum. */
  final int cut(int from) {
    int checksum = checksum(from);
    size = from;
    return checksum;
  }

  void octet(int value) {
    if (size == bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * size);
    }
    bytes[size++] = (byte) value;
  }

  /** Four bytes, little-endian. */
  void fixed(int value) {
    for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
      octet(value >>> shift);
    }
  }

  /** An unsigned varint. */
  void count(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      octet((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    octet((int) rest);
  }

  /** A signed (zigzag) varint. */
  void number(long value) {
    count((value << 1) ^ (value >> 63));
  }

  /** A string, or its index if it was written before. */
  void text(String text) {
    Integer number = known.get(text);
    if (number != null) {
      count(number + 1);
      return;
    }
    count(0);
    literal(text);
    if (shouldIntern(text, known.size())) {
      known.put(text, known.size());
    }
  }

  static boolean shouldIntern(String text, int known) {
    return text.length() >= MIN_INTERNED && text.length() <= MAX_INTERNED && known < MAX_TABLE_SIZE;
  }

  /** Encodes each char separately, as in CESU-8, so that unpaired surrogates survive. */
  final void literal(String text) {
    count(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        octet(c);
      } else if (c < 0x800) {
        octet(0xc0 | (c >> 6));
        octet(0x80 | (c & 0x3f));
      } else {
        octet(0xe0 | (c >> 12));
        octet(0x80 | ((c >> 6) & 0x3f));
        octet(0x80 | (c & 0x3f));
      }
    }
  }

  /** Writes an object once, and its index from then on. */
  void shared(Object value, Runnable write) {
    Integer number = shared.get(value);
    if (number != null) {
      count(number + 1);
      return;
    }
    count(0);
    write.run();
    shared.put(value, shared.size());
  }

  /** Whether maps must be written in key order. */
  boolean isSorting() {
    return false;
  }

  /** Writes a record: the body's length, the body and its checksum. */
  void frame(RecordOutput body) {
    count(body.size);
    for (int i = 0; i < body.size; i++) {
      octet(body.bytes[i]);
    }
    fixed(body.checksum());
  }

  /** Writes the number of a known object, or else returns true: its fields must follow. */
  final boolean beginObject(Object object) {
    Integer number = objects.putIfAbsent(object, objects.size() + 1);
    count(number == null ? 0 : number);
    return number == null;
  }
}
