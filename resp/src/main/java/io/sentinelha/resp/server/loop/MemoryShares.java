package io.sentinelha.resp.server.loop;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * How a server divides the JVM's two limits, in bytes. The launcher chooses those so that they and
 * the JVM's own overhead fit in the container or the machine.
 */
public record MemoryShares(long heap, long direct) {

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The directive that lowers the shares of the process. */
  public static final String DIRECTIVE = "memory-limit";

  /** The smallest limit that the shares are designed for. */
  public static final long MIN_LIMIT_BYTES = 250 << 20;

  /** What the JVM needs for itself at any size. The launcher divides a limit in the same way. */
  private static final long JVM_BYTES = 104 << 20;

  /**
   * In the smallest containers, the JVM's objects and some thousand clients need more than a
   * quarter.
   */
  private static final long RESERVED_HEAP_BYTES = 48 << 20;

  /** The launcher repeats -XX:MaxDirectMemorySize in a property; its default is the heap's size. */
  private static final String DIRECT_PROPERTY = "sentinel.direct-memory";

  /** Shared by all servers of a process, as the heap is. */
  private static final AtomicReference<MemoryShares> OF_PROCESS =
      new AtomicReference<>(
          new MemoryShares(HEAP_BYTES, Long.getLong(DIRECT_PROPERTY, HEAP_BYTES)));

  /** As much as one replica may lag by default. */
  private static final long AMPLE_OUTPUT_BYTES = 256 << 20;

  /** Enough to share one fsync among many clients. */
  private static final long MAX_ITERATION_BYTES = 8 << 20;

  private static final long MAX_POOLED_BYTES = 10 << 20;

  /** Less than the JVM would need to compile its own TLS code. */
  private static final long MIN_NATIVE_TLS_BYTES = 4 << 20;

  public static MemoryShares ofProcess() {
    return Objects.requireNonNull(OF_PROCESS.get());
  }

  /** Call before the first server is created. The JVM's own limits stay as they are. */
  public static void lowerProcessLimit(long bytes) {
    OF_PROCESS.updateAndGet(shares -> shares.within(bytes));
  }

  /** Whether the launcher has sized the JVM so that it fits in the container or the machine. */
  public static boolean isSumBounded() {
    return System.getProperty(DIRECT_PROPERTY) != null;
  }

  private MemoryShares within(long limit) {
    long lowerHeap = Math.min(heap, (limit - JVM_BYTES) / 5 * 4);
    return new MemoryShares(lowerHeap, Math.min(direct, (limit - JVM_BYTES) / 15 * 2 + (8 << 20)));
  }

  /** The largest data set. The garbage collector, snapshots and requests need the rest. */
  public long dataset() {
    long share = heap / 4 * 3;
    return isSumBounded() ? Math.min(share, heap - RESERVED_HEAP_BYTES) : share;
  }

  /** The direct memory for small values. Further ones are stored on the heap. */
  public long directPages() {
    return Math.max(0, direct - Math.min(heap / 4, Math.max(direct / 2, AMPLE_OUTPUT_BYTES)));
  }

  /** The direct memory for those pages and unsent output. The rest is for reads and files. */
  public long pagesAndOutput() {
    return direct - direct / 16 - (4 << 20);
  }

  /** As {@link #pagesAndOutput}, but with the read buffers and the unused part of Netty's pool. */
  public long allocatedDirect() {
    return direct - direct / 64 - (3 << 20);
  }

  /** The native memory of TLS connections: what the JVM's limits leave of the process's. */
  public long nativeTls() {
    return Math.max(MIN_NATIVE_TLS_BYTES, direct / 2 - (12 << 20));
  }

  /** The requests that may be received at the same time. */
  public long input() {
    return heap / 16;
  }

  /** The buffers that no client uses, kept to avoid garbage. */
  public long pooledBuffers() {
    return Math.min(heap / 64, MAX_POOLED_BYTES);
  }

  /**
   * The requests and replies of one event loop iteration. Their copies for the AOF, the replicas
   * and the clients stay on the heap until it ends.
   */
  public long iteration() {
    return Math.min(heap / 64, MAX_ITERATION_BYTES);
  }

  /** The entries of one log that clients can read, such as the slow log. */
  public long log() {
    return heap / 64;
  }

  /** The reply buffers that idle clients keep. */
  public long idleReplyBuffers() {
    return heap / 32;
  }
}
