package io.sentinelha.server.store;

import java.util.random.RandomGenerator;

/** Picks random item addresses from a {@link BucketTable}, for RANDOMKEY and eviction. */
final class ItemSampler {

  /** Below this many items per segment, counting is faster than probing random slots. */
  private static final int FEW = KeyTableSegment.SLOTS / 32;

  private ItemSampler() {}

  /** A uniformly random item. The table must not be empty. */
  static long any(KeyTableSegment[] directory, long size, RandomGenerator random) {
    while (true) {
      KeyTableSegment segment = directory[random.nextInt(directory.length)];
      if (segment.size < FEW && size < (long) FEW * directory.length) {
        return ofFew(directory, size, random.nextLong(size));
      }
      int slot = random.nextInt(KeyTableSegment.SLOTS);
      if (segment.isTaken(slot)) {
        return segment.address(slot);
      }
    }
  }

  private static long ofFew(KeyTableSegment[] directory, long size, long rank) {
    long left = rank;
    for (int i = 0; i < directory.length; i += span(directory, directory[i])) {
      KeyTableSegment segment = directory[i];
      if (left >= segment.size) {
        left -= segment.size;
        continue;
      }
      for (int slot = 0; slot < KeyTableSegment.SLOTS; slot++) {
        if (segment.isTaken(slot) && left-- == 0) {
          return segment.address(slot);
        }
      }
    }
    throw new IllegalStateException("fewer than " + size + " items");
  }

  /** How many entries of the directory point to a segment. */
  private static int span(KeyTableSegment[] directory, KeyTableSegment segment) {
    return directory.length >> segment.depth;
  }

  /** A random item with a TTL. There must be one. */
  static long expiring(KeyTableSegment[] directory, RandomGenerator random) {
    int start = random.nextInt(directory.length);
    for (int i = 0; i < directory.length; i++) {
      KeyTableSegment segment = directory[(start + i) & (directory.length - 1)];
      if (segment.expiringCount() > 0) {
        return segment.address(segment.expiringAt(random.nextInt(segment.expiringCount())));
      }
    }
    throw new IllegalStateException("no expiring item found");
  }
}
