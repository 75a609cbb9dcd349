package io.sentinelha.resp.server.loop;

/**
 * Checks whether a large allocation fits in the Java heap, because running out would end the
 * process.
 */
public final class HeapHeadroom {

  /** Shared by all servers of a process, because they share the heap and its GC pauses. */
  public static final HeapHeadroom OF_PROCESS = new HeapHeadroom(new Heap());

  /** The JVM's heap and clock, which tests override. */
  static class Heap {
    private final Runtime runtime = Runtime.getRuntime();

    long usedBytes() {
      return runtime.totalMemory() - runtime.freeMemory();
    }

    long maxBytes() {
      return runtime.maxMemory();
    }

    void collect() {
      runtime.gc();
    }

    long nanoTime() {
      return System.nanoTime();
    }
  }

  /** Smaller writes are not checked. */
  private static final long LARGE_BYTES = 256 << 10;

  /** A write must fit in one array. */
  private static final long MAX_WRITE_BYTES = 3L << 29;

  /** A write is copied into the data set and into the doubling AOF and replication buffers. */
  private static final int COPIES_OF_A_WRITE = 5;

  /** The two thresholds differ so that one GC is not immediately followed by another. */
  private static final double GC_THRESHOLD = 0.9;

  private static final double REJECT_THRESHOLD = 0.85;

  private static final int GC_BACKOFF_FACTOR = 4;

  private final Heap heap;

  /**
   * GC stops all clients, so after one that freed too little, equally large requests are rejected
   * without a GC until this time.
   */
  private volatile long gcBackoffUntilNanos;

  private volatile long expectedGrowth;
  private volatile long rejectedBytes;
  private volatile boolean wasExhausted;
  private volatile long exhaustedUntilNanos;

  HeapHeadroom(Heap heap) {
    this.heap = heap;
    gcBackoffUntilNanos = heap.nanoTime();
  }

  /** Whether a write of this size can be executed and propagated. */
  public boolean fitsWrite(long bytes) {
    return bytes < LARGE_BYTES || (bytes <= MAX_WRITE_BYTES && fits(COPIES_OF_A_WRITE * bytes));
  }

  /** Whether this many more bytes can be allocated. Runs a GC if the heap is nearly full. */
  public boolean fits(long bytes) {
    if (usageWith(bytes) <= GC_THRESHOLD) {
      return true;
    }
    long began = heap.nanoTime();
    if (bytes > heap.maxBytes() * REJECT_THRESHOLD
        || (bytes >= rejectedBytes && began - gcBackoffUntilNanos < 0)) {
      return false;
    }
    heap.collect();
    long ended = heap.nanoTime();
    boolean isAvailable = usageWith(bytes) <= REJECT_THRESHOLD;
    if (!isAvailable) {
      rejectedBytes = Math.max(bytes, LARGE_BYTES);
      gcBackoffUntilNanos = ended + GC_BACKOFF_FACTOR * (ended - began);
    }
    return isAvailable;
  }

  /**
   * Like {@link #fits}, but leaves only the last reserve. For data that a master has accepted under
   * the stricter limit.
   */
  public boolean fitsBeforeReserve(long bytes) {
    if (heap.maxBytes() - heap.usedBytes() - bytes >= lastReserve()) {
      return true;
    }
    heap.collect();
    // More than one reserve, or the next GC would follow at once. Less than the two at which a
    // master stops writing, because a load needs buffers beside the master's data.
    return heap.maxBytes() - heap.usedBytes() - bytes >= lastReserve() * 3 / 2;
  }

  /** Whether the heap, including garbage, is so full that {@link #isExhausted} must be asked. */
  public boolean isNearlyFull() {
    return heap.maxBytes() - heap.usedBytes() < (wasExhausted ? 3 : 2) * lastReserve();
  }

  /**
   * Whether even small writes must stop, because the heap is full of something that no limit
   * counts, such as the old values that a snapshot holds. May run a GC.
   */
  public boolean isExhausted() {
    if (!isNearlyFull()) {
      wasExhausted = false;
      return false;
    }
    long began = heap.nanoTime();
    if (!wasExhausted || began - exhaustedUntilNanos >= 0) {
      heap.collect();
      long ended = heap.nanoTime();
      exhaustedUntilNanos = ended + GC_BACKOFF_FACTOR * (ended - began);
      wasExhausted = heap.maxBytes() - heap.usedBytes() < 3 * lastReserve();
    }
    return wasExhausted;
  }

  /** A smaller share of a large heap, which a concurrent collector fills further in normal use. */
  private long lastReserve() {
    return Math.min(heap.maxBytes() / 20, (32 << 20) + heap.maxBytes() / 200);
  }

  /** Notes that this many bytes have become garbage, so that another GC may now succeed. */
  public void released(long bytes) {
    if (bytes >= LARGE_BYTES) {
      gcBackoffUntilNanos = heap.nanoTime();
      exhaustedUntilNanos = gcBackoffUntilNanos;
    }
  }

  /** Announces that the live heap may soon grow by this much, as in a load; 0 when that is over. */
  public void expectGrowth(long bytes) {
    expectedGrowth = bytes;
  }

  public long expectedGrowth() {
    return expectedGrowth;
  }

  /** The bytes in use, including garbage. */
  public long usedBytes() {
    return heap.usedBytes();
  }

  private double usageWith(long bytes) {
    return (double) (heap.usedBytes() + bytes) / heap.maxBytes();
  }
}
