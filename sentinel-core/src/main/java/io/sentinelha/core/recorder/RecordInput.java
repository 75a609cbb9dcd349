package io.sentinelha.core.recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decodes the primitive values that {@link RecordOutput} wrote; throws {@link
 * CorruptRecordingException} on errors.
 */
final class RecordInput {

  private final List<Object> objects = new ArrayList<>();
  private final List<String> known = new ArrayList<>();
  private final List<Object> shared = new ArrayList<>();
  private byte[] bytes = {};
  private int at;
  private int end;

  /** Reads from these bytes next, keeping the tables of strings and shared objects. */
  void open(byte[] source, int from, int to) {
    bytes = source;
    at = from;
    end = to;
  }

  /** See {@link RecordOutput#clearTables}. */
  void clearTables() {
    known.clear();
    shared.clear();
    objects.clear();
  }

  int remaining() {
    return end - at;
  }

  int octet() {
    if (at == end) {
      throw new CorruptRecordingException("the record ends too early");
    }
    return bytes[at++] & 0xff;
  }

  int fixed() {
    int value = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
      value |= octet() << shift;
    }
    return value;
  }

  long count() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      int next = octet();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new CorruptRecordingException("a number is too long");
  }

  long number() {
    long value = count();
    return (value >>> 1) ^ -(value & 1);
  }

  /** Reads an element count, and checks it against the remaining bytes. */
  int length() {
    long length = count();
    if (length < 0 || length > remaining()) {
      throw new CorruptRecordingException(
          "length " + length + " exceeds the remaining " + remaining() + " bytes");
    }
    return (int) length;
  }

  /** Reads a number, and checks that it is below the bound. */
  int index(int bound) {
    long value = count();
    if (value < 0 || value >= bound) {
      throw new CorruptRecordingException("index " + value + " is not below " + bound);
    }
    return (int) value;
  }

  String text() {
    int number = index(known.size() + 1);
    if (number > 0) {
      return known.get(number - 1);
    }
    String text = literal();
    if (RecordOutput.shouldIntern(text, known.size())) {
      known.add(text);
    }
    return text;
  }

  private String literal() {
    char[] chars = new char[length()];
    for (int i = 0; i < chars.length; i++) {
      int first = octet();
      if (first < 0x80) {
        chars[i] = (char) first;
      } else if (first < 0xe0) {
        chars[i] = (char) (((first & 0x1f) << 6) | (octet() & 0x3f));
      } else {
        chars[i] = (char) (((first & 0x0f) << 12) | ((octet() & 0x3f) << 6) | (octet() & 0x3f));
      }
    }
    return new String(chars);
  }

  Object shared(Supplier<Object> read) {
    int number = index(shared.size() + 1);
    if (number > 0) {
      return shared.get(number - 1);
    }
    Object value = read.get();
    shared.add(value);
    return value;
  }

  /** See {@link RecordOutput#beginObject}; empty if a new object follows. */
  Optional<Object> knownObject() {
    int number = index(objects.size() + 1);
    return number == 0 ? Optional.empty() : Optional.of(objects.get(number - 1));
  }

  void beginObject(Object object) {
    objects.add(object);
  }
}
