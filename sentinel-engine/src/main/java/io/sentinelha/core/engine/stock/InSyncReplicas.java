package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ReplicaPresence;
import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.stock.ReplicaSetChange;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges which replica set the group should have. The master's INFO shows who leaves, so a member
 * that only the supervisors cannot reach stays: it still confirms a client's own WAIT. To join, a
 * server must itself report that it has caught up, because any replica can announce its address.
 */
record InSyncReplicas(EngineContext ctx, MonitoredMaster master) {

  /** A member leaves after this many times down-after, which spares a quick restart. */
  private static final int DOWN_AFTERS_TO_LEAVE = 2;

  private static final long SHORTEST_ABSENCE = 3 * Timings.WATCH_POLL;

  /** By then, the master shows that the old connection of a replica has fallen silent. */
  private static final long SHARED_MILLIS = 4 * Timings.WATCH_POLL;

  /** After this time, a leader tries again whether it may close the proxies' connections. */
  static final long REFUSAL_MILLIS = 60_000;

  void masterReported(NodeInfo info) {
    List<Endpoint> acknowledging = new ArrayList<>(info.replication().attached().all());
    // One entry for each connection, so that a silent one does not hide its successor.
    info.replication().attached().synchronizing().forEach(acknowledging::remove);
    info.replication().attached().silent().forEach(acknowledging::remove);
    acknowledging.replaceAll(master.topology::canonicalAddress);
    ReplicaPresence presence = master.stock.presence;
    presence.retain(master.topology::has);
    ServerSet members = new ReplicaSets(ctx, master).confirming();
    for (DataNode node : master.nodes()) {
      int connections = Collections.frequency(acknowledging, node.address);
      boolean isAbsent = node != master.current() && (connections != 1 || lacksWrites(node));
      presence.listed(node.address, isAbsent, connections, ctx.now);
      if (isAbsent || members.contains(ReplicaSets.name(node))) {
        presence.notJoining(node.address);
      } else {
        awaitCatchUp(node);
      }
    }
  }

  private void awaitCatchUp(DataNode node) {
    Histories.position(master.current())
        .ifPresent(now -> master.stock.presence.joining(node.address, now));
    if (!hasCaughtUp(node)) {
      node.scheduleInfo();
    }
  }

  private boolean hasCaughtUp(DataNode node) {
    return node.isReachable()
        && master
            .stock
            .presence
            .joinTarget(node.address)
            .filter(target -> hasReached(node, target))
            .isPresent();
  }

  /** By the replica's own INFO. */
  static boolean hasReached(DataNode node, ReplicationPosition target) {
    return node.info().isLinked()
        && Histories.position(node)
            .filter(at -> at.id().equals(target.id()) && at.offset() >= target.offset())
            .isPresent();
  }

  private boolean lacksWrites(DataNode node) {
    return node.skips.mayLackWrites()
        || (node.isReachable() && !new Witnesses(master).isWitness(node));
  }

  /** The replicas that have the master's writes, whether or not they are members. */
  List<DataNode> all() {
    return master.nodes().stream()
        .filter(n -> n != master.current() && !master.stock.presence.isAbsent(n.address))
        .filter(n -> master.current().info().attached().contains(n.address))
        .toList();
  }

  /** Empty while the master does not work, or a supervisor keeps no replica set. */
  Optional<ServerSet> wantedSet() {
    PeerReports peers = new PeerReports(master);
    if (!isMasterWorking()
        || peers.includePeerWithoutReplicaSet()
        || !new GroupFacts(ctx, master).knowsServers()) {
      return Optional.empty();
    }
    ReplicaSets sets = new ReplicaSets(ctx, master);
    ReplicaRemoval removal = new ReplicaRemoval(ctx, master);
    if (whyMembersStay().isPresent()) {
      return Optional.of(removal.withoutLeaving(sets.known()));
    }
    int confirmations = peers.ownConfirmations();
    ServerSet present = sets.confirming();
    Predicate<DataNode> isMember = node -> present.contains(ReplicaSets.name(node));
    List<DataNode> inSync =
        all().stream()
            .filter(isMember.or(this::hasCaughtUp))
            .filter(n -> !removal.isLeaving(ReplicaSets.name(n)) && !isUnreached(n))
            .toList();
    // A replica joins before its rewrite ends, or stays if that fails, only if writes depend on it.
    List<DataNode> complete =
        inSync.stream()
            .filter(isMember.or(n -> !n.file.awaitsRewrite()))
            .filter(n -> !n.file.isFailing())
            .toList();
    long readAt = master.current().info().receivedAt();
    Set<String> overdue = new HashSet<>(master.stock.presence.absentSince(readAt - absenceLimit()));
    present.members().stream().filter(removal::isLeaving).forEach(overdue::add);
    overdue.addAll(names(master.replicas().stream().filter(this::isUnreached).toList()));
    overdue.addAll(names(inSync.stream().filter(n -> n.file.isFailing()).toList()));
    return Optional.of(
        new ReplicaSetChange(
                present,
                ReplicaSets.name(master.current()),
                names(complete.size() < confirmations ? inSync : complete),
                overdue,
                master.stock.presence.sharedSince(readAt - SHARED_MILLIS))
            .wanted(confirmations));
  }

  /** The first set begins with every known address, so some members have never had to join. */
  private boolean isUnreached(DataNode node) {
    return node.isDown()
        && (node.info().receivedAt() == EngineTime.NEVER
            || new ReplicaSets(ctx, master).own().isEmpty());
  }

  private long absenceLimit() {
    return Math.max(SHORTEST_ABSENCE, DOWN_AFTERS_TO_LEAVE * master.settings().downAfterMillis());
  }

  private static Set<String> names(List<DataNode> nodes) {
    return nodes.stream().map(ReplicaSets::name).collect(Collectors.toSet());
  }

  Optional<String> whyMembersStay() {
    if (new PeerReports(master).includePeerWithoutReplicaSet()) {
      return Optional.of("a supervisor is a redis-sentinel, or has another write-safety");
    }
    return master
        .stock
        .refusal()
        .filter(refusal -> ctx.now < refusal.at() + REFUSAL_MILLIS)
        .map(refusal ->
            "the master does not let the supervisors list and close connections: "
                + refusal.error())
        .or(master.proxies::whyNotAllCountMembers);
  }

  boolean isMasterWorking() {
    DataNode node = master.current();
    return node.isReachable()
        && node.countsAsMaster()
        && !node.info().isReplica()
        && !node.info().isLoading()
        && node.hasInfoSince(Timings.WATCHED_INFO_VALID);
  }
}
