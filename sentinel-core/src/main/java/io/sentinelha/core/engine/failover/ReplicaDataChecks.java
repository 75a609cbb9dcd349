package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.History.Kinship;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares a replica's data with the master's, for the rules of {@link ReplicaSelection}. */
final class ReplicaDataChecks {

  /** How certain it is that a replica holds the master's data, the most certain first. */
  enum Certainty {
    MORE("has data that the master came back without"),
    SAME("has the master's data"),
    FROM_DISK("has the master's data, but was not synchronised since it started"),
    PARTIAL("has data from before the master's last promotion"),
    UNCERTAIN("not certain that it has the master's data"),
    FORMER_MASTER("not certain that it has the master's data");

    final String text;

    Certainty(String text) {
      this.text = text;
    }
  }

  private ReplicaDataChecks() {}

  /** Whether it was never synchronised and holds data of another replication history. */
  static boolean isForeign(NodeSnapshot r, SelectionContext c) {
    return is(Kinship.FOREIGN, r, c) && r.info().wasNeverSynced() && !mayHaveLostReplicationId(r);
  }

  /** Whether it has no keys, and not because the master deleted them all. */
  static boolean isWronglyEmpty(NodeSnapshot r, SelectionContext c) {
    if (!r.isEmpty() || wasGroupEmpty(c)) {
      return false;
    }
    if (kinship(r, c).isEmpty()) {
      boolean wasPromoted = r.info().history().filter(h -> h.forkedAt() >= 0).isPresent();
      return r.isReplica() ? r.info().wasNeverSynced() || hasFlushed(r) : !wasPromoted;
    }
    if (!is(Kinship.SAME, r, c) || hasFlushed(r)) {
      return true;
    }
    if (c.masterState().isIsolated() && r.wasLinkedTo(c.master().address())) {
      return false; // All of the master's keys were written within the loss window of its guard.
    }
    // Unless it is still catching up, it has missed the very writes that filled an empty master.
    boolean catchesUp = !c.master().isDown() && r.info().replicationUp() && isCurrent(r, c);
    return r.offset() < c.masterOffset()
        && !catchesUp
        && (r.info().wasNeverSynced() || c.masterMayReturn());
  }

  /** A master that is loading reports too few keys, and its last INFO may be seconds old. */
  private static boolean wasGroupEmpty(SelectionContext c) {
    return c.master().isEmpty()
        && !c.master().info().isLoading()
        && c.replicas().stream()
            .noneMatch(r -> !r.isDown() && r.hasKeys() && is(Kinship.SAME, r, c));
  }

  /**
   * After flushing for a full sync, Redis still reports the replication ID and master_repl_offset
   * of the data that it dropped. Only slave_repl_offset is reset.
   */
  private static boolean hasFlushed(NodeSnapshot r) {
    return r.info().history().filter(h -> r.offset() < h.offset()).isPresent();
  }

  /** Whether it began a full sync for data that the master may still come back with. */
  static boolean awaitsFullSync(NodeSnapshot r, SelectionContext c) {
    return r.info().inFullSync() && c.masterMayReturn();
  }

  /** Whether its data predates the master's or its own restart, and the master may only hang. */
  static boolean isOlder(NodeSnapshot r, SelectionContext c) {
    Optional<Kinship> kinship = kinship(r, c);
    if (kinship.isEmpty() || !c.masterMayHang()) {
      return false;
    }
    if (r.isRecovering() && r.offset() < offsetWithoutRestarted(c)) {
      return true;
    }
    return switch (kinship.get()) {
      case SAME -> r.info().wasNeverSynced() && r.offset() < c.masterOffset();
      case PRIOR -> true;
      case FOREIGN -> (!matchesLinkedReplica(r, c) && !continuesMaster(r, c)) || isContinued(r, c);
    };
  }

  /** The offset of the best replica among those that did not restart. */
  private static long offsetWithoutRestarted(SelectionContext c) {
    List<NodeSnapshot> others = c.replicas().stream().filter(r -> !r.isRecovering()).toList();
    return ReplicaSelection.best(others, c).map(NodeSnapshot::offset).orElse(Long.MAX_VALUE);
  }

  /** Whether another replica has more, and this one is not known to be within priority-max-lag. */
  static boolean isLagging(NodeSnapshot r, SelectionContext c) {
    return !isCurrent(r, c)
        && c.replicas().stream()
            .anyMatch(o -> !o.isDown() && o.offset() > r.offset() && o.stream().equals(r.stream()));
  }

