package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that the choice of a replica depends on.
 *
 * @param excusedMillis for how long the master's guard has bounded the writes that replicas can
 *     miss
 * @param groupData the data that a successor should have: usually the master's, as last seen
 * @param adopted the node from which the others already replicate, if that is not the master
 * @param offsetFirst whether the offset goes before the priority for every replica
 * @param byRank whether the ranks of bundled servers take the place of their lineage
 * @param members the ids in the replica set; empty if there is none
 */
public record SelectionContext(
    long now,
    Occasion occasion,
    NodeSnapshot master,
    long excusedMillis,
    List<NodeSnapshot> replicas,
    PrimarySettings settings,
    long pingPeriod,
    long infoPeriod,
    NodeData groupData,
    Optional<Endpoint> adopted,
    OffsetLog masterOffsets,
    boolean offsetFirst,
    boolean byRank,
    Set<String> members,
    ReplicaSummary summary) {

  /** Why a replica is chosen. */
  public enum Occasion {
    /** The master works, so nothing is gained by promoting a replica that may lack its data. */
    PLANNED,
    /** The group has no usable master. */
    OUTAGE,
    /** An operator ends an outage, with any replica that can be promoted. */
    FORCED
  }

  // Redis Sentinel's factors.
  private static final long RECENT_PINGS = 5;
  private static final long RECENT_INFOS = 3;
  private static final long DOWN_AFTER_PERIODS = 10;

  /** The same group, on another occasion. */
  public SelectionContext on(Occasion other) {
    return new SelectionContext(
        now,
        other,
        master,
        excusedMillis,
        replicas,
        settings,
        pingPeriod,
        infoPeriod,
        groupData,
        adopted,
        masterOffsets,
        offsetFirst,
        byRank,
        members,
        summary);
  }

  public boolean isAdopted(NodeSnapshot node) {
    return adopted.equals(Optional.of(node.address()));
  }

  /** Whether the master runs, and replies with errors. It then still has the group's data. */
  public boolean isMasterRefusing() {
    return master.link().isRefusing(now);
  }

  public long longestSilence() {
    return RECENT_PINGS * pingPeriod;
  }

  public long oldestInfo() {
    return master.isDown() ? RECENT_PINGS * pingPeriod : RECENT_INFOS * infoPeriod;
  }

  public long longestWithoutLink() {
    // From the last reply: a supervisor in tilt marks the master as down long after it failed.
    long down =
        master.isDown() ? now - Math.min(master.downSince(), master.link().lastValidReply()) : 0;
    return Math.max(down, excusedMillis) + DOWN_AFTER_PERIODS * settings.downAfterMillis();
  }
}
