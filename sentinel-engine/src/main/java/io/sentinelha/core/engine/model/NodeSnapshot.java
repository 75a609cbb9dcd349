package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;

/**
 * A snapshot of one node: the input of the replica selection.
 *
 * @param isAlias its address leads to the master's process
 * @param zone empty if it is not known
 * @param isRequested a switchover names it, which overrides zone-policy
 * @param isUnrelated an unrelated server seems to have taken its address
 * @param isReassigned that is certain, by its host name or because it is in another monitored group
 * @param awaitsSource it belongs to a standby whose link is down, so it can neither sync nor be
 *     copied
 * @param wasCurrent it was in sync when the master was last seen, and has kept that data
 */
public record NodeSnapshot(
    Endpoint address,
    LastInfo info,
    boolean isReplica,
    long downSince,
    long lastDownAt,
    LinkView link,
    boolean isAlias,
    boolean refusedPromotion,
    boolean wasIsolated,
    String zone,
    boolean isRequested,
    boolean isUnrelated,
    boolean isReassigned,
    boolean awaitsSource,
    boolean wasCurrent) {

  /** No server listens on port 0. Its own address would block a replica in a TLS 1.3 handshake. */
  public static final Endpoint NO_MASTER = new Endpoint("127.0.0.1", 0);

  public NodeSnapshot asRequested() {
    return new NodeSnapshot(
        address,
        info,
        isReplica,
        downSince,
        lastDownAt,
        link,
        isAlias,
        refusedPromotion,
        wasIsolated,
        zone,
        true,
        isUnrelated,
        isReassigned,
        awaitsSource,
        wasCurrent);
  }

  public boolean isDown() {
    return downSince != EngineTime.NEVER;
  }

  public NodeData data() {
    return info.data();
  }

  public long offset() {
    return info.offset();
  }

  /** How much of the group's history it has, in bytes; or of its own, if the two are not linked. */
  public long progress(NodeData groupData, boolean byRank) {
    return byRank ? offset() : data().progressIn(groupData).orElse(offset());
  }

  public Rank rank() {
    return info.report().map(Report::rank).orElse(Rank.NONE);
  }

  /** Whether it has been connected to this master since it started; assumed if it is fenced. */
  public boolean wasLinkedTo(Endpoint master) {
    return isReplica() && !info.wasNeverSynced() && (isFenced() || info.replicatesFrom(master));
  }

  /** Whether the leader of a lossless group has given it a master that cannot exist. */
  public boolean isFenced() {
    return isReplica() && info.replicatesFrom(NO_MASTER);
  }
}
