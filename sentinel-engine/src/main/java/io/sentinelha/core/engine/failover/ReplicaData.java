package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;
import java.util.Collections;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;

/** Judges a replica's data against the group's, for the rules of {@link ReplicaSelection}. */
public final class ReplicaData {

  /** How a replica's data relates to the group's, the best first. */
  enum Lineage {
    SURVIVOR("has data that the master came back without"),
    /** It has loaded an append-only file, and no replica with a position was current. */
    RELOADED("was in sync until the outage"),
    SHARED("has the master's data"),
    UNKNOWN("not certain that it has the master's data"),
    EMPTY("empty"),
    UNRELATED("an unrelated server seems to have taken its address");

    final String text;

    Lineage(String text) {
      this.text = text;
    }
  }

  /** Why a replica may lack more than the master's last writes, the least serious first. */
  public enum Doubt {
    NONE(0, ""),

    FULL_SYNC(1, "its full sync is unfinished"),
    NEVER_SYNCED(2, "not synchronized since it restarted or was demoted"),
    OTHER_HISTORY(4, "has not replicated from this master"),
    MASTER_ROLE(8, "reports the master role, so it receives no writes"),
    EMPTY(16, "empty, although the master had data"),
    UNRELATED(32, Lineage.UNRELATED.text);

    /** More than all less serious doubts together. */
    final int weight;

    final String text;

    Doubt(int weight, String text) {
      this.weight = weight;
      this.text = text;
    }
  }

  private ReplicaData() {}

  static Lineage lineage(NodeSnapshot r, SelectionContext c) {
    if (!c.byRank()) {
      if (r.info().masterLostWrites()) {
        return Lineage.SURVIVOR;
      }
      if (r.isUnrelated()) {
        return Lineage.UNRELATED;
      }
      if (r.data().progressIn(c.groupData()).isEmpty()) {
        if (r.data().isEmpty() && !wasGroupEmpty(c)) {
          return Lineage.EMPTY;
        }
        boolean isReloaded =
            r.wasCurrent() && r.data().stats().isAppendOnly() && r.data().hasKeys();
        return isReloaded && !c.summary().hasCurrentPosition() ? Lineage.RELOADED : Lineage.UNKNOWN;
      }
    }
    return Lineage.SHARED;
  }

  /** The master's last INFO may be seconds old, so the replicas count too. */
  private static boolean wasGroupEmpty(SelectionContext c) {
    return c.groupData().isEmpty() && !c.summary().hasKeys();
  }

  /** The doubt that messages name. Of several, the least serious one says most about the cause. */
  public static Doubt doubt(NodeSnapshot r, SelectionContext c) {
    Set<Doubt> doubts = doubts(r, c);
    return doubts.isEmpty() ? Doubt.NONE : Collections.min(doubts);
  }

  /** Orders replicas by their most serious doubt, so that a further doubt never helps one. */
  static int weightOfDoubts(NodeSnapshot r, SelectionContext c) {
    return doubts(r, c).stream().mapToInt(doubt -> doubt.weight).sum();
  }

  private static Set<Doubt> doubts(NodeSnapshot r, SelectionContext c) {
    if (c.byRank() || r.info().masterLostWrites() || c.isAdopted(r) || tookOver(r, c)) {
      return Set.of();
    }
    if (r.isUnrelated()) {
      return Set.of(Doubt.UNRELATED);
    }
    if (lineage(r, c) == Lineage.EMPTY) {
      return Set.of(Doubt.EMPTY);
    }
    if (!r.isReplica()) {
      return Set.of(Doubt.MASTER_ROLE);
    }
    Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
    if (r.info().inFullSync()) {
      doubts.add(Doubt.FULL_SYNC);
    }
    if (r.awaitsSource()) {
      return Collections.unmodifiableSet(
          doubts); // As the head, it would erase no other node before it has synced from the
      // source.
    }
    if (r.info().wasNeverSynced()) {
      doubts.add(Doubt.NEVER_SYNCED);
    }
    if (c.groupData().history().isPresent() && !r.data().hasIdOf(c.groupData())) {
      doubts.add(Doubt.OTHER_HISTORY);
    }
    return Collections.unmodifiableSet(doubts);
  }

  /** Whether an operator, or a leader that then failed, has promoted it during this outage. */
  private static boolean tookOver(NodeSnapshot r, SelectionContext c) {
    return c.master().isDown() && r.info().promotedAt() > c.master().link().lastValidReply();
  }

  /**
   * How much of the group's history a replica has. It reports the offset at which it joined its
   * history as the fork, so another replica in that history may show that it has more.
   */
  static long progress(NodeSnapshot r, SelectionContext c) {
    return c.summary().furthest().stream()
        .filter(o -> o.data().hasIdOf(r.data()))
        .mapToLong(o -> Math.min(o.progress(c.groupData(), c.byRank()), r.offset()))
        .reduce(r.progress(c.groupData(), c.byRank()), Math::max);
  }

  /** Whether another replica has more, and this one may lack more than the last writes. */
  static boolean isLagging(NodeSnapshot r, SelectionContext c) {
    return !isCurrent(r, c) && isBehind(r, c);
  }

  /** Whether another replica has more of the same history. */
  static boolean isBehind(NodeSnapshot r, SelectionContext c) {
    long own = progress(r, c);
    return c.summary().furthest().stream()
        .anyMatch(o -> progress(o, c) > own && areComparable(o, r, c));
  }

  private static boolean areComparable(NodeSnapshot one, NodeSnapshot other, SelectionContext c) {
    return one.data().hasIdOf(other.data())
        || (!c.byRank()
            && one.data().progressIn(c.groupData()).isPresent()
            && other.data().progressIn(c.groupData()).isPresent());
  }

  private static boolean isCurrent(NodeSnapshot r, SelectionContext c) {
    long end = Math.min(r.info().receivedAt(), c.master().link().lastValidReply());
    long earliest = end - Timings.LAST_WRITES;
    OptionalLong complete =
        c.masterOffsets().completeUntil(r.data().history().map(History::id).orElse(""), r.offset());
    // The master's offset is sampled once per INFO period.
    return complete.isPresent()
        && complete.getAsLong() + c.infoPeriod() >= earliest
        && !r.info().wasNeverSynced()
        && r.info().receivedAt() - r.info().linkDownMillis() >= earliest;
  }

  /** Whether it was promoted from the group's history, and so may have taken writes since. */
  static boolean continuesGroup(NodeSnapshot r, SelectionContext c) {
    return !c.byRank()
        && c.master().isDown()
        && !r.isReplica()
        && (c.groupData().continuesIn(r.data()) || c.groupData().hasIdOf(r.data()));
  }

  /** Whether the replica has writes of their common history that the promoted node lacks. */
  static boolean hasMoreThan(NodeSnapshot replica, NodeSnapshot promoted) {
    return replica.isReplica()
        && !replica.data().hasIdOf(promoted.data())
        && promoted.data().progressIn(replica.data()).orElse(Long.MAX_VALUE)
            < replica.data().offset();
  }
}
