package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.CopyQueries;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.engine.failover.LeaderElection;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.ReleasedNodes;
import io.sentinelha.core.engine.standby.ModeChange;
import io.sentinelha.core.engine.standby.ModeRecords;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * Executes operator commands such as SENTINEL MONITOR, SET and FAILOVER, and applies DNS and
 * membership changes. A command that changes the stored configuration is acknowledged once it is
 * saved.
 */
record OperatorCommands(EngineContext ctx, MasterRegistry registry) {

  private static final String NO_SUCH_MASTER = "ERR No such master with that name";

  void execute(Event.Request event) {
    switch (event) {
      case Event.Monitor e -> monitor(e);
      case Event.Remove e -> remove(e);
      case Event.Set e -> set(e);
      case Event.Reset e -> reset(e);
      case Event.ForceFailover e -> failOver(e.requestId(), e.name(), e);
      case Event.KeepCopy e -> failOver(e.requestId(), e.name(), e);
      case Event.HandOver e -> failOver(e.requestId(), e.name(), e);
      case Event.Switchover e -> failOver(e.requestId(), e.name(), e);
      case Event.PauseFailovers e ->
          find(e.requestId(), e.name()).ifPresent(m -> new FailoverPauses(ctx, m).apply(e));
      case Event.RemoveNode e ->
          find(e.requestId(), e.name()).ifPresent(m -> new RemovalHandler(ctx, m).execute(e));
      case Event.RemovalsTold e ->
          find(e.requestId(), e.name()).ifPresent(m -> new RemovalTracker(ctx, m).merge(e));
      case Event.SummaryReceived e ->
          find(e.requestId(), e.name())
              .ifPresent(
                  m -> m.protocolListeners().forEach(listener -> listener.summaryReceived(e)));
      case Event.CopiesAsked e ->
          find(e.requestId(), e.name())
              .ifPresent(m -> new CopyQueries(ctx, m).answer(e.requestId()));
      case Event.ChangeGroupRole e ->
          findIdle(e.requestId(), e.name()).ifPresent(m -> new ModeChange(ctx, m).begin(e));
      case Event.ConsentGiven e ->
          find(e.requestId(), e.name()).ifPresent(m -> new ModeRecords(ctx, m).consent(e));
      case Event.RoleTold e ->
          find(e.requestId(), e.name()).ifPresent(m -> new ModeRecords(ctx, m).told(e));
      case Event.HoldProxies e ->
          findIdle(e.requestId(), e.name()).ifPresent(m -> new ProxyCoordinator(ctx, m).hold(e));
      case Event.RestoreGroup e ->
          find(e.requestId(), e.name()).ifPresent(m -> new GroupRestoration(ctx, m).apply(e));
      case Event.FlushConfig e -> ctx.answerWhenSaved(e.requestId());
      case Event.ChangeIdentity e -> changeIdentity(e);
      case Event.Retune e -> {
        e.periods().forEach(ctx.tuning::set);
        registry.masters().forEach(MonitoredMaster::scheduleEvaluation);
        ctx.answer(e.requestId(), EngineReply.OK);
      }
      case Event.SimulateFailure e -> {
        ctx.crashAfterElection = e.afterElection();
        ctx.crashAfterPromotion = e.afterPromotion();
        ctx.answer(e.requestId(), EngineReply.OK);
      }
    }
  }

  private void monitor(Event.Monitor command) {
    if (registry.master(command.name()).isPresent()) {
      ctx.refuse(command.requestId(), "ERR Duplicate master name.");
      return;
    }
    Optional<String> error = TextValidator.masterNameError(command.name());
    if (error.isPresent()) {
      String text = "ERR Invalid master name: " + error.get();
      ctx.refuse(command.requestId(), text);
      return;
    }
    PrimarySettings settings =
        PrimarySettings.defaults(command.quorum())
            .withDownAfterMillis(ctx.tuning.of(TunablePeriod.DEFAULT_DOWN_AFTER))
            .withFailoverTimeoutMillis(ctx.tuning.of(TunablePeriod.DEFAULT_FAILOVER_TIMEOUT));
    MonitoredMaster added =
        registry.add(
            new DurableState.Primary(
                command.name(),
                command.address(),
                Epoch.ZERO,
                Epoch.ZERO,
                settings,
                List.of(),
                List.of()),
            FailoverRecorder::new);
    announceMonitored(added);
    ctx.answerWhenSaved(command.requestId());
  }

  void start() {
    ctx.tilt.started(ctx.now);
    resetDownTimers();
    registry.masters().forEach(OperatorCommands::announceMonitored);
  }

