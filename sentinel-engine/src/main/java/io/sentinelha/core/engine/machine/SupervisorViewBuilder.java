package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.IgnoredHello;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeFlags;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.FailoverInhibitors;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.ModeState;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.NodeTask.Reconfiguration;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.ZoneLookup;
import io.sentinelha.core.engine.standby.CopyRanking;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Builds {@link SupervisorView} snapshots, reusing the views of unchanged masters. */
record SupervisorViewBuilder(EngineContext ctx, MasterRegistry registry) {

  /** Several hello periods, in which a peer learns of a new master and announces it. */
  private static final long LEARNING_MILLIS = 10_000;

  SupervisorView build() {
    Map<String, PrimaryView> masters = new LinkedHashMap<>();
    for (MonitoredMaster master : registry.masters()) {
      masters.put(master.name, master.view(this::of));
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
        masters,
        ctx.electorate,
        ctx.names.snapshot());
  }

  private PrimaryView of(MonitoredMaster master) {
    // A master that is up is assumed to crash now.
    SelectionContext selection =
        Assessor.selection(ctx, master).on(SelectionContext.Occasion.OUTAGE);
    Map<Endpoint, Eligibility> eligibility = new LinkedHashMap<>();
    Optional<StockView> stock = master.protocol().stockView();
    Optional<String> wait = stock.flatMap(StockView::outage).map(StockView.Wait::text);
    for (NodeSnapshot replica : selection.replicas()) {
      Eligibility own = ReplicaSelection.eligibility(replica, selection);
      eligibility.put(
          ctx.announced(replica.address()),
          wait.isPresent() && own.canBeForced()
              ? new Eligibility(wait, own.isLagging(), own.inFullSync(), own.doubt(), true)
              : own);
    }
    int promotable =
        (int) eligibility.values().stream().filter(e -> e.obstacle().isEmpty()).count();
    return new PrimaryView(
        master.name,
        announcedAddress(master),
        of(master, master.node()),
        master.configEpoch,
        master.settings(),
        master.objectivelyDownSince(),
        master.failover().wireName(),
        master.activeFailover().map(Failover.Active::forced).orElse(false),
        master.guard().isUnsatisfied,
        promotable,
        master.replicas().stream().map(replica -> of(master, replica)).toList(),
        master.peerStates().stream().map(peer -> of(master, peer)).toList(),
        new FailoverInhibitors(ctx, master).restraint(),
        master.observer.lastLoss(),
        master.observer.outage(),
        eligibility,
        zones(master),
        master.ignoredHellos.values().stream().filter(IgnoredHello::isLogged).toList(),
        new ProxyCoordinator(ctx, master).stateOf(),
        leftAlone(master),
        master.rememberedView,
        standby(master),
        master.lineChange().filter(LineChange::holdsGroupBack),
        stock);
  }

  private StandbyView standby(MonitoredMaster master) {
    ModeState role = master.mode;
    RoleRecord saved =
        ctx.durability.savedMaster(master.name).map(p -> p.role().record()).orElse(RoleRecord.NONE);
    return new StandbyView(
        saved,
        new GroupMode(master).modeVersion(saved),
        role.received,
        master.current().feed,
        role.links.values().stream()
            .filter(link -> master.proxies.registered.containsKey(link.proxyId()))
            .toList(),
        role.completeAt,
        master.current().guardPoll.found.isStopped(),
        role.memory,
        role.followedSource,
        new CopyRanking(ctx, master).risk(),
        new CopyRanking(ctx, master).promoted());
  }

  private Map<Endpoint, LeftAlone> leftAlone(MonitoredMaster master) {
    Map<Endpoint, LeftAlone> reasons = new LinkedHashMap<>();
    for (DataNode node : master.replicas()) {
      // A start hook must know that a server is spared before that server runs.
      boolean isSpared = node.isDown() && new GroupCopies(master).mayHaveMoreThanMaster(node);
      node.leftAlone()
          .or(() -> Optional.of(LeftAlone.ONLY_COPY).filter(any -> isSpared))
          .ifPresent(why -> reasons.put(ctx.announced(node.address), why));
    }
    return reasons.isEmpty() ? Map.of() : Collections.unmodifiableMap(reasons);
  }

  private Map<Endpoint, String> zones(MonitoredMaster master) {
    Map<Endpoint, String> zones = new LinkedHashMap<>();
    master
        .nodes()
        .forEach(node -> zones.put(ctx.announced(node.address), ZoneLookup.of(master, node)));
    master
        .peerStates()
        .forEach(p -> zones.put(ctx.announced(p.peer.address), ZoneLookup.of(master, p)));
    zones.values().removeIf(String::isEmpty);
    return zones.isEmpty() ? Map.of() : Collections.unmodifiableMap(zones);
  }

  /** Clients get the promoted replica's address only after it is saved. */
  private Endpoint announcedAddress(MonitoredMaster master) {
    return ctx.announced(master.isAddressSaved() ? master.address() : master.node().address);
  }

  private NodeView of(MonitoredMaster master, DataNode node) {
    Optional<String> stage =
        node.task.reconfiguration == Reconfiguration.NONE
            ? Optional.empty()
            : Optional.of(stageName(node.task.reconfiguration));
    return new NodeView(
        ctx.announced(node.address),
        node == master.node(),
        node.link.view(),
        node.health.downSince,
        node.info(),
        node.role.reported,
        node.role.since,
        node.info().replicatesFrom().map(ctx::announced),
        node.role.hasReplicated,
        new NodeFlags(
            node.task.beingPromoted,
            node.health.scriptKillSent,
            node.health.restartedAt != EngineTime.NEVER,
            stage));
  }

  private static String stageName(Reconfiguration stage) {
    return stage == Reconfiguration.IN_PROGRESS
        ? "reconf_inprog"
        : "reconf_" + stage.name().toLowerCase(Locale.ROOT);
  }

  private PeerView of(MonitoredMaster master, PeerState peerState) {
    return new PeerView(
        peerState.peer.runId,
        ctx.announced(peerState.peer.address),
        peerState.peer.link.view(),
        peerState.peer.references(),
        peerState.downSince,
        peerState.reportedDown(),
        peerState.silentSince(),
        peerState.votedFor(),
        peerState.votedIn(),
        peerState.peer.abstains,
        peerState.peer.hasNoMemberList,
        false,
        otherMaster(master, peerState),
        peerState.configEpoch);
  }

  /** After a failover, a peer names the old master until it has learned the result. */
  private Optional<Endpoint> otherMaster(MonitoredMaster master, PeerState peer) {
    boolean isLearning =
        master.configEpoch.isAfter(peer.configEpoch)
            && master.movedAt != EngineTime.NEVER
            && peer.lastHelloAt < master.movedAt + LEARNING_MILLIS;
    if (peer.lastHelloAt == EngineTime.NEVER || isLearning || master.activeFailover().isPresent()) {
      return Optional.empty();
    }
    Endpoint named = master.topology.canonicalAddress(peer.named);
    return named.equals(master.address()) ? Optional.empty() : Optional.of(ctx.announced(named));
  }
}
