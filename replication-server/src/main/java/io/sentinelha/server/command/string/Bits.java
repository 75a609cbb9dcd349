package io.sentinelha.server.command.string;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Counting, finding and combining bits; bit 0 is the highest one of the first byte. */
final class Bits {

  /** What BITOP does. */
  enum Operation {
    AND,
    OR,
    XOR,
    NOT,
    /** In the first source and in no other. */
    DIFF,
    /** In another source, but not in the first. */
    DIFF1,
    /** In the first source and in another. */
    ANDOR,
    /** In exactly one source. */
    ONE;

    boolean comparesFirstWithOthers() {
      return this == DIFF || this == DIFF1 || this == ANDOR;
    }

    boolean isInRedis70() {
      return this != ONE && !comparesFirstWithOthers();
    }
  }

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Bits() {}

  /** Counts the set bits in an inclusive range. */
  static long count(Slice text, long first, long last) {
    int from = (int) (first >> 3);
    int to = (int) (last >> 3);
    int head = 0xff >> (first & 7);
    int tail = 0xff << (7 - (last & 7)) & 0xff;
    byte[] array = text.array();
    int start = text.start();
    if (from == to) {
      return Integer.bitCount(array[start + from] & head & tail);
    }
    long count = Integer.bitCount(array[start + from] & head);
    count += Integer.bitCount(array[start + to] & tail);
    int at = start + from + 1;
    int end = start + to;
    for (; at + 8 <= end; at += 8) {
      count += Long.bitCount((long) LONGS.get(array, at));
    }
    for (; at < end; at++) {
      count += Integer.bitCount(array[at] & 0xff);
    }
    return count;
  }

  /** The first set or clear bit in an inclusive range; -1 if there is none. */
  static long find(Slice text, boolean set, long first, long last) {
    byte[] array = text.array();
    int start = text.start();
    long flip = set ? 0 : -1;
    long at = first;
    while (at <= last) {
      int place = (int) (at >> 3);
      if ((at & 7) == 0 && at + 63 <= last) {
        long word = (long) LONGS.get(array, start + place) ^ flip;
        if (word != 0) {
          return at + Long.numberOfLeadingZeros(word);
        }
        at += 64;
      } else {
        if ((((array[start + place] ^ flip) >> (7 - (at & 7))) & 1) == 1) {
          return at;
        }
        at++;
      }
    }
    return -1;
  }

  /** Applies a BITOP operation. Shorter strings are padded with zeros. */
  static byte[] combine(Operation operation, Slice[] sources, int length) {
    if (operation.comparesFirstWithOthers()) {
      return compareFirstWithOthers(operation, sources, length);
    }
    if (operation == Operation.ONE) {
      return inExactlyOne(sources, length);
    }
    byte[] result = Allocations.bytes(length);
    Slice first = sources[0];
    System.arraycopy(first.array(), first.start(), result, 0, first.length());
    if (operation == Operation.NOT) {
      for (int i = 0; i < length; i++) {
        result[i] = (byte) ~result[i];
      }
      return result;
    }
    for (int s = 1; s < sources.length; s++) {
      Slice source = sources[s];
      byte[] array = source.array();
      int start = source.start();
      int shared = source.length();
      switch (operation) {
        case AND -> {
          for (int i = 0; i < shared; i++) {
            result[i] &= array[start + i];
          }
          Arrays.fill(result, shared, length, (byte) 0);
        }
        case OR -> {
          for (int i = 0; i < shared; i++) {
            result[i] |= array[start + i];
          }
        }
        default -> {
          for (int i = 0; i < shared; i++) {
            result[i] ^= array[start + i];
          }
        }
      }
    }
    return result;
  }

  private static byte[] compareFirstWithOthers(Operation operation, Slice[] sources, int length) {
    byte[] result = combine(Operation.OR, Arrays.copyOfRange(sources, 1, sources.length), length);
    int flipFirst = operation == Operation.DIFF1 ? -1 : 0;
    int flipOthers = operation == Operation.DIFF ? -1 : 0;
    for (int i = 0; i < length; i++) {
      result[i] = (byte) ((paddedByte(sources[0], i) ^ flipFirst) & (result[i] ^ flipOthers));
    }
    return result;
  }

  private static byte[] inExactlyOne(Slice[] sources, int length) {
    byte[] result = Allocations.bytes(length);
    for (int i = 0; i < length; i++) {
      int seen = 0;
      int repeated = 0;
      for (Slice source : sources) {
        int bits = paddedByte(source, i);
        repeated |= seen & bits;
        seen |= bits;
      }
      result[i] = (byte) (seen & ~repeated);
    }
    return result;
  }

  private static int paddedByte(Slice text, int at) {
    return at < text.length() ? text.array()[text.start() + at] : 0;
  }
}
