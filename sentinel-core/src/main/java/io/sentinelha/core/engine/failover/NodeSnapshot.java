package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.LastInfo;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ZoneLookup;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import java.util.Optional;

/**
 * A snapshot of one node: the input of {@link ReplicaSelection}.
 *
 * @param isAlias its address leads to the master's process
 * @param zone empty if it is not known
 * @param isRequested a switchover names it, which overrides zone-policy
 * @param isUnrelated an unrelated server seems to have taken its address
 * @param isReassigned that is certain, by its host name or because it is in another monitored group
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
    String zone,
    boolean isRequested,
    boolean isUnrelated,
    boolean isReassigned) {

  /** No server listens on port 0. Its own address would block a replica in a TLS 1.3 handshake. */
  static final Endpoint NO_MASTER = new Endpoint("127.0.0.1", 0);

  public static NodeSnapshot of(MonitoredMaster master, DataNode node) {
    return new NodeSnapshot(
        node.address,
        node.info(),
        node.role.reported == Role.REPLICA,
        node.health.downSince,
        node.health.lastDownAt,
        node.link.view(),
        node.isAliasOf(master.node()),
        node.task.refusedPromotion,
        ZoneLookup.of(master, node),
        master
            .failover()
            .switchover()
            .flatMap(SwitchoverRequest::to)
            .equals(Optional.of(node.address)),
        master.topology.isUnrelated(node),
        master.topology.isAddressReassigned(node));
  }

  NodeSnapshot asRequested() {
    return new NodeSnapshot(
        address,
        info,
        isReplica,
        downSince,
        lastDownAt,
        link,
        isAlias,
        refusedPromotion,
        zone,
        true,
        isUnrelated,
        isReassigned);
  }

  boolean isDown() {
    return downSince != EngineTime.NEVER;
  }

  NodeData data() {
    return info.data();
  }

  long offset() {
    return info.offset();
  }

  /** How much of the group's history it has, in bytes; or of its own, if the two are not linked. */
  long progress(NodeData groupData, boolean byRank) {
    return byRank ? offset() : data().progressIn(groupData).orElse(offset());
  }

  Rank rank() {
    return info.report().map(Report::rank).orElse(Rank.NONE);
  }

  /** Whether it has been connected to this master since it started; assumed if it is fenced. */
  boolean wasLinkedTo(Endpoint master) {
    return isReplica()
        && !info.wasNeverSynced()
        && (isFenced() || info.replicatesFrom().equals(Optional.of(master)));
  }

  /** Whether the leader of a lossless group has given it a master that cannot exist. */
  boolean isFenced() {
    return isReplica() && info.replicatesFrom().equals(Optional.of(NO_MASTER));
  }
}
