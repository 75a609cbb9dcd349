package io.sentinelha.server.store;

import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

import java.util.random.RandomGenerator;

/**
 * SipHash-1-3, a keyed hash: clients that do not know the seed cannot craft colliding keys.
 *
 * @see "https://www.aumasson.jp/siphash/siphash.pdf"
 */
public final class SipHash {

  private final long seed0;
  private final long seed1;

  private SipHash(long seed0, long seed1) {
    this.seed0 = seed0;
    this.seed1 = seed1;
  }

  public static SipHash seeded(RandomGenerator random) {
    return new SipHash(random.nextLong(), random.nextLong());
  }

  public long hash(byte[] bytes, int from, int length) {
    long v0 = seed0 ^ 0x736f6d6570736575L;
    long v1 = seed1 ^ 0x646f72616e646f6dL;
    long v2 = seed0 ^ 0x6c7967656e657261L;
    long v3 = seed1 ^ 0x7465646279746573L;
    int at = from;
    int end = from + (length & ~7);
    for (; at < end; at += 8) {
      long word = (long) LONGS.get(bytes, at);
      v3 ^= word;
      v0 += v1;
      v2 += v3;
      v1 = Long.rotateLeft(v1, 13) ^ v0;
      v3 = Long.rotateLeft(v3, 16) ^ v2;
      v0 = Long.rotateLeft(v0, 32);
      v2 += v1;
      v0 += v3;
      v1 = Long.rotateLeft(v1, 17) ^ v2;
      v3 = Long.rotateLeft(v3, 21) ^ v0;
      v2 = Long.rotateLeft(v2, 32);
      v0 ^= word;
    }
    long last = (long) length << 56;
    for (int i = 0; i < (length & 7); i++) {
      last |= (bytes[end + i] & 0xffL) << (8 * i);
    }
    v3 ^= last;
    for (int round = 0; round < 4; round++) {
      if (round == 1) {
        v0 ^= last;
        v2 ^= 0xff;
      }
      v0 += v1;
      v2 += v3;
      v1 = Long.rotateLeft(v1, 13) ^ v0;
      v3 = Long.rotateLeft(v3, 16) ^ v2;
      v0 = Long.rotateLeft(v0, 32);
      v2 += v1;
      v0 += v3;
      v1 = Long.rotateLeft(v1, 17) ^ v2;
      v3 = Long.rotateLeft(v3, 21) ^ v0;
      v2 = Long.rotateLeft(v2, 32);
    }
    return v0 ^ v1 ^ v2 ^ v3;
  }
}
