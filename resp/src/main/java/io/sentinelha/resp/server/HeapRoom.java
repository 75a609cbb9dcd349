package io.sentinelha.resp.server;

/** Tells whether the Java heap has room for something large. One that runs out ends the process. */
public final class HeapRoom {

  /** Less than this is taken without asking. */
  private static final long LARGE_BYTES = 256 << 10;

  /** Writes travel in one array. */
  private static final long MOST_BYTES = 3L << 29;

  /** Into the data, and for files and replicas into arrays that double. */
  private static final int COPIES_OF_A_WRITE = 5;

  /** The two shares differ so that a collection is not followed by the next at once. */
  private static final double COLLECTED_FROM = 0.9;

  private static final double REFUSED_FROM = 0.85;

  private static final int RESTS_PER_COLLECTION = 4;

  /**
   * Nobody is served during a collection, so one that was in vain is not repeated soon for as much.
   */
  private static volatile long restsUntilNanos = System.nanoTime();

  private static volatile long refusedBytes;

  private HeapRoom() {}

  /** Whether writes of so many bytes can be carried out and passed on in one piece. */
  public static boolean carries(long bytes) {
    return bytes < LARGE_BYTES || (bytes <= MOST_BYTES && has(COPIES_OF_A_WRITE * bytes));
  }

  /** Whether so many bytes more can be had; waits for the collector if that is in doubt. */
  public static boolean has(long bytes) {
    if (shareWith(bytes) <= COLLECTED_FROM) {
      return true;
    }
    long began = System.nanoTime();
    if (bytes > Runtime.getRuntime().maxMemory() * REFUSED_FROM
        || (bytes >= refusedBytes && began - restsUntilNanos < 0)) {
      return false;
    }
    System.gc();
    long took = System.nanoTime() - began;
    boolean hasRoom = shareWith(bytes) <= REFUSED_FROM;
    if (!hasRoom) {
      refusedBytes = Math.max(bytes, LARGE_BYTES);
      restsUntilNanos = System.nanoTime() + RESTS_PER_COLLECTION * took;
    }
    return hasRoom;
  }

  private static double shareWith(long bytes) {
    Runtime runtime = Runtime.getRuntime();
    return (double) (runtime.totalMemory() - runtime.freeMemory() + bytes) / runtime.maxMemory();
  }
}
