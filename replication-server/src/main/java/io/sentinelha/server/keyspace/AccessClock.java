package io.sentinelha.server.keyspace;

/** Interprets the 24 access bits of an item for eviction: an LRU time or an LFU counter. */
public interface AccessClock {

  /** The access bits of a new item. */
  int initial(long nowMillis);

  /** The access bits after another access. */
  int accessed(int before, long nowMillis);

  /** Seconds since the last access; -1 under an LFU policy. */
  long idleSeconds(int bits, long nowMillis);

  /**
   * The access bits of an item loaded from an RDB file or by RESTORE.
   *
   * @param idle seconds since its last access; negative if unknown
   * @param frequency its LFU counter, up to 255; negative if unknown
   */
  default int loaded(long idle, int frequency, long nowMillis) {
    return initial(idle < 0 ? nowMillis : nowMillis - 1000 * Math.min(idle, nowMillis / 1000));
  }

  /** The LFU counter, from 0 to 255; -1 unless the policy is LFU. */
  default int frequency(int bits, long nowMillis) {
    return -1;
  }

  /** The LRU clock, which stores wall-clock seconds. */
  static AccessClock seconds() {
    return new AccessClock() {
      private static final int MASK = 0xffffff;

      @Override
      public int initial(long nowMillis) {
        return (int) (nowMillis / 1000) & MASK;
      }

      @Override
      public int accessed(int before, long nowMillis) {
        return initial(nowMillis);
      }

      @Override
      public long idleSeconds(int bits, long nowMillis) {
        return ((long) initial(nowMillis) - bits) & MASK;
      }
    };
  }
}
