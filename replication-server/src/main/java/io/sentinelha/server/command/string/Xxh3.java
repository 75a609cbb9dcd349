package io.sentinelha.server.command.string;

import static io.sentinelha.server.store.packed.LittleEndian.INTS;
import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import io.sentinelha.resp.Slice;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The 64-bit XXH3 hash with seed 0, which DIGEST returns. Its specification fixes all constants.
 */
final class Xxh3 {

  private static final byte[] SECRET =
      HexFormat.of()
          .parseHex(
              "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                  + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                  + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                  + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                  + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                  + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");
  private static final long PRIME32_1 = 0x9E3779B1L;
  private static final long PRIME32_2 = 0x85EBCA77L;
  private static final long PRIME32_3 = 0xC2B2AE3DL;
  private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
  private static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
  private static final long PRIME64_3 = 0x165667B19E3779F9L;
  private static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
  private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
  private static final long MIX_1 = 0x165667919E3779F9L;
  private static final long MIX_2 = 0x9FB21C651E98DF25L;
  private static final int STRIPE_BYTES = 64;
  private static final int STRIPES_PER_BLOCK = 16;

  private final byte[] input;
  private final int start;
  private final int length;

  private Xxh3(Slice text) {
    input = text.array();
    start = text.start();
    length = text.length();
  }

  /** The hash as 16 lower-case hexadecimal digits. */
  static String hex(Slice text) {
    return HexFormat.of().toHexDigits(new Xxh3(text).hash());
  }

  private long hash() {
    if (length <= 8) {
      return length <= 3 ? upTo3() : upTo8();
    }
    if (length <= 128) {
      return avalanche(length <= 16 ? upTo16() : upTo128());
    }
    return avalanche(length <= 240 ? upTo240() : striped());
  }

  private long upTo3() {
    long hash = secret(56) ^ secret(64);
    if (length > 0) {
      long packed =
          (byteAt(length / 2) << 24)
              | (byteAt(0) << 16)
              | ((long) length << 8)
              | byteAt(length - 1);
      hash = packed ^ ((secret(0) ^ secret(4)) & 0xffffffffL);
    }
    hash = xorShift(hash, 33) * PRIME64_2;
    return xorShift(xorShift(hash, 29) * PRIME64_3, 32);
  }

  private long upTo8() {
    long hash = ((intAt(0) << 32) | intAt(length - 4)) ^ secret(8) ^ secret(16);
    hash = (hash ^ Long.rotateLeft(hash, 49) ^ Long.rotateLeft(hash, 24)) * MIX_2;
    return xorShift((hash ^ ((hash >>> 35) + length)) * MIX_2, 28);
  }

  private long upTo16() {
    long head = longAt(0) ^ secret(24) ^ secret(32);
    long tail = longAt(length - 8) ^ secret(40) ^ secret(48);
    return length + Long.reverseBytes(head) + tail + foldedProduct(head, tail);
  }

  private long upTo128() {
    long sum = length * PRIME64_1;
    for (int at = 0; 2 * at < length; at += 16) {
      sum += mix(at, 2 * at) + mix(length - at - 16, 2 * at + 16);
    }
    return sum;
  }

  private long upTo240() {
    long sum = length * PRIME64_1;
    for (int at = 0; at < 128; at += 16) {
      sum += mix(at, at);
    }
    sum = avalanche(sum);
    for (int at = 128; at + 16 <= length; at += 16) {
      sum += mix(at, at - 125);
    }
    return sum + mix(length - 16, 119);
  }

  private long striped() {
    long[] lanes = {
      PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1
    };
    for (int stripe = 0; stripe < (length - 1) / STRIPE_BYTES; stripe++) {
      accumulate(lanes, stripe * STRIPE_BYTES, 8 * (stripe % STRIPES_PER_BLOCK));
      if ((stripe + 1) % STRIPES_PER_BLOCK == 0) {
        Arrays.setAll(lanes, i -> (xorShift(lanes[i], 47) ^ secret(128 + 8 * i)) * PRIME32_1);
      }
    }
    accumulate(lanes, length - STRIPE_BYTES, 121);
    long sum = length * PRIME64_1;
    for (int i = 0; i < lanes.length; i += 2) {
      sum += foldedProduct(lanes[i] ^ secret(11 + 8 * i), lanes[i + 1] ^ secret(19 + 8 * i));
    }
    return sum;
  }

  private void accumulate(long[] lanes, int at, int secretAt) {
    for (int i = 0; i < lanes.length; i++) {
      long word = longAt(at + 8 * i);
      long keyed = word ^ secret(secretAt + 8 * i);
      lanes[i ^ 1] += word;
      lanes[i] += (keyed & 0xffffffffL) * (keyed >>> 32);
    }
  }

  private long mix(int at, int secretAt) {
    return foldedProduct(longAt(at) ^ secret(secretAt), longAt(at + 8) ^ secret(secretAt + 8));
  }

  /** The XOR of the two halves of the unsigned 128-bit product. */
  private static long foldedProduct(long a, long b) {
    return (a * b) ^ (Math.multiplyHigh(a, b) + ((a >> 63) & b) + ((b >> 63) & a));
  }

  private static long avalanche(long hash) {
    return xorShift(xorShift(hash, 37) * MIX_1, 32);
  }

  private static long xorShift(long value, int bits) {
    return value ^ (value >>> bits);
  }

  private static long secret(int at) {
    return (long) LONGS.get(SECRET, at);
  }

  private long longAt(int at) {
    return (long) LONGS.get(input, start + at);
  }

  private long intAt(int at) {
    return Integer.toUnsignedLong((int) INTS.get(input, start + at));
  }

  private long byteAt(int at) {
    return Byte.toUnsignedLong(input[start + at]);
  }
}
