package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StateCodec;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.Optional;

/**
 * Remembers a master's data from before a restart, to detect that it came back with less. The
 * replicas keep the missing data only until their next full sync, which redis-server starts within
 * seconds.
 */
public final class RestartTracker {

  /** A master with less than 1/n of its former keys is taken not to have loaded its data. */
  private static final long MIN_KEYS_DIVISOR = 2;

  private Optional<History> history = Optional.empty();
  private long keys;

  /** Since when the master serves and has data. */
  private long servingSince = EngineTime.NEVER;

  /** Whether failovers were paused at some time since the node's last INFO with its data loaded. */
  private boolean wasPaused;

  /** Whether the node has yet to report its data after a restart. */
  private boolean awaitsFirstInfo;

  /** A restart during a pause is the operator's, even if it is noticed only after the pause. */
  public void expectRestart(boolean isPaused) {
    wasPaused = isPaused;
  }

  /** The master has restarted; {@code before} still holds its previous INFO. */
  public void begin(DataNode before, NodeInfo now) {
    awaitsFirstInfo = true;
    servingSince = EngineTime.NEVER;
    if (!before.role().wasMaster()) {
      return; // That INFO was a replica's, and the node may have been promoted after the restart.
    }
    if (now.isLongUp() && !now.isLoading() && now.keys().orElse(0) > 0) {
      return; // The restart was long ago; this supervisor missed it.
    }
    // After a second restart, keep the older history unless a replica has synced in between.
    Optional<String> stream = before.info().history().map(History::id);
    if (history.isEmpty()
        || before.master.replicas().stream()
            .anyMatch(
                r ->
                    r.info().history().map(History::id).equals(stream)
                        && r.info().keys().orElse(0) > 0)) {
      history = before.info().history();
      keys = before.info().keys().orElse(0);
    }
  }

  void infoReceived(DataNode node, long now) {
    if (!node.info().isLoading()) {
      // An empty master is not a restored backup: it has lost its files.
      if (wasPaused && awaitsFirstInfo && node.info().keys().orElse(0) > 0) {
        reset();
      }
      awaitsFirstInfo = false;
      wasPaused = false;
    }
    if (history.isEmpty() || node.info().isLoading() || node.info().keys().orElse(0) == 0) {
      servingSince = EngineTime.NEVER;
    } else if (servingSince == EngineTime.NEVER) {
      servingSince = now;
    } else if (now - servingSince >= NodeInfo.SETTLED_MILLIS) {
      reset();
    }
  }

  void reset() {
    history = Optional.empty();
    keys = 0;
  }

  /** The master's history before the restart, if a replica has more of it than the master. */
  public Optional<History> lost(MonitoredMaster master) {
    DataNode node = master.node();
    boolean isComparable =
        history.isPresent() && !node.info().isLoading() && node.info().history().isPresent();
    return isComparable && master.replicas().stream().anyMatch(r -> hasMore(node, r))
        ? history
        : Optional.empty();
  }

  /** The master's history before the restart; empty once it has been serving for a while. */
  public Optional<History> before() {
    return history;
  }

  private boolean hasMore(DataNode node, DataNode replica) {
    String stream = history.map(History::id).orElse("");
    History now = node.info().history().orElseThrow();
    // A master that is down must not count as up just because its INFO is newer than the replica's.
    boolean keepsIt =
        !replica.isDown()
            && replica.link.isOpen()
            && replica.info().receivedAt()
                >= (node.isDown()
                    ? Math.min(node.info().receivedAt(), node.health().downSince())
                    : node.info().receivedAt())
            && replica.role().hasReplicated()
            && replica.info().priority() > 0
            && replica.info().keys().orElse(0) > 0;
    boolean isReplica = replica.role().reported() == Role.REPLICA;
    boolean hasStream =
        replica
            .info()
            .history()
            .filter(h -> (isReplica ? h.id() : h.previousId()).equals(stream))
            .isPresent();
    // The master's last INFO may be seconds old, so prefer the key count of a replica that is
    // ahead.
    boolean isFurther = replica.info().offset() >= history.map(History::offset).orElse(0L);
    long had = isFurther ? Math.max(keys, replica.info().keys().orElse(0)) : keys;
    boolean isShorter =
        now.previousId().equals(stream) && now.forkedAt() <= replica.info().offset();
    boolean isEmpty =
        !now.id().equals(stream)
            && !now.previousId().equals(stream)
            && node.info().keys().orElse(had) < had / MIN_KEYS_DIVISOR;
    // A detached replica's offset is of another history, so it only counts against an empty master.
    return keepsIt && hasStream && had > 0 && ((isReplica && isShorter) || isEmpty);
  }

  void checkpoint(StateCodec archive) {
    history = archive.optional(History.class, history);
    keys = archive.number(keys);
    wasPaused = archive.flag(wasPaused);
    awaitsFirstInfo = archive.flag(awaitsFirstInfo);
    servingSince = archive.number(servingSince);
  }
}
