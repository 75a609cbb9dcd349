package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.LastInfo;
import io.sentinelha.core.engine.model.NodeHealth;
import io.sentinelha.core.engine.model.ObservedRole;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.ZoneLookup;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A snapshot of one node: the input of {@link ReplicaSelection}.
 *
 * @param isAlias its address leads to the master's process
 * @param isRecovering it restarted, and has not yet reached the offset that the master had then
 * @param zone empty if it is not known
 * @param isRequested a switchover names it, which overrides zone-policy
 */
public record NodeSnapshot(
    Endpoint address,
    LastInfo info,
    ObservedRole role,
    NodeHealth health,
    LinkView link,
    boolean isAlias,
    boolean isRecovering,
    boolean refusedPromotion,
    String zone,
    boolean isRequested) {

  public static NodeSnapshot of(DataNode node) {
    return new NodeSnapshot(
        node.address,
        node.info(),
        node.role(),
        node.health(),
        node.link.view(),
        node.isAliasOf(node.master.node()),
        !node.recovery.isComplete(),
        node.task().refusedPromotion(),
        ZoneLookup.of(node),
        node.master
            .failover()
            .switchover()
            .flatMap(SwitchoverRequest::to)
            .equals(Optional.of(node.address)));
  }

  NodeSnapshot asRequested() {
    return new NodeSnapshot(
        address, info, role, health, link, isAlias, isRecovering, refusedPromotion, zone, true);
  }

  boolean isDown() {
    return health.downSince() != EngineTime.NEVER;
  }

  boolean isReplica() {
    return role.reported() == Role.REPLICA;
  }

  boolean isEmpty() {
    return info.keys().equals(OptionalLong.of(0));
  }

  boolean hasKeys() {
    return info.keys().orElse(0) > 0;
  }

  long offset() {
    return info.offset();
  }

  /** Its replication ID. */
  Optional<String> stream() {
    return info.history().map(History::id);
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

  /** See {@link RedisFences}. */
  boolean isFenced() {
    return isReplica() && info.replicatesFrom().equals(Optional.of(RedisFences.NO_MASTER));
  }
}
