package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;
import java.io.IOException;
import java.time.Duration;

/** A point in a master's replication stream. */
record ReplicationPosition(String id, long offset) {

  private static final Duration POLL = Duration.ofMillis(20);

  /** The position of the node that sent this INFO reply. */
  static ReplicationPosition of(NodeInfo info) {
    return info.history()
        .map(history -> new ReplicationPosition(history.id(), history.offset()))
        .orElse(new ReplicationPosition("", History.NO_OFFSET));
  }

  /** Whether the node that sent this INFO reply has every write up to this position. */
  boolean isReachedBy(NodeInfo info) {
    if (info.history().isEmpty()) {
      return false;
    }
    History history = info.history().get();
    if (id.equals(history.id())) {
      return history.offset() >= offset;
    }
    // The fork is the first byte that the node's history does not share with the old one.
    return id.equals(history.previousId()) && history.forkedAt() > offset;
  }

  /** Waits for a replica to reach this position, unless its link is down. */
  boolean awaitOn(NodeConnection replica, Duration timeout) throws IOException {
    Poll poll = Poll.every(POLL).atMost(timeout);
    while (true) {
      replica.refresh();
      boolean isLinked = replica.info().upstream().link().isUp();
      if (isLinked && isReachedBy(replica.info())) {
        return true;
      }
      if (!isLinked || !poll.awaitNext()) {
        return false;
      }
    }
  }
}