  private static boolean isCurrent(NodeSnapshot r, SelectionContext c) {
    long reportedAt = r.info().receivedAt();
    long end = Math.min(reportedAt, c.master().link().lastValidReply());
    long earliest = end - c.settings().priorityMaxLagMillis();
    OptionalLong complete = c.masterOffsets().completeUntil(r.stream().orElse(""), r.offset());
    // The master's offset is sampled once per INFO period.
    return complete.isPresent()
        && complete.getAsLong() + c.infoPeriod() >= earliest
        && !r.info().wasNeverSynced()
        && reportedAt - r.info().linkDownMillis() >= earliest;
  }

  static Certainty certainty(NodeSnapshot r, SelectionContext c) {
    if (!c.byRank() && r.info().masterLostWrites()) {
      return Certainty.MORE;
    }
    Certainty certainty = c.byRank() ? Certainty.SAME : certaintyOfLineage(r, c);
    return r.info().isIncomplete() && certainty.compareTo(Certainty.PARTIAL) < 0
        ? Certainty.PARTIAL
        : certainty;
  }

  private static Certainty certaintyOfLineage(NodeSnapshot r, SelectionContext c) {
    Optional<Kinship> kinship = kinship(r, c);
    boolean neverSynced = r.info().wasNeverSynced();
    if (kinship.isEmpty()) {
      if (isFormerMaster(r, c)) {
        return Certainty.FORMER_MASTER;
      }
      return neverSynced && !(c.offsetFirst() && matchesLinkedReplica(r, c))
          ? Certainty.UNCERTAIN
          : Certainty.SAME;
    }
    return switch (kinship.get()) {
      case SAME -> neverSynced && !c.offsetFirst() ? Certainty.FROM_DISK : Certainty.SAME;
      case PRIOR -> Certainty.PARTIAL;
      case FOREIGN -> Certainty.UNCERTAIN;
    };
  }

  /** Whether it claims to be a master, while a replica that it does not descend from has more. */
  private static boolean isFormerMaster(NodeSnapshot node, SelectionContext c) {
    Optional<String> before = node.info().history().map(History::previousId);
    return !node.isReplica()
        && c.replicas().stream()
            .filter(r -> !r.isDown() && r.isReplica() && r.hasKeys())
            .filter(r -> r.info().priority() > 0 && !r.stream().equals(before))
            .anyMatch(r -> r.offset() > node.offset() || node.isEmpty());
  }

  /** Whether it was linked to the master, or is as far in the same stream as one that was. */
  private static boolean matchesLinkedReplica(NodeSnapshot r, SelectionContext c) {
    return r.wasLinkedTo(c.master().address())
        || (r.stream().isPresent()
            && c.replicas().stream()
                .filter(o -> !o.isDown() && o.wasLinkedTo(c.master().address()))
                .anyMatch(o -> o.offset() <= r.offset() && o.stream().equals(r.stream())));
  }

  /** Whether another replica has continued the history in which this one stopped. */
  private static boolean isContinued(NodeSnapshot r, SelectionContext c) {
    return c.replicas().stream()
        .filter(o -> !o.isDown())
        .flatMap(o -> o.info().history().stream())
        .anyMatch(h -> h.forkedAt() >= 0 && r.stream().equals(Optional.of(h.previousId())));
  }

  /**
   * At lossless: whether a promoted replica has all its data, and may have confirmed more writes.
   */
  static boolean isSuperseded(NodeSnapshot r, SelectionContext c) {
    return c.settings().isLossless()
        && !c.byRank()
        && c.master().isDown()
        && r.isReplica()
        && c.replicas().stream()
            .filter(
                o ->
                    !o.isDown()
                        && !o.isReplica()
                        && (continuesMaster(o, c) || is(Kinship.SAME, o, c)))
            .flatMap(o -> o.info().history().stream())
            .anyMatch(
                promoted ->
                    r.info()
                        .history()
                        .filter(own -> promoted.kinshipOf(own) != Kinship.FOREIGN)
                        .isPresent());
  }

  /** Whether it was already promoted in the master's place. */
  private static boolean continuesMaster(NodeSnapshot r, SelectionContext c) {
    return c.lineage()
        .flatMap(l -> r.info().history().map(h -> h.previousId().equals(l.id())))
        .orElse(false);
  }

  /** Whether it restarted from a file without a replication ID, such as Redis' AOF. */
  private static boolean mayHaveLostReplicationId(NodeSnapshot r) {
    boolean unnamed =
        r.info().history().map(h -> h.offset() == 0 && h.forkedAt() < 0).orElse(false);
    return r.role().hasReplicated() && unnamed && r.hasKeys();
  }

  private static boolean is(Kinship kinship, NodeSnapshot r, SelectionContext c) {
    return kinship(r, c).equals(Optional.of(kinship));
  }

  private static Optional<Kinship> kinship(NodeSnapshot r, SelectionContext c) {
    return c.lineage().flatMap(l -> r.info().history().map(l::kinshipOf));
  }
}
