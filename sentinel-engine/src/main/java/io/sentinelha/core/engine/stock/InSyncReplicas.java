package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.ReplicaSetChange;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges by the master's INFO which replica set the group should have. A replica that only the
 * supervisors cannot reach stays a member, because it still confirms a client's own WAIT.
 */
record InSyncReplicas(EngineContext ctx, MonitoredMaster master) {

  /** A member leaves after this many times down-after, which spares a quick restart. */
  private static final int DOWN_AFTERS_TO_LEAVE = 2;

  private static final long SHORTEST_ABSENCE = 3 * Timings.WATCH_POLL;

  /** After this time, a leader tries again whether it may close the proxies' connections. */
  private static final long REFUSAL_MILLIS = 60_000;

  void masterReported(NodeInfo info) {
    Set<Endpoint> acknowledging = new LinkedHashSet<>();
    info.replicas().stream()
        .filter(at -> !info.synchronizing().contains(at) && !info.silent().contains(at))
        .forEach(at -> acknowledging.add(master.topology.canonicalAddress(at)));
    Map<Endpoint, Long> absent = master.stock.absentSince;
    absent.keySet().removeIf(at -> !master.topology.has(at));
    for (DataNode node : master.nodes()) {
      if (node == master.current()
          || (acknowledging.contains(node.address) && !lacksWrites(node))) {
        absent.remove(node.address);
      } else {
        absent.putIfAbsent(node.address, ctx.now);
      }
    }
  }

  private boolean lacksWrites(DataNode node) {
    return node.skips.mayLackWrites()
        || (node.isReachable() && !new Witnesses(master).isWitness(node));
  }

  /** The replicas that have the master's writes, whether or not they are members. */
  List<DataNode> all() {
    return master.nodes().stream()
        .filter(n -> n != master.current() && !master.stock.absentSince.containsKey(n.address))
        .filter(n -> master.current().info().attached().contains(n.address))
        .toList();
  }

  /** Empty while the master does not work, or a supervisor keeps no replica set. */
  Optional<ServerSet> wantedSet() {
    PeerReports peers = new PeerReports(master);
    if (!isMasterWorking()
        || peers.includeEarlierRelease()
        || !new GroupFacts(ctx, master).knowsServers()) {
      return Optional.empty();
    }
    ReplicaSets sets = new ReplicaSets(ctx, master);
    if (whyMembersStay().isPresent()) {
      return Optional.of(sets.known());
    }
    int confirmations = peers.ownConfirmations();
    ServerSet present = sets.confirming();
    // A replica joins before its rewrite ends, or stays if that fails, only if writes depend on it.
    List<DataNode> complete =
        all().stream()
            .filter(n -> present.contains(ReplicaSets.name(n)) || !n.file.awaitsRewrite())
            .filter(n -> !n.file.isFailing())
            .toList();
    List<DataNode> inSync = complete.size() < confirmations ? all() : complete;
    return Optional.of(
        new ReplicaSetChange(
                present,
                ReplicaSets.name(master.current()),
                inSync.stream().map(ReplicaSets::name).collect(Collectors.toSet()),
                overdue())
            .wanted(confirmations));
  }

  private Set<String> overdue() {
    long limit =
        Math.max(SHORTEST_ABSENCE, DOWN_AFTERS_TO_LEAVE * master.settings().downAfterMillis());
    long readAt = master.current().info().receivedAt();
    return Stream.concat(
            master.stock.absentSince.entrySet().stream()
                .filter(absent -> readAt - absent.getValue() >= limit)
                .map(absent -> absent.getKey().toString()),
            all().stream().filter(n -> n.file.isFailing()).map(ReplicaSets::name))
        .collect(Collectors.toSet());
  }

  Optional<String> whyMembersStay() {
    if (new PeerReports(master).includeEarlierRelease()) {
      return Optional.of(
          "a supervisor is of a release without replica sets, or has another write-safety");
    }
    return master
        .stock
        .refusal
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
