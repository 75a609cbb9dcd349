package io.sentinelha.core.engine.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests about a group that await their answer. They outlast a failover. */
public final class PendingRequests {

  public Optional<PendingReply> pauseReply = Optional.empty();

  /** A removal waits first for the master, and then for the peers. */
  public Optional<MemberRemoval> memberRemoval = Optional.empty();

  public Optional<StockRemoval> stockRemoval = Optional.empty();

  public Optional<PendingReply> removalReply = Optional.empty();

  public final List<DeferredCommand> deferredCommands = new ArrayList<>();

  PendingRequests() {}

  /** The operator's request for the removal in progress, in whichever stage. */
  public Optional<Long> removalRequestId() {
    return memberRemoval
        .map(MemberRemoval::requestId)
        .or(() -> stockRemoval.map(StockRemoval::requestId))
        .or(() -> removalReply.map(PendingReply::requestId));
  }

  public void endRemoval() {
    memberRemoval = Optional.empty();
    stockRemoval = Optional.empty();
    removalReply = Optional.empty();
  }

  void checkInvariants(String group) {
    Invariants.require(
        (memberRemoval.isEmpty() && stockRemoval.isEmpty()) || removalReply.isEmpty(),
        "a removal is in one stage",
        group);
  }
}
