package io.sentinelha.resp.server.loop;

/** Tells whether the Java heap has room for something large. One that runs out ends the process. */
public final class HeapRoom {

  /** One for all servers of a process: they share the heap, and a collection stops them all. */
  public static final HeapRoom OF_PROCESS = new HeapRoom(new JavaHeap());

  /** What is asked of the runtime. */
  interface Heap {
    long usedBytes();

    long maxBytes();

    void collect();

    long nanoTime();
  }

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

  private final Heap heap;

  /**
   * Nobody is served during a collection, so one that was in vain is not repeated soon for as much.
   */
  private volatile long restsUntilNanos;

  private volatile long refusedBytes;

  HeapRoom(Heap heap) {
    this.heap = heap;
    restsUntilNanos = heap.nanoTime();
  }

  /** Whether writes of so many bytes can be carried out and passed on in one piece. */
  public boolean carries(long bytes) {
    return bytes < LARGE_BYTES || (bytes <= MOST_BYTES && has(COPIES_OF_A_WRITE * bytes));
  }

  /** Whether so many bytes more can be had; waits for the collector if that is in doubt. */
  public boolean has(long bytes) {
    if (shareWith(bytes) <= COLLECTED_FROM) {
      return true;
    }
    long began = heap.nanoTime();
    if (bytes > heap.maxBytes() * REFUSED_FROM
        || (bytes >= refusedBytes && began - restsUntilNanos < 0)) {
      return false;
    }
    heap.collect();
    long ended = heap.nanoTime();
    boolean hasRoom = shareWith(bytes) <= REFUSED_FROM;
    if (!hasRoom) {
      refusedBytes = Math.max(bytes, LARGE_BYTES);
      restsUntilNanos = ended + RESTS_PER_COLLECTION * (ended - began);
    }
    return hasRoom;
  }

  private double shareWith(long bytes) {
    return (double) (heap.usedBytes() + bytes) / heap.maxBytes();
  }

  private static final class JavaHeap implements Heap {

    private final Runtime runtime = Runtime.getRuntime();

    @Override
    public long usedBytes() {
      return runtime.totalMemory() - runtime.freeMemory();
    }

    @Override
    public long maxBytes() {
      return runtime.maxMemory();
    }

    @Override
    public void collect() {
      runtime.gc();
    }

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }
  }
}
