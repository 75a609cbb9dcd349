package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.FailoverInhibitors;
import io.sentinelha.core.engine.failover.NodeReport;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.SelectionContext;
import io.sentinelha.core.engine.failover.Situation;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.NodeTask.Reconfiguration;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.Zones;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Builds {@link SupervisorView} snapshots, reusing the views of unchanged masters. */
final class ViewBuilder {

  private final Context ctx;
  private final Directory directory;

  ViewBuilder(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  SupervisorView build() {
    Map<String, PrimaryView> primaries = new LinkedHashMap<>();
    for (WatchedPrimary primary : directory.primaries()) {
      primaries.put(primary.name, primary.view(this::of));
    }
    int failures = (ctx.crashAfterElection ? 1 : 0) + (ctx.crashAfterPromotion ? 2 : 0);
    return new SupervisorView(
        ctx.myId,
        ctx.currentEpoch,
        ctx.identity,
        ctx.tilt.since(),
        ctx.tilt.count(),
        ctx.durability.isFailing(),
        ctx.tuning.snapshot(),
        failures,
        primaries,
        ctx.electorate);
  }

  private PrimaryView of(WatchedPrimary primary) {
    SelectionContext selection = Situation.atFailover(ctx, primary);
    Map<Endpoint, Eligibility> eligibility = new LinkedHashMap<>();
    for (NodeReport replica : selection.replicas()) {
      eligibility.put(
          ctx.spoken(replica.address()), ReplicaSelection.eligibility(replica, selection));
    }
    int promotable =
        (int) eligibility.values().stream().filter(e -> e.exclusion().isEmpty()).count();
    return new PrimaryView(
        primary.name,
        spokenAddress(primary),
        of(primary, primary.node()),
        primary.configEpoch,
        primary.settings,
        primary.objectivelyDownSince,
        primary.failover().wireName(),
        primary.activeFailover().map(Failover.Active::forced).orElse(false),
        primary.guardUnsatisfied,
        promotable,
        primary.replicas().stream().map(replica -> of(primary, replica)).toList(),
        primary.peerStates().stream().map(this::of).toList(),
        FailoverInhibitors.of(ctx, primary),
        primary.observer.lastLoss(),
        primary.observer.outage(),
        eligibility,
        zones(primary),
        primary.ignoredHellos.values().stream().filter(IgnoredHello::isLogged).toList());
  }

  private Map<Endpoint, String> zones(WatchedPrimary primary) {
    Map<Endpoint, String> zones = new LinkedHashMap<>();
    primary.nodes().forEach(node -> zones.put(ctx.spoken(node.address), Zones.of(node)));
    primary.peerStates().forEach(p -> zones.put(ctx.spoken(p.peer.address), Zones.of(p)));
    zones.values().removeIf(String::isEmpty);
    return zones.isEmpty() ? Map.of() : Collections.unmodifiableMap(zones);
  }

  /** Clients get the promoted replica's address only after it is saved. */
  private Endpoint spokenAddress(WatchedPrimary primary) {
    boolean unsafe =
        primary.failover() instanceof Failover.Reconfiguring r && !ctx.durability.isSafe(r.moved());
    return ctx.spoken(unsafe ? primary.node().address : primary.address());
  }

  private NodeView of(WatchedPrimary primary, DataNode node) {
    Optional<String> stage =
        node.task().reconfiguration() == Reconfiguration.NONE
            ? Optional.empty()
            : Optional.of(stageName(node.task().reconfiguration()));
    return new NodeView(
        ctx.spoken(node.address),
        node == primary.node(),
        node.info().runId(),
        node.link.view(),
        node.health().downSince(),
        node.task().beingPromoted(),
        node.health().scriptKillSent(),
        node.health().restartedAt() != Times.NEVER,
        stage,
        node.info().receivedAt(),
        node.infoText(),
        node.role().reported(),
        node.role().since(),
        node.info().linkDownMillis(),
        node.info().replicationUp(),
        node.info().follows().map(ctx::spoken),
        node.info().priority(),
        node.info().offset(),
        node.info().announced(),
        node.info().goodReplicas(),
        node.info().history(),
        node.info().isIncomplete(),
        node.info().isLoading(),
        node.info().isInCluster(),
        node.info().keys(),
        node.role().hasFollowed());
  }

  private static String stageName(Reconfiguration stage) {
    return stage == Reconfiguration.IN_PROGRESS
        ? "reconf_inprog"
        : "reconf_" + stage.name().toLowerCase(Locale.ROOT);
  }

  private PeerView of(PeerState peerState) {
    return new PeerView(
        peerState.peer.runId,
        ctx.spoken(peerState.peer.address),
        peerState.peer.link.view(),
        peerState.peer.references(),
        peerState.downSince,
        peerState.saidDown(),
        peerState.silentSince(),
        peerState.votedFor(),
        peerState.votedIn(),
        peerState.peer.abstains,
        peerState.peer.isPlain);
  }
}
