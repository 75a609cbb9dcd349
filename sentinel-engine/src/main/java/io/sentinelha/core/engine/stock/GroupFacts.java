package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.AofState;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.ZoneRules;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupSkips;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Server;
import io.sentinelha.quorum.stock.ServerSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Collects the {@link Facts} for the decision from what this supervisor knows. */
record GroupFacts(EngineContext ctx, MonitoredMaster master) {

  /**
   * @param fenced the servers whose last INFO is final, or is assumed to be
   * @param eligible the preferred one first
   */
  Facts of(List<DataNode> fenced, List<DataNode> eligible) {
    PeerReports peers = new PeerReports(master);
    StockMemory memory = master.stock.memory();
    return new Facts(
        Optional.of(new ReplicaSets(ctx, master).forFailover()).filter(any -> knowsServers()),
        ReplicaSets.name(master.node()),
        peers.isCertain(),
        peers.hasLatestConfiguration()
            ? OptionalLong.of(master.configEpoch.value())
            : OptionalLong.empty(),
        fenced.stream().map(this::server).toList(),
        master.nodes().stream().filter(n -> !fenced.contains(n)).map(ReplicaSets::name).toList(),
        eligible.stream().map(ReplicaSets::name).toList(),
        memory.forks(),
        memory.succession());
  }

  /** The replicas by the usual ranking, members first, and then the master itself. */
  List<DataNode> eligible() {
    // A proof overrides doubts about a replica's data, but not its priority or its zone.
    SelectionContext c =
        Assessor.assess(ctx, master).selection().on(SelectionContext.Occasion.FORCED);
    ServerSet members = new ReplicaSets(ctx, master).confirming();
    Stream<DataNode> replicas =
        c.replicas().stream()
            .filter(
                r -> ReplicaSelection.isEligible(r, c) && !ZoneRules.isOutsideRequiredZone(r, c))
            .sorted(
                Comparator.<NodeSnapshot, Boolean>comparing(
                        r -> !members.contains(r.address().toString()))
                    .thenComparing(ReplicaSelection.order(c)))
            .flatMap(r -> master.replica(r.address()).stream());
    return Stream.concat(replicas, Stream.of(master.node())).toList();
  }

  /**
   * A supervisor on a rebuilt machine would otherwise take a part of the group for all of it. That
   * two servers with data are the whole group needs a supervisor that vouches.
   */
  boolean knowsServers() {
    boolean mayLackThird =
        master.replicas().size() == 1
            && !new PeerReports(master).doesAnyVouch()
            && master.nodes().stream().anyMatch(n -> n.data().hasKeys());
    return master.stock.hasReplicaList() && !master.replicas().isEmpty() && !mayLackThird;
  }

  private Server server(DataNode node) {
    Witnesses witnesses = new Witnesses(master);
    boolean isWitness = witnesses.isWitness(node);
    boolean isEmptied = witnesses.hasLostData(node);
    // After loading an append-only file, a server makes up a replication ID.
    boolean hasPosition = isWitness || (!isEmptied && !node.data().stats().isAppendOnly());
    return new Server(
        ReplicaSets.name(node),
        isWitness ? Server.Progress.CAUGHT_UP : progressWithoutProof(node),
        Histories.position(node).filter(any -> hasPosition),
        node.info().linkedUntil() == EngineTime.NEVER && isWitness,
        isEmptied ? Server.Content.BLANK : content(node),
        isEmptied ? 0 : node.data().keys().orElse(0),
        node.file.state(),
        new GroupSkips(master).mayLackWrites(node),
        new Histories(master).stoppedAt(node));
  }

  private static Server.Progress progressWithoutProof(DataNode node) {
    return node.info().linkedUntil() == EngineTime.NEVER
        ? Server.Progress.RESTARTED
        : Server.Progress.UNKNOWN;
  }

  private static Server.Content content(DataNode node) {
    return switch (node.data().hasKeys() ? AofState.Content.WRITES : node.file.content()) {
      case WRITES -> Server.Content.DATA;
      case BASE_ONLY -> Server.Content.UNCLEAR;
      case NO_FILE -> Server.Content.BLANK;
    };
  }

  DataNode node(String name) {
    return master.nodes().stream()
        .filter(n -> ReplicaSets.name(n).equals(name))
        .findFirst()
        .orElseThrow();
  }
}
