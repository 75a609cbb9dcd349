package io.sentinelha.server.command.string;

import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import java.util.Arrays;

/**
 * A HyperLogLog with 16384 registers in Redis's string format. Every update produces the same bytes
 * as in Redis, because the strings are saved and replicated.
 *
 * <p>The format is {@code HYLL}, an encoding byte, three zeros, the cached estimate (8 bytes, stale
 * if the highest bit is set) and the registers. Dense: 6 bits each. Sparse: runs of zeros ({@code
 * 00llllll} and {@code 01llllll llllllll}) or of one value ({@code 1vvvvvll}).
 *
 * @see "Heule, Nunkesser, Hall: HyperLogLog in practice, 2013; Ertl: arXiv:1702.01284"
 */
final class HyperLogLog {

  static final int REGISTERS = 1 << 14;
  static final CommandError CORRUPTED = CommandError.of("INVALIDOBJ Corrupted HLL object detected");

  private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
  private static final int HEADER = 16;
  private static final int DENSE = 0;
  private static final int SPARSE = 1;
  private static final int DENSE_BYTES = HEADER + REGISTERS * 6 / 8;
  private static final int INDEX_BITS = 14;
  static final int HASH_BITS = 64 - INDEX_BITS;
  private static final int STALE = 0x80;
  private static final int ESTIMATE = 8;

  /** Runs of zeros up to this take a byte, longer ones two. */
  private static final int SHORT_ZEROS = 64;

  /** The largest register value in the sparse encoding. */
  private static final int MAX_SPARSE_VALUE = 32;

  private static final int LONGEST_RUN = 4;

  private byte[] bytes;
  private int length;

  private HyperLogLog(byte[] bytes, int length) {
    this.bytes = bytes;
    this.length = length;
  }

  static HyperLogLog empty() {
    byte[] bytes = Arrays.copyOf(MAGIC, HEADER + 8);
    bytes[4] = SPARSE;
    bytes[HEADER] = 0x7f;
    bytes[HEADER + 1] = (byte) 0xff;
    return new HyperLogLog(bytes, HEADER + 2);
  }

  /** Validates and copies a string. */
  static HyperLogLog of(Slice text) {
    check(text);
    return new HyperLogLog(text.toArray(), text.length());
  }

  private static void check(Slice text) {
    byte[] bytes = text.array();
    int at = text.start();
    boolean valid =
        text.length() >= HEADER
            && Arrays.equals(bytes, at, at + MAGIC.length, MAGIC, 0, MAGIC.length)
            && (bytes[at + 4] == SPARSE
                || (bytes[at + 4] == DENSE && text.length() == DENSE_BYTES));
    if (!valid) {
      throw CommandError.of("WRONGTYPE Key is not a valid HyperLogLog string value.");
    }
  }

  /** Reads the cached estimate without copying; negative if it is stale. */
  static long cachedIn(Slice text) {
    check(text);
    return (long) LONGS.get(text.array(), text.start() + ESTIMATE);
  }

  /** Whether the string is dense and adding this element would not change it. Does not copy. */
  static boolean covers(Slice text, byte[] element, int from, int size) {
    check(text);
    long hash = HyperLogLogMath.hash(element, from, size);
    return text.array()[text.start() + 4] == DENSE
        && zeros(hash) <= dense(text.array(), text.start(), index(hash));
  }

  byte[] array() {
    return bytes;
  }

  int length() {
    return length;
  }

  boolean isDense() {
    return bytes[4] == DENSE;
  }

  // --- Elements ---

  /**
   * Adds an element; returns whether that changed anything.
   *
   * @param sparseLimit bytes that the sparse form may take
   */
  boolean add(byte[] element, int from, int size, long sparseLimit) {
    long hash = HyperLogLogMath.hash(element, from, size);
    return raise(index(hash), zeros(hash), sparseLimit);
  }

  private static int index(long hash) {
    return (int) hash & (REGISTERS - 1);
  }

