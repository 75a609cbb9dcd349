package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The quorum rule of a lossless group of Redis or Valkey servers. A write that WAIT confirmed is on
 * k replicas, so a replica has it if it has everything that all but k-1 of the replicas have.
 */
final class RedisQuorum {

  private RedisQuorum() {}

  static List<DataNode> answering(MonitoredMaster master) {
    return master.replicas().stream().filter(r -> !r.isDown() && r.link.isOpen()).toList();
  }

  static int needed(MonitoredMaster master) {
    return master.replicas().size() - master.settings().enforcedGuard().syncReplicas() + 1;
  }

  /**
   * Why promoting this replica may lose confirmed writes; empty if it cannot.
   *
   * @param hasStopped whether a replica's offset is final
   */
  static Optional<String> risk(
      MonitoredMaster master, DataNode best, Predicate<DataNode> hasStopped) {

    List<DataNode> up = answering(master);
    List<DataNode> stopped = up.stream().filter(hasStopped).toList();
    // When every server answers, waiting cannot bring back more data.
    boolean allAnswer =
        up.size() == master.replicas().size() && ServerViews.isReachable(master.node());
    List<DataNode> witnesses =
        stopped.stream().filter(r -> allAnswer || isComparable(r, best)).toList();
    String comparable = "have a replication ID that shows what they acknowledged";
    Optional<String> ahead =
        up.stream()
            .filter(r -> isAhead(r, best))
            .map(r -> r.address + " cannot be promoted, and has writes that the others lack")
            .findFirst();
    return tooFew(master, up, "answer")
        .or(() -> tooFew(master, stopped, "have stopped replicating"))
        .or(() -> tooFew(master, witnesses, comparable))
        .or(() -> ahead);
  }

  private static Optional<String> tooFew(
      MonitoredMaster master, List<DataNode> counted, String what) {
    return counted.size() >= needed(master)
        ? Optional.empty()
        : Optional.of(
            "acknowledged writes may be missing: %s replicas %s, %s are needed"
                .formatted(counted.size(), what, needed(master)));
  }

  /**
   * A replica that restarts from an AOF has a new ID. A node in the master role acknowledges
   * nothing.
   */
  private static boolean isComparable(DataNode other, DataNode best) {
    return other == best
        || other.role.reported == Role.PRIMARY
        || best.info()
            .history()
            .filter(own -> hasId(other, own.id()) || hasId(other, own.previousId()))
            .isPresent();
  }

  private static boolean isAhead(DataNode other, DataNode best) {
    return best.role.reported == Role.REPLICA // A master's own replica only seems to be ahead.
        && best.info().history().filter(own -> hasId(other, own.id())).isPresent()
        && other.info().offset() > best.info().offset();
  }

  private static boolean hasId(DataNode node, String id) {
    return node.info().history().map(History::id).equals(Optional.of(id));
  }
}
