package io.sentinelha.resp.net;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Bounds the sum of the clients' query buffers. A client reserves a large request before the server
 * reads it, and while the budget is short, all but the smallest. One that does not fit waits, in
 * order of arrival, and its request stays in the socket. Only if the heap is full nevertheless are
 * the clients that hold most disconnected.
 */
final class InputBudget {

  /** A connection that buffers input. */
  interface Holder {
    /** The bytes that a disconnection would free now. */
    long heldBytes();

    void resumeReading();

    void evict();
  }

  /** Clients that stall in the middle of a request delay the others for this many checks. */
  static final int CHECKS_UNTIL_STALLED = 10;

  private final long limit;
  private final BooleanSupplier isHeapFull;
  private final Supplier<Stream<? extends Holder>> holders;
  private final Map<Holder, Long> reserved = new LinkedHashMap<>();
  private final Map<Holder, Long> waiting = new LinkedHashMap<>();

  /** They keep their buffers, but no longer count against the limit. */
  private final Set<Holder> stalled = new HashSet<>();

  private long total;

  /** The heap that all query buffers take, including the small ones that need no reservation. */
  private long allocated;

  private int checksWithoutProgress;

  InputBudget(long limit, BooleanSupplier isHeapFull, Supplier<Stream<? extends Holder>> holders) {
    this.holders = holders;
    this.limit = limit;
    this.isHeapFull = isHeapFull;
  }

  /**
   * Reserves this many bytes in all for a client. A request that has begun may always grow, or none
   * might finish.
   *
   * @return false if the client must stop reading until {@link Holder#resumeReading}
   */
  boolean reserve(Holder holder, long bytes) {
    if (stalled.contains(holder)) {
      return true;
    }
    if (reserved.containsKey(holder) || (waiting.isEmpty() && fits(bytes))) {
      grant(holder, bytes);
      return true;
    }
    waiting.put(holder, bytes);
    return false;
  }

  private boolean fits(long bytes) {
    return reserved.isEmpty() || total + bytes <= limit;
  }

  private void grant(Holder holder, long bytes) {
    Long before = reserved.put(holder, bytes);
    total += bytes - (before == null ? 0 : before);
  }

  /** Records that a query buffer has grown or, if negative, shrunk by this many bytes. */
  void resized(long bytes) {
    allocated += bytes;
  }

  /** Whether clients whose requests cannot run yet may buffer further ones. */
  boolean allowsReadAhead() {
    return allocated <= limit / 4;
  }

  /** Whether even small requests need a reservation, because many of them add up. */
  boolean isShort() {
    return allocated > limit / 2;
  }

  /** Call after a buffer has grown. Any holder may be evicted, including that one. */
  void enforce() {
    if ((allocated > limit || !waiting.isEmpty() || !stalled.isEmpty())
        && isHeapFull.getAsBoolean()) {
      evictLargest();
    }
  }

  /** One buffer would free less than the next read takes, and every read would wait for a GC. */
  private void evictLargest() {
    long target = Math.max(limit, allocated - limit / 2);
    List<? extends Holder> largestFirst =
        holders
            .get()
            .filter(holder -> holder.heldBytes() > 0)
            .sorted(Comparator.comparingLong(Holder::heldBytes).reversed())
            .toList();
    for (Holder next : largestFirst) {
      next.evict();
      if (allocated <= target) {
        return;
      }
    }
  }

  /** The client's request has run, or the client is gone. */
  void release(Holder holder) {
    Long bytes = reserved.remove(holder);
    total -= bytes == null ? 0 : bytes;
    stalled.remove(holder);
    if (waiting.remove(holder) != null) {
      holder.resumeReading();
    }
    admitWaiting();
  }

  /** Call periodically, while requests can run. */
  void checkProgress() {
    checksWithoutProgress = waiting.isEmpty() ? 0 : checksWithoutProgress + 1;
    if (checksWithoutProgress >= CHECKS_UNTIL_STALLED) {
      stalled.addAll(reserved.keySet());
      reserved.clear();
      total = 0;
      admitWaiting();
    }
  }

  private void admitWaiting() {
    while (!waiting.isEmpty()) {
      Map.Entry<Holder, Long> first = waiting.entrySet().iterator().next();
      Holder next = first.getKey();
      if (!fits(first.getValue())) {
        return;
      }
      grant(next, first.getValue());
      waiting.remove(next);
      checksWithoutProgress = 0;
      next.resumeReading();
    }
  }
}
