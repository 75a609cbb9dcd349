package io.sentinelha.server.engine;

import io.sentinelha.resp.server.ClientRegistry;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.MemoryShares;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The clients whose replies did not fit beside the unsent replies of others. Their requests were
 * undone, and run again in turn as those are read.
 */
final class ReplyQueue {

  private static final long POLL_MILLIS = 1;

  /** If no output is read for this long, its clients are stuck, and waiting would not help. */
  private static final long STALL_MILLIS = 5_000;

  private final DataEngine engine;
  private final MemoryShares shares = MemoryShares.ofProcess();

  /** The free memory that each client waits for, in order of arrival. */
  private final Map<ServerClient, Long> waiting = new LinkedHashMap<>();

  private boolean isPolling;

  /** The most memory that was free since the last client's turn, and when. */
  private long mostFree;

  private long progressMillis;

  /** The free memory when the wait was last given up. It is tried again when more is free. */
  private long stalledAt = Long.MIN_VALUE;

  ReplyQueue(DataEngine engine) {
    this.engine = engine;
  }

  /** The direct memory that output may still take. */
  long free() {
    return capacity() - engine.clients().outputBytes();
  }

  private long capacity() {
    return shares.pagesAndOutput() - engine.memory().pages().allocatedBytes();
  }

  /** Notes a measurement, which may show that stuck clients have gone. */
  void sawFree(long bytes) {
    if (bytes > stalledAt + capacity() / 16) {
      stalledAt = Long.MIN_VALUE;
    }
  }

  /**
   * Makes a client wait, unless that is of no use.
   *
   * @param needed how much of the reply was too much; the whole may be larger
   */
  boolean add(ServerClient client, long needed) {
    long most = capacity() - capacity() / 16;
    if (needed >= most || stalledAt != Long.MIN_VALUE) {
      return false;
    }
    // Doubling bounds the attempts at a reply that can never fit.
    waiting.put(client, Math.min(most, Math.max(2 * needed, capacity() / 4)));
    engine.clients().pause(client);
    if (!isPolling) {
      isPolling = true;
      progressed(free());
      engine.scheduler().after(POLL_MILLIS, this::poll);
    }
    return true;
  }

  private void progressed(long free) {
    mostFree = free;
    progressMillis = engine.now();
  }

  private void poll() {
    engine.updateTime();
    ClientRegistry clients = engine.clients();
    waiting.keySet().removeIf(client -> client.isClosed() || !client.isPaused());
    ServerClient next = waiting.keySet().stream().findFirst().orElse(null);
    if (next == null) {
      isPolling = false;
      return;
    }
    long free = free();
    if (free >= waiting.getOrDefault(next, 0L)) {
      waiting.remove(next);
      clients.resume(next);
      progressed(Long.MIN_VALUE);
    } else if (free > mostFree) {
      progressed(free);
    } else if (engine.now() - progressMillis > STALL_MILLIS) {
      stalledAt = free;
      waiting.keySet().forEach(clients::resume);
      waiting.clear();
    }
    engine.scheduler().after(POLL_MILLIS, this::poll);
  }
}