  /** Restarts all down-after timers, so that startup time does not count against the nodes. */
  void resetDownTimers() {
    for (MonitoredMaster master : registry.masters()) {
      master.nodes().forEach(node -> node.link.resetDownTimer(ctx.now));
      master.peerStates().forEach(peerState -> peerState.peer.link.resetDownTimer(ctx.now));
    }
  }

  private void remove(Event.Remove command) {
    Optional<MonitoredMaster> master = find(command.requestId(), command.name());
    master.ifPresent(p -> {
      remove(p);
      ctx.answerWhenSaved(command.requestId());
    });
  }

  private void remove(MonitoredMaster master) {
    master.events.publish(EventName.UNMONITOR);
    new FailoverAbort(ctx, master).cancel();
    new FailoverPauses(ctx, master).answer();
    new RemovalHandler(ctx, master).refuse(NO_SUCH_MASTER);
    new FailoverCommands(ctx, master).refuseAll(NO_SUCH_MASTER);
    registry.remove(master);
  }

  private void set(Event.Set command) {
    Optional<MonitoredMaster> found = find(command.requestId(), command.name());
    if (found.isEmpty()) {
      return;
    }
    MonitoredMaster master = found.get();
    try {
      for (int i = 0; i < command.options().size(); ) {
        PrimarySettings before = master.settings();
        SettingOptions.Applied applied = SettingOptions.apply(before, command.options(), i);
        if (master.mode.followsSource()
            && (applied.settings().isLossless() || applied.settings().standbyLink().isEmpty())) {
          ctx.refuse(
              command.requestId(),
              "ERR This group is a standby, which needs standby-link and cannot be lossless. Promote it first: see 'sentinel standby --help'");
          return;
        }
        master.configure(applied.settings());
        master.scheduleSave();
        // Credentials and command names are fixed when a connection opens.
        if (applied.changesAuth()
            || !before.renamedCommands().equals(master.settings().renamedCommands())) {
          master.nodes().forEach(node -> node.link.closeAll());
        }
        if (master.isDown() && master.settings().quorum() < before.quorum()) {
          master.resumedAt = ctx.now;
        }
        master.events.publish(EventName.SET, " " + applied.shown());
        master.observer.noteDuringOutage(Account.What.SETTING_CHANGED, "", applied.shown());
        i += applied.consumed();
      }
      ctx.answerWhenSaved(command.requestId());
    } catch (SettingOptions.BadOption e) {
      ctx.refuse(command.requestId(), e.text());
    }
    master.scheduleEvaluation();
  }

  void refresh(Event.Refresh request) {
    registry
        .master(request.name())
        .ifPresent(master -> {
          master.nodes().stream()
              .filter(node -> !node.hasInfoSince(request.oldestMillis()))
              .forEach(DataNode::scheduleInfo);
          master.scheduleEvaluation();
        });
  }

  private void reset(Event.Reset command) {
    long count = 0;
    for (String name : command.names()) {
      Optional<MonitoredMaster> master = registry.master(name);
      if (master.isPresent()) {
        forget(master.get());
        master.get().scheduleEvaluation();
        master.get().events.publish(EventName.RESET_MASTER);
        count++;
      }
    }
    if (count == 0) {
      ctx.answer(command.requestId(), new EngineReply.Count(0));
    } else {
      ctx.answerWhenSaved(command.requestId(), new EngineReply.Count(count));
    }
  }

  private void forget(MonitoredMaster master) {
    ReleasedNodes released = new ReleasedNodes(ctx, master);
    if (released.releaseAll()) {
      List.copyOf(master.peerStates()).forEach(state -> registry.removePeer(master, state));
      master.reset(released.kept());
    }
  }

  private void failOver(long requestId, String name, Event command) {
    find(requestId, name).ifPresent(m -> new FailoverCommands(ctx, m).execute(requestId, command));
  }

  /** Finds a master that can be failed over now, or replies with an error. */
  private Optional<MonitoredMaster> findIdle(long requestId, String name) {
    Optional<MonitoredMaster> found = find(requestId, name);
    Optional<String> error = found.flatMap(m -> new FailoverCommands(ctx, m).busyError());
    error.ifPresent(text -> ctx.refuse(requestId, text));
    return found.filter(any -> error.isEmpty());
  }

  private void changeIdentity(Event.ChangeIdentity command) {
    DurableState.Identity me = ctx.identity;
    Credentials auth = command.peerUser().map(me.peerAuth()::withUser).orElse(me.peerAuth());
    auth = command.peerPassword().map(auth::withPassword).orElse(auth);
    boolean newAuth = !auth.equals(me.peerAuth());
    ctx.identity =
        new DurableState.Identity(
            command.announceIp().orElse(me.announceIp()),
            command.announcePort().orElse(me.announcePort()),
            auth,
            command.resolvesNames().orElse(me.resolvesNames()),
            command.announcesNames().orElse(me.announcesNames()),
            me.zone());
    registry.masters().forEach(MonitoredMaster::viewChanged);
    if (newAuth) {
      for (PeerSupervisor peer : registry.peers()) {
        peer.link.closeAll();
        ctx.timers.set(peer, ctx.now);
      }
    }
    ctx.answerWhenSaved(command.requestId());
  }

