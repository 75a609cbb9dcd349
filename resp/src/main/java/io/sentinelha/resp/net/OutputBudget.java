package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.sentinelha.resp.server.loop.MemoryShares;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Allocates the direct memory for unsent output, and bounds its sum. Replies are refused before
 * they reach this limit, but messages to subscribers cannot be, so the clients that hold most are
 * disconnected. Otherwise no direct memory would be left to read any client's request.
 */
final class OutputBudget {

  private static final ByteBufAllocator POOL = ByteBufAllocator.DEFAULT;
  private static final ByteBufAllocator UNPOOLED = UnpooledByteBufAllocator.DEFAULT;

  /** The memory is measured again after this much output. */
  private static final long STEP_BYTES = 256 << 10;

  /** A short reply, such as a supervisor gets. */
  private static final int SMALL_BYTES = 4 << 10;

  private final Supplier<Stream<ConnectionOutput>> outputs;
  private final long limit;

  /** Further output bypasses the pool, which would keep memory that is needed later. */
  private final long poolLimit;

  private final long poolLimitOfClient;
  private LongSupplier pageBytes = () -> 0;
  private long credit;
  private boolean isPoolFull;

  OutputBudget(MemoryShares shares, Supplier<Stream<ConnectionOutput>> outputs) {
    this.outputs = outputs;
    this.limit = shares.allocatedDirect();
    this.poolLimit = Math.min(shares.heap() / 16, shares.direct() / 4);
    this.poolLimitOfClient = shares.heap() / 32;
  }

  void pageBytes(LongSupplier bytes) {
    pageBytes = bytes;
  }

  /** Makes room for this many bytes of a connection. It may disconnect any client, or that one. */
  void beforeOutput(ConnectionOutput writer, int bytes) {
    credit -= bytes;
    if (credit >= 0) {
      return;
    }
    if (used() + bytes > limit) {
      disconnectLargest(writer, bytes);
    }
    credit = Math.min(limit - used() - bytes, STEP_BYTES);
    isPoolFull = allocatedBy(POOL) > poolLimit;
  }

  /** Whether clients must read their replies before more of their requests run. */
  boolean isShort() {
    return allocatedBy(POOL) + allocatedBy(UNPOOLED) > (limit - pageBytes.getAsLong()) / 3;
  }

  private void disconnectLargest(ConnectionOutput writer, int bytes) {
    List<ConnectionOutput> largestFirst =
        outputs
            .get()
            .filter(output -> output.queuedBytes() > 0)
            .sorted(
                Comparator.comparing(ConnectionOutput::isReplica)
                    .thenComparing(
                        Comparator.comparingLong(ConnectionOutput::queuedBytes).reversed()))
            .toList();
    for (ConnectionOutput next : largestFirst) {
      // Freeing more than is needed spares the next message this search.
      boolean isLarge = !next.isReplica() && next.queuedBytes() > SMALL_BYTES;
      if (used() + bytes > (isLarge ? limit - limit / 8 : limit)) {
        next.closeForMemory();
      }
    }
    if (bytes > STEP_BYTES && used() + bytes > limit) {
      writer.closeForMemory();
    }
  }

  /**
   * Allocates a buffer, after {@link #beforeOutput}.
   *
   * @param unflushed the client's other output since its last flush
   */
  ByteBuf allocate(int bytes, long unflushed) {
    boolean isPooled = isPoolFull ? bytes <= SMALL_BYTES : unflushed + bytes <= poolLimitOfClient;
    return (isPooled ? POOL : UNPOOLED).directBuffer(bytes);
  }

  /** What the allocators have taken from the JVM, which is more than the buffers' content. */
  private long used() {
    return allocatedBy(POOL) + allocatedBy(UNPOOLED) + pageBytes.getAsLong();
  }

  private static long allocatedBy(ByteBufAllocator allocator) {
    return ((ByteBufAllocatorMetricProvider) allocator).metric().usedDirectMemory();
  }
}
