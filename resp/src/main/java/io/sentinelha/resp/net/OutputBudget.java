package io.sentinelha.resp.net;

import io.sentinelha.resp.server.loop.MemoryShares;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Bounds the sum of the clients' unsent output. Replies are refused before they reach this limit,
 * but messages to subscribers cannot be, so the clients that hold most are disconnected. Otherwise
 * no direct memory would be left to read any client's request.
 */
final class OutputBudget {

  private final Collection<ClientConnection> connections;
  private final long limit;

  /** Output that needs no check, because measuring all clients takes time. */
  private long credit;

  OutputBudget(MemoryShares shares, Collection<ClientConnection> connections) {
    this.connections = connections;
    this.limit = (shares.pagesAndOutput() + shares.direct()) / 2;
  }

  /** Call before this many bytes are queued. Any client may be disconnected. */
  void beforeOutput(int bytes) {
    credit -= bytes;
    if (credit >= 0) {
      return;
    }
    long used = bytes + connections.stream().mapToLong(ClientConnection::queuedOutputBytes).sum();
    if (used > limit) {
      List<ClientConnection> largestFirst = new ArrayList<>(connections);
      largestFirst.sort(
          Comparator.comparing(ClientConnection::isReplica)
              .thenComparing(
                  Comparator.comparingLong(ClientConnection::queuedOutputBytes).reversed()));
      for (ClientConnection next : largestFirst) {
        if (used > limit - limit / 8 && next.queuedOutputBytes() > 0) {
          used -= next.queuedOutputBytes();
          next.closeForMemory();
        }
      }
    }
    credit = Math.max(limit - used, 0);
  }
}
