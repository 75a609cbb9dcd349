package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Times;
import java.util.Optional;

/**
 * What a primary had before its process was restarted, so that it is noticed when it comes back
 * with less. Its replicas keep the rest only until they have copied the primary again, which
 * redis-server does within a second or some.
 */
public final class RestartTracker {

  /** Fewer keys than one in so many are no data that were read from disk. */
  private static final long LEAST_SHARE = 2;

  private Optional<History> history = Optional.empty();
  private long keys;

  /** Since when the primary serves and has data. */
  private long servingSince = Times.NEVER;

  /** Whether failovers were paused at some time since the node's last INFO with its data loaded. */
  private boolean wasPaused;

  /** Whether the node has yet to report its data after a restart. */
  private boolean isFirstReport;

  /** A restart during a pause is the operator's, even if it is noticed only after the pause. */
  public void expectRestart(boolean isPaused) {
    wasPaused = isPaused;
  }

  /** The primary was restarted; this is what it had said last. */
  public void begin(DataNode before, NodeInfo now) {
    isFirstReport = true;
    servingSince = Times.NEVER;
    if (!before.role().hasLed()) {
      return; // It said that as a replica, and may have been promoted after the restart.
    }
    if (now.isLongUp() && !now.isLoading() && now.keys().orElse(0) > 0) {
      return; // This supervisor was away.
    }
    // Unless it was restarted once more before anybody had copied it.
    Optional<String> stream = before.info().history().map(History::id);
    if (history.isEmpty()
        || before.primary.replicas().stream()
            .anyMatch(
                r ->
                    r.info().history().map(History::id).equals(stream)
                        && r.info().keys().orElse(0) > 0)) {
      history = before.info().history();
      keys = before.info().keys().orElse(0);
    }
  }

  /** The node reported. */
  void reported(DataNode node, long now) {
    if (!node.info().isLoading()) {
      // An empty master is no restored backup, but a server that has lost its files.
      if (wasPaused && isFirstReport && node.info().keys().orElse(0) > 0) {
        over();
      }
      isFirstReport = false;
      wasPaused = false;
    }
    if (history.isEmpty() || node.info().isLoading() || node.info().keys().orElse(0) == 0) {
      servingSince = Times.NEVER;
    } else if (servingSince == Times.NEVER) {
      servingSince = now;
    } else if (now - servingSince >= NodeInfo.SETTLED_MILLIS) {
      over();
    }
  }

  void over() {
    history = Optional.empty();
    keys = 0;
  }

  /** The stream that the primary wrote before, if a replica has more of it than the primary. */
  public Optional<History> lost(WatchedPrimary primary) {
    DataNode node = primary.node();
    boolean mayTell =
        history.isPresent() && !node.info().isLoading() && node.info().history().isPresent();
    return mayTell && primary.replicas().stream().anyMatch(r -> hasMore(node, r))
        ? history
        : Optional.empty();
  }

  /** The stream that the primary wrote before its restart; empty when that is long ago. */
  public Optional<History> before() {
    return history;
  }

  private boolean hasMore(DataNode node, DataNode replica) {
    String stream = history.map(History::id).orElse("");
    History now = node.info().history().orElseThrow();
    // Once it is down, its next report must not make it well until the replica has reported too.
    boolean keepsIt =
        !replica.isDown()
            && replica.link.isOpen()
            && replica.info().receivedAt()
                >= (node.isDown()
                    ? Math.min(node.info().receivedAt(), node.health().downSince())
                    : node.info().receivedAt())
            && replica.role().hasFollowed()
            && replica.info().priority() > 0
            && replica.info().keys().orElse(0) > 0;
    boolean isReplica = replica.role().reported() == Role.REPLICA;
    boolean hasStream =
        replica
            .info()
            .history()
            .filter(h -> (isReplica ? h.id() : h.previousId()).equals(stream))
            .isPresent();
    // The primary's last report may be seconds old; a replica that is further knows better.
    boolean isFurther = replica.info().offset() >= history.map(History::offset).orElse(0L);
    long had = isFurther ? Math.max(keys, replica.info().keys().orElse(0)) : keys;
    boolean isShorter =
        now.previousId().equals(stream) && now.forkedAt() <= replica.info().offset();
    boolean isEmpty =
        !now.id().equals(stream)
            && !now.previousId().equals(stream)
            && node.info().keys().orElse(had) < had / LEAST_SHARE;
    // A detached replica's offset is of another history, so it only counts against an empty master.
    return keepsIt && hasStream && had > 0 && ((isReplica && isShorter) || isEmpty);
  }

  void pass(Archive archive) {
    history = archive.optional(History.class, history);
    keys = archive.number(keys);
    wasPaused = archive.flag(wasPaused);
    isFirstReport = archive.flag(isFirstReport);
    servingSince = archive.number(servingSince);
  }
}