  /** Stores a lookup result, and polls the masters whose INFO or hellos contained the name. */
  void lookedUp(Event.LookedUp result) {
    Optional<String> address = result.address();
    ctx.names.lookedUp(result.name(), address);
    Endpoint former = ctx.names.resolve(new Endpoint(result.name(), 0));
    if (address.isPresent() && ctx.names.store(result.name(), address.get())) {
      if (!HostName.isName(former.host()) && !ctx.identity.announcesNames()) {
        announceAddressChange(result.name(), former.host(), address.get());
      }
      ctx.addressesChanged();
      ctx.durability.changeLowPriority();
      registry.masters().forEach(MonitoredMaster::viewChanged);
    }
    if (address.isPresent() && ctx.names.storeAll(result.name(), result.all())) {
      ctx.addressesChanged();
      registry.masters().forEach(MonitoredMaster::viewChanged);
    }
    for (String name : ctx.names.completePending(result.name())) {
      registry.master(name).filter(p -> address.isPresent()).ifPresent(OperatorCommands::pollAgain);
    }
    if (address.isPresent()) {
      registry.masters().stream()
          .filter(
              master -> master.lineChange().filter(line -> line.awaits(result.name())).isPresent())
          .toList()
          .forEach(this::lineResolved);
    }
  }

  /** As at a start, a line that names no saved node replaces the group, but keeps its settings. */
  private void lineResolved(MonitoredMaster master) {
    Endpoint line = master.lineChange().orElseThrow().named();
    // Unlike a discovered name, the line may also mean a node whose former name was deleted.
    Endpoint place = ctx.names.placeOf(master.topology.canonicalAddress(line));
    Optional<Endpoint> node =
        master.nodes().stream()
            .map(saved -> saved.address)
            .filter(at -> ctx.names.placeOf(at).equals(place))
            .findFirst();
    if (node.isPresent()) {
      master.changeLine(Optional.of(new LineChange(LineChange.Stage.OPEN, node.get())));
      return;
    }
    remove(master);
    DurableState.Primary other =
        new DurableState.Primary(
            master.name,
            line,
            Epoch.ZERO,
            master.votes.epoch(),
            master.settings(),
            List.of(),
            List.of());
    announceMonitored(registry.add(other, FailoverRecorder::new));
  }

  /** Publishes +switch-master for masters whose host name resolves to a new address. */
  private void announceAddressChange(String name, String from, String to) {
    for (MonitoredMaster master : registry.masters()) {
      Endpoint address = master.address();
      if (address.equals(new Endpoint(name, address.port()))) {
        Endpoint before = new Endpoint(from, address.port());
        Endpoint now = new Endpoint(to, address.port());
        master.events.switched(before, now);
        master.events.reconfiguration(false, before, now).ifPresent(ctx::emit);
      }
    }
  }

  private static void pollAgain(MonitoredMaster master) {
    master.node().scheduleInfo();
    master.scheduleEvaluation();
  }

  /** Applies a new member list. Earlier members may have held elections up to its floor epoch. */
  void voters(Electorate electorate) {
    Optional<Electorate> before = ctx.electorate;
    boolean others = Electorate.versionOf(before) != electorate.version();
    ctx.electorate = Optional.of(electorate);
    if (electorate.floor().isAfter(ctx.currentEpoch)) {
      ctx.adopt(electorate.floor());
    }
    if (others) {
      if (electorate.version() > 0) {
        forgetFormer(before, electorate);
      }
      registry.masters().forEach(master -> new LeaderElection(ctx, master).votersChanged());
    }
  }

  /** Forgets peers that are no longer members, except redis-sentinels that were never counted. */
  private void forgetFormer(Optional<Electorate> before, Electorate now) {
    List<PeerSupervisor> former =
        registry.peers().stream()
            .filter(peer -> !now.counts(peer.runId))
            .filter(p -> !p.hasNoMemberList || before.filter(b -> b.counts(p.runId)).isPresent())
            .toList();
    former.forEach(registry::removePeerEverywhere);
  }

  private Optional<MonitoredMaster> find(long requestId, String name) {
    Optional<MonitoredMaster> master = registry.master(name);
    if (master.isEmpty()) {
      ctx.refuse(requestId, NO_SUCH_MASTER);
    }
    return master;
  }

  private static void announceMonitored(MonitoredMaster master) {
    master.events.publish(EventName.MONITOR, " quorum " + master.settings().quorum());
  }
}
