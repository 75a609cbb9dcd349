package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LastInfo;
import java.util.Optional;

/**
 * What shows whether a stock server is a witness: one that has every write that it ever
 * acknowledged. A new process may have loaded less than its predecessor had, and its INFO does not
 * tell.
 */
public final class WitnessState {

  private long inDoubtSince = EngineTime.NEVER;
  private boolean hasRestarted;
  private boolean hasCaughtUp;
  private boolean wasMaster;
  private boolean wasChained;

  /**
   * A position of the master after this process started, and so beyond all that earlier ones had.
   */
  private Optional<History> target = Optional.empty();

  void processSeen(boolean isRestart, long now) {
    hasRestarted = isRestart;
    wasMaster = false;
    wasChained = false;
    doubt(now);
  }

  /**
   * It replicates from another replica, or may have done so. A full sync from that sets it back.
   */
  public void chained(long now) {
    wasChained = true;
    doubt(now);
  }

  private void doubt(long now) {
    inDoubtSince = now;
    hasCaughtUp = false;
    target = Optional.empty();
  }

  public boolean mayBeSetBack() {
    return wasChained && !hasCaughtUp;
  }

  /** Whether this supervisor has seen another process at its address before. */
  public boolean hasRestarted() {
    return hasRestarted;
  }

  /** Whether this process has reported the master role. */
  public boolean wasMaster() {
    return wasMaster;
  }

  public void roleReported(boolean isMaster) {
    wasMaster |= isMaster;
  }

  public boolean hasCaughtUp() {
    return hasCaughtUp;
  }

  /** The server is the working master, whose data is the group's. */
  public void leads() {
    hasCaughtUp = true;
  }

  /** Keeps the first position in each history, since a busy replica never has the latest one. */
  public void masterReported(History position, long requestedAt) {
    if (requestedAt >= inDoubtSince && target.filter(t -> t.id().equals(position.id())).isEmpty()) {
      target = Optional.of(position);
    }
  }

  /** A link that is up proves nothing: after a partial sync, the backlog has yet to arrive. */
  public void compare(LastInfo info) {
    if (!hasCaughtUp
        && target.isPresent()
        && info.isReplica()
        && !info.isLoading()
        && (wasChained ? info.isLinked() : !info.wasNeverSynced())) {
      History wanted = target.get();
      hasCaughtUp =
          info.data()
              .history()
              .filter(own -> own.id().equals(wanted.id()) && own.offset() >= wanted.offset())
              .isPresent();
    }
  }
}