  /** The register value for a hash: its trailing zeros plus one. */
  private static int zeros(long hash) {
    return Long.numberOfTrailingZeros((hash >>> INDEX_BITS) | (1L << HASH_BITS)) + 1;
  }

  /** Raises a register to a value; returns false if it was already at least that. */
  boolean raise(int index, int value, long sparseLimit) {
    return isDense() ? raiseDense(index, value) : raiseSparse(index, value, sparseLimit);
  }

  // --- The estimate ---

  /** Negative if it is stale. */
  long cached() {
    return (long) LONGS.get(bytes, ESTIMATE);
  }

  void cache(long estimate) {
    LONGS.set(bytes, ESTIMATE, estimate);
  }

  void stale() {
    bytes[ESTIMATE + 7] |= (byte) STALE;
  }

  long estimate() {
    byte[] registers = new byte[REGISTERS];
    mergeInto(registers);
    return HyperLogLogMath.estimate(registers);
  }

  // --- Registers ---

  /** Sets each of the given registers to the maximum of both. */
  void mergeInto(byte[] registers) {
    if (isDense()) {
      for (int i = 0; i < REGISTERS; i++) {
        registers[i] = (byte) Math.max(registers[i], dense(i));
      }
      return;
    }
    int index = 0;
    for (int at = HEADER; at < length; at += size(at)) {
      int run = run(at);
      if (index + run > REGISTERS) {
        throw CORRUPTED;
      }
      if (isValue(at)) {
        for (int i = index; i < index + run; i++) {
          registers[i] = (byte) Math.max(registers[i], value(at));
        }
      }
      index += run;
    }
    if (index != REGISTERS) {
      throw CORRUPTED;
    }
  }

  private int dense(int index) {
    return dense(bytes, 0, index);
  }

  private static int dense(byte[] bytes, int start, int index) {
    int bit = index * 6;
    int at = start + HEADER + (bit >> 3);
    int shift = bit & 7;
    int next = shift > 2 ? bytes[at + 1] & 0xff : 0;
    return (((bytes[at] & 0xff) >> shift) | (next << (8 - shift))) & 63;
  }

  private boolean raiseDense(int index, int value) {
    if (value <= dense(index)) {
      return false;
    }
    int bit = index * 6;
    int at = HEADER + (bit >> 3);
    int shift = bit & 7;
    bytes[at] = (byte) ((bytes[at] & ~(63 << shift)) | (value << shift));
    if (shift > 2) {
      bytes[at + 1] = (byte) ((bytes[at + 1] & ~(63 >> (8 - shift))) | (value >> (8 - shift)));
    }
    return true;
  }

  /** Converts to the dense encoding; returns whether it was sparse. */
  boolean toDense() {
    if (isDense()) {
      return false;
    }
    byte[] registers = new byte[REGISTERS];
    mergeInto(registers);
    byte[] sparse = bytes;
    bytes = new byte[DENSE_BYTES];
    length = DENSE_BYTES;
    System.arraycopy(sparse, 0, bytes, 0, HEADER);
    bytes[4] = DENSE;
    for (int i = 0; i < REGISTERS; i++) {
      if (registers[i] > 0) {
        raiseDense(i, registers[i]);
      }
    }
    return true;
  }

  // --- The sparse form ---

  private boolean isValue(int at) {
    return (bytes[at] & 0x80) != 0;
  }

  private boolean isLongZeros(int at) {
    return (bytes[at] & 0xc0) == 0x40;
  }

  private int size(int at) {
    return isLongZeros(at) ? 2 : 1;
  }

  private int run(int at) {
    if (isValue(at)) {
      return (bytes[at] & 3) + 1;
    }
    if (!isLongZeros(at)) {
      return (bytes[at] & 0x3f) + 1;
    }
    // In a corrupted string the second byte may be missing. Redis reads it as 0.
    int low = at + 1 < length ? bytes[at + 1] & 0xff : 0;
    return (((bytes[at] & 0x3f) << 8) | low) + 1;
  }

  private int value(int at) {
    return ((bytes[at] >> 2) & 0x1f) + 1;
  }

  private static byte valueCode(int value, int run) {
    return (byte) (0x80 | ((value - 1) << 2) | (run - 1));
  }

  private static int writeZeros(byte[] into, int at, int run) {
    if (run > SHORT_ZEROS) {
      into[at] = (byte) (0x40 | ((run - 1) >> 8));
      into[at + 1] = (byte) (run - 1);
      return at + 2;
    }
    into[at] = (byte) (run - 1);
    return at + 1;
  }

  private boolean raiseSparse(int index, int value, long limit) {
    if (value > MAX_SPARSE_VALUE) {
      return promote(index, value);
    }
    int first = 0;
    int before = -1;
    int at = HEADER;
    while (at < length && index >= first + run(at)) {
      first += run(at);
      before = at;
      at += size(at);
    }
    if (at >= length) {
      throw CORRUPTED;
    }
    int run = run(at);
    if (isValue(at) && value(at) >= value) {
      return false;
    }
    if (run == 1 && !isLongZeros(at)) {
      bytes[at] = valueCode(value, 1);
    } else {
      byte[] parts = new byte[5];
      int size = split(parts, at, index - first, first + run - 1 - index, value);
      int more = size - size(at);
      if (more > 0 && length + more > limit) {
        return promote(index, value);
      }
      replace(at, parts, size);
    }
    joinFrom(before < 0 ? HEADER : before);
    stale();
    return true;
  }

  /** Writes the opcodes that replace a run when one of its registers changes. */
  private int split(byte[] parts, int at, int left, int right, int value) {
    boolean zeros = !isValue(at);
    int size = 0;
    if (left > 0) {
      size = zeros ? writeZeros(parts, size, left) : writeValue(parts, size, value(at), left);
    }
    size = writeValue(parts, size, value, 1);
    if (right > 0) {
      size = zeros ? writeZeros(parts, size, right) : writeValue(parts, size, value(at), right);
    }
    return size;
  }

  private static int writeValue(byte[] into, int at, int value, int run) {
    into[at] = valueCode(value, run);
    return at + 1;
  }

  private void replace(int at, byte[] parts, int size) {
    int old = size(at);
    int longer = length + size - old;
    if (longer > bytes.length) {
      bytes = Arrays.copyOf(bytes, longer + 32);
    }
    if (at + old <= length) {
      System.arraycopy(bytes, at + old, bytes, at + size, length - at - old);
    }
    // If the old opcode was truncated, the new ones are truncated too.
    System.arraycopy(parts, 0, bytes, at, Math.min(size, longer - at));
    length = longer;
  }

  /** Joins runs of the same value, looking at five runs at most. */
  private void joinFrom(int start) {
    int at = start;
    for (int looks = 5; at < length && looks > 0; looks--) {
      if (!isValue(at)) {
        at += size(at);
        continue;
      }
      if (at + 1 < length && isValue(at + 1) && value(at) == value(at + 1)) {
        int run = run(at) + run(at + 1);
        if (run <= LONGEST_RUN) {
          bytes[at + 1] = valueCode(value(at), run);
          System.arraycopy(bytes, at + 1, bytes, at, length - at - 1);
          length--;
          continue;
        }
      }
      at++;
    }
  }

  private boolean promote(int index, int value) {
    toDense();
    return raiseDense(index, value);
  }

  /** The reply to PFDEBUG DECODE: {@code z:} and {@code Z:} are zeros, {@code v:} value and run. */
  String describe() {
    StringBuilder text = new StringBuilder();
    for (int at = HEADER; at < length; at += size(at)) {
      text.append(text.isEmpty() ? "" : " ");
      if (isValue(at)) {
        text.append("v:").append(value(at)).append(',').append(run(at));
      } else {
        text.append(isLongZeros(at) ? "Z:" : "z:").append(run(at));
      }
    }
    return text.toString();
  }
}
