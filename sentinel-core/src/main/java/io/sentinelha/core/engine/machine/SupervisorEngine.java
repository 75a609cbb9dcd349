package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.StateCodec;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.engine.failover.PlannedFailover;
import io.sentinelha.core.engine.failover.PromiseRound;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.SelectionContextFactory;
import io.sentinelha.core.engine.failover.VoteHandler;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.PollIntervals;
import io.sentinelha.core.engine.watch.GuardEnforcer;
import io.sentinelha.core.engine.watch.HelloHandler;
import io.sentinelha.core.engine.watch.InfoReplyHandler;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The state machine of one supervisor. A single thread feeds it timestamped events and carries out
 * the returned effects in order.
 *
 * <pre>
 * event ──→ state ──→ what is due now ──→ what must be saved ──→ effects
 * </pre>
 */
public final class SupervisorEngine {

  /** The longest time between steps; a much longer gap triggers tilt mode. */
  private static final long HEARTBEAT_MILLIS = 100;

  /** How long the first hello waits for the subscription, on which the peers' hellos arrive. */
  private static final long SUBSCRIBING_MILLIS = 500;

  private final EngineContext ctx;
  private final MasterRegistry directory;
  private final HelloHandler hellos;
  private final VoteHandler voting;
  private final OperatorCommands operations;
  private final SaveResultHandler saves;
  private final RuleRunner rules;
  private final SupervisorViewBuilder views;

  /**
   * Creates an engine from the saved state.
   *
   * @param listenPort the port announced to peers unless another one is configured
   * @param random the engine's only source of randomness, for backoff jitter and term nonces
   * @param now the caller's monotonic clock, in milliseconds; not negative
   */
  public SupervisorEngine(DurableState loaded, int listenPort, RandomGenerator random, long now) {
    this.ctx = new EngineContext(loaded, listenPort, random);
    this.ctx.now = now;
    this.directory = new MasterRegistry(ctx, FailoverRecorder::new);
    this.hellos = new HelloHandler(ctx, directory);
    this.voting = new VoteHandler(ctx, directory);
    this.operations = new OperatorCommands(ctx, directory);
    this.saves = new SaveResultHandler(ctx, directory);
    this.rules = new RuleRunner(ctx, directory);
    this.views = new SupervisorViewBuilder(ctx, directory);
    loaded.primaries().forEach(directory::add);
    ctx.durability.forgetChanges(); // Loading is not a change.
  }

  /**
   * Processes one event.
   *
   * @param now never less than in the previous call
   * @return the effects to carry out, in order
   */
  public List<Effect> step(long now, Event event) {
    ctx.now = Math.max(ctx.now, now);
    switch (ctx.tilt.observe(ctx.now, ctx.tuning, ctx::announce)) {
      case ENDED -> directory.masters().forEach(MonitoredMaster::scheduleEvaluation);
      case SLOW_START -> operations.resetDownTimers();
      case NOTHING -> {}
    }
    ctx.throttle.update(ctx.now, directory.masters().size(), directory::countDown);
    dispatch(event);
    ctx.timers.run(ctx.now, rules::evaluate);
    ctx.durability.flush(ctx.now, this::durable, ctx.pending());
    return ctx.drain();
  }

  /** Writes a checkpoint of all state that later steps depend on. Call it between steps. */
  public void save(StateCodec archive) {
    archive.value(String.class, ctx.myId);
    archive.integer(ctx.listenPort);
    ctx.checkpoint(archive);
    directory.checkpoint(archive);
  }

  /**
   * Restores a checkpoint: the same events, times and random numbers then give the same effects.
   */
  public static SupervisorEngine load(StateCodec archive, RandomGenerator random) {
    String myId = archive.value(String.class, "");
    int listenPort = archive.integer(0);
    DurableState nothing =
        new DurableState(myId, Epoch.ZERO, DurableState.Identity.DEFAULT, List.of());
    SupervisorEngine engine = new SupervisorEngine(nothing, listenPort, random, 0);
    engine.ctx.checkpoint(archive);
    engine.directory.checkpoint(archive);
    return engine;
  }

  /** When to send a {@link Event.Tick} unless another event comes first. */
  public long nextWake() {
    long soonest = Math.min(ctx.timers.next(), ctx.durability.next());
    return Math.max(ctx.now, Math.min(soonest, ctx.now + HEARTBEAT_MILLIS));
  }

  /** The current epoch; this supervisor has not voted in a later one. */
  public Epoch epoch() {
    return ctx.currentEpoch;
  }

  /** The same as {@link SupervisorView#canVote}, without building a snapshot. */
  public boolean canVote() {
    return !ctx.tilt.isActive() && !ctx.durability.isFailing();
  }

  /** A snapshot of the state. Cheap if little has changed since the last call. */
  public SupervisorView view() {
    return views.build();
  }

  /** Runs replica selection now, without acting on it; empty if the master is unknown. */
  public List<Account.Verdict> rankReplicas(String masterName) {
    return directory
        .master(masterName)
        .map(p -> SelectionContextFactory.of(ctx, p))
        .map(c -> ReplicaSelection.verdicts(c.replicas(), c))
        .orElse(List.of());
  }

  private DurableState durable() {
    return new DurableState(
        ctx.myId,
        ctx.currentEpoch,
        ctx.identity,
        directory.masters().stream().map(MonitoredMaster::durable).toList(),
        ctx.names.remembered(directory.addresses()));
  }

  private void dispatch(Event event) {
    if (event instanceof Event.Tick) {
      return;
    }
    if (event instanceof Event.Heard e) {
      ctx.loopLag.caughtUpTo(e.until());
      return;
    }
    boolean handled = dispatchLink(event) || dispatchPeer(event) || dispatchCommand(event);
    if (!handled) {
      throw new AssertionError("no handler for " + event);
    }
  }

  private boolean dispatchLink(Event event) {
    if (event instanceof Event.ChannelOpened e) {
      onOpened(e);
    } else if (event instanceof Event.ChannelClosed e) {
      onClosed(e);
    } else if (event instanceof Event.PingAnswered e) {
      onPing(e);
    } else if (event instanceof Event.InfoAnswered e) {
      onInfo(e);
    } else if (event instanceof Event.HelloAnswered e) {
      onHelloAnswered(e);
    } else if (event instanceof Event.RoleChangeAnswered e) {
      replyingNode(e.link(), e.attempt())
          .ifPresent(
              node ->
                  e.error()
                      .ifPresent(error -> ReplicaPromotion.refused(ctx, node.master, node, error)));
    } else if (event instanceof Event.KillScriptAnswered e) {
      replyingNode(e.link(), e.attempt());
    } else if (event instanceof Event.GuardRead e) {
      onGuardRead(e);
    } else if (event instanceof Event.GuardAnswered e) {
      replyingNode(e.link(), e.attempt());
    } else if (event instanceof Event.WritesPaused e) {
      replyingNode(e.link(), e.attempt())
          .ifPresent(
              node -> {
                node.writesPaused(e.error(), ctx.now);
                PlannedFailover.answered(ctx, node, e.error());
              });
    } else if (event instanceof Event.MemberRemoved e) {
      replyingNode(e.link(), e.attempt())
          .ifPresent(node -> RemovalHandler.answered(ctx, node, e.error()));
    } else if (event instanceof Event.ProtocolAnswered e) {
      replyingNode(e.link(), e.attempt()).ifPresent(node -> PromiseRound.answered(ctx, node, e));
    } else {
      return false;
    }
    return true;
  }

  private boolean dispatchPeer(Event event) {
    if (event instanceof Event.IsDownAnswered e) {
      replyingPeer(e.link(), e.attempt()).ifPresent(peer -> voting.answered(peer, e));
    } else if (event instanceof Event.IsDownFailed e) {
      replyingPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.masterId()))
          .ifPresent(PeerState::queryFailed);
    } else if (event instanceof Event.FailoversPaused e) {
      replyingPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.masterId()))
          .ifPresent(peerState -> FailoverPauses.answered(peerState, e));
    } else if (event instanceof Event.RemovalsAnswered e) {
      replyingPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.masterId()))
          .ifPresent(peerState -> RemovalTracker.answered(peerState, e));
    } else if (event instanceof Event.HelloHeard e) {
      onHelloHeard(e);
    } else if (event instanceof Event.HelloTold e) {
      hellos.receive(e.payload(), true);
    } else if (event instanceof Event.PrimaryLeaves e) {
      node(e.link(), ChannelKind.PUBSUB, e.attempt())
          .ifPresent(
              node -> {
                node.link.receivedOnPubsub(ctx.now);
                operations.handOver(node, e.farewell());
              });
    } else if (event instanceof Event.IsDownAsked e) {
      voting.asked(e);
    } else if (event instanceof Event.ProxyReported e) {
      directory.master(e.name()).ifPresent(master -> ProxyCoordinator.reported(ctx, master, e));
    } else if (event instanceof Event.ProxyLeft e) {
      directory.master(e.name()).ifPresent(master -> ProxyCoordinator.left(ctx, master, e.id()));
    } else if (event instanceof Event.Saved e) {
      saves.done(e);
    } else if (event instanceof Event.SaveFailed e) {
      saves.failed(e);
    } else {
      return false;
    }
    return true;
  }

  private boolean dispatchCommand(Event event) {
    if (event instanceof Event.Started) {
      operations.start();
    } else if (event instanceof Event.Monitor e) {
      operations.monitor(e);
    } else if (event instanceof Event.Remove e) {
      operations.remove(e);
    } else if (event instanceof Event.Set e) {
      operations.set(e);
    } else if (event instanceof Event.Reset e) {
      operations.reset(e);
    } else if (event instanceof Event.ForceFailover e) {
      operations.forceFailover(e.requestId(), e.name(), false);
    } else if (event instanceof Event.HandOver e) {
      operations.forceFailover(e.requestId(), e.name(), true);
    } else if (event instanceof Event.Switchover e) {
      operations.switchover(e);
    } else if (event instanceof Event.PauseFailovers e) {
      operations.pauseFailovers(e);
    } else if (event instanceof Event.RemoveNode e) {
      operations.removeNode(e);
    } else if (event instanceof Event.RemovalsTold e) {
      operations.removalsTold(e);
    } else if (event instanceof Event.FlushConfig e) {
      operations.flushConfig(e);
    } else if (event instanceof Event.ChangeIdentity e) {
      operations.changeIdentity(e);
    } else if (event instanceof Event.Retune e) {
      operations.retune(e);
    } else if (event instanceof Event.SimulateFailure e) {
      operations.simulateFailure(e);
    } else if (event instanceof Event.LookedUp e) {
      operations.lookedUp(e);
    } else if (event instanceof Event.Refresh e) {
      operations.refresh(e);
    } else if (event instanceof Event.Voters e) {
      operations.voters(e.electorate());
    } else {
      return false;
    }
    return true;
  }

  // Link events. Those of an earlier connection or a removed node are dropped.

  private void onOpened(Event.ChannelOpened e) {
    Optional<DataNode> found = node(e.link(), e.kind(), e.attempt());
    if (found.isPresent()) {
      DataNode node = found.get();
      node.link.opened(ctx, e.kind(), e.localHost());
      if (e.kind() == ChannelKind.COMMAND) {
        node.connectionRenewed();
        node.hello.scheduleAt(ctx.now + SUBSCRIBING_MILLIS);
      } else {
        node.hello.sendNow(); // The peers reply to a new sender's hello at once.
      }
      node.master.scheduleEvaluation();
      return;
    }
    peer(e.link(), e.kind(), e.attempt())
        .ifPresent(
            peer -> {
              peer.link.opened(ctx, e.kind(), e.localHost());
              peer.connectionRenewed();
              touch(peer);
            });
  }

  private void onClosed(Event.ChannelClosed e) {
    Optional<DataNode> found = node(e.link(), e.kind(), e.attempt());
    if (found.isPresent()) {
      DataNode node = found.get();
      node.link.closed(ctx, e.kind(), e.cause());
      node.master.scheduleEvaluation();
      return;
    }
    peer(e.link(), e.kind(), e.attempt())
        .ifPresent(
            peer -> {
              peer.link.closed(ctx, e.kind(), e.cause());
              touch(peer);
            });
  }

  private void touch(PeerSupervisor peer) {
    ctx.timers.set(peer, ctx.now);
    peer.peerStates().forEach(peerState -> peerState.master().scheduleEvaluation());
  }

  private void onPing(Event.PingAnswered e) {
    Optional<DataNode> node = replyingNode(e.link(), e.attempt());
    if (node.isPresent()) {
      node.get().link.pingAnswered(ctx.now, e.reply());
      if (e.reply() == Event.PingReply.PONG) {
        node.get().restartedAt(EngineTime.NEVER);
      }
      if (e.reply() == Event.PingReply.BUSY) {
        killScript(node.get());
      }
      onValidReply(node.get().master, node.get().isDown(), node.get().link);
      return;
    }
    replyingPeer(e.link(), e.attempt())
        .ifPresent(
            peer -> {
              peer.link.pingAnswered(ctx.now, e.reply());
              peer.peerStates().forEach(o -> onValidReply(o.master(), o.isDown(), peer.link));
              if (peer.link.isBacklogged()) {
                touch(peer);
              }
            });
  }

  /**
   * Most ping replies change nothing, and evaluating the rules for each would be most of the work.
   * Timers that are already set still fire.
   */
  private static void onValidReply(MonitoredMaster master, boolean wasDown, MonitorLink link) {
    boolean matters =
        wasDown
            || master.isDown()
            || !master.isIdle()
            || link.isBacklogged(); // A request may be waiting to be sent.
    if (matters) {
      master.scheduleEvaluation();
    } else {
      master.viewChanged();
    }
  }

  /** Sends SCRIPT KILL once to a node that is down because a script blocks it. */
  private void killScript(DataNode node) {
    if (node.isDown() && !node.health().scriptKillSent() && node.link.canSend(1)) {
      node.scriptKillSent();
      node.link.send(ctx, new LinkRequest.KillScript(), node.master.settings.renamedCommands());
    }
  }

  private void onInfo(Event.InfoAnswered e) {
    Optional<DataNode> reporting = replyingNode(e.link(), e.attempt());
    if (reporting.isPresent()) {
      DataNode node = reporting.get();
      node.infoAnswered();
      e.info().ifPresent(info -> InfoReplyHandler.process(ctx, node.master, node, info));
      PlannedFailover.infoReceived(node);
      node.master.scheduleEvaluation();
      return;
    }
    replyingPeer(e.link(), e.attempt())
        .ifPresent(
            peer -> {
              peer.isSentinelHa = e.info().map(NodeInfo::isOurKind).orElse(false);
              peer.hasNoMemberList = e.info().filter(info -> !info.isInCluster()).isPresent();
              peer.abstains = e.info().map(NodeInfo::abstains).orElse(false);
              peer.zone = e.info().map(NodeInfo::zone).orElse(peer.zone);
              peer.peerStates().forEach(peerState -> peerState.master().viewChanged());
            });
  }

  private void onHelloAnswered(Event.HelloAnswered e) {
    Optional<DataNode> node = replyingNode(e.link(), e.attempt());
    if (node.isPresent()) {
      boolean wasDown = node.get().isDown();
      node.get().link.pingSubstituteAnswered(ctx, e.accepted());
      long next =
          node.get()
              .helloAnswered(
                  ctx, e.accepted(), PollIntervals.hello(ctx, directory.nodes().count()));
      helloAnswered(node.get().master, wasDown, next, node.get().link);
      return;
    }
    replyingPeer(e.link(), e.attempt())
        .flatMap(peer -> peer.stateOf(e.masterId()))
        .ifPresent(
            peerState -> {
              long period = PollIntervals.helloToPeer(ctx, peerState.peer.references());
              long next = peerState.hello.answered(ctx, period);
              helloAnswered(peerState.master(), false, next, peerState.peer.link);
            });
  }

  private static void helloAnswered(
      MonitoredMaster master, boolean wasDown, long next, MonitorLink link) {
    onValidReply(master, wasDown, link);
    master.wakeBy(next);
  }

  private void onHelloHeard(Event.HelloHeard e) {
    node(e.link(), ChannelKind.PUBSUB, e.attempt())
        .ifPresent(
            node -> {
              node.link.receivedOnPubsub(ctx.now);
              hellos.receive(e.payload(), false);
            });
  }

  private void onGuardRead(Event.GuardRead e) {
    replyingNode(e.link(), e.attempt())
        .ifPresent(
            node -> {
              node.guardAnswered();
              e.guard().ifPresent(guard -> GuardEnforcer.read(ctx, node.master, node, guard));
              node.master.scheduleEvaluation();
            });
  }

  private Optional<DataNode> node(LinkId link, ChannelKind kind, long attempt) {
    return directory.nodes().find(link).filter(n -> n.link.isCurrent(kind, attempt));
  }

  /** Counts a reply and returns its node; empty if it came on an earlier connection. */
  private Optional<DataNode> replyingNode(LinkId link, long attempt) {
    Optional<DataNode> node = node(link, ChannelKind.COMMAND, attempt);
    node.ifPresent(n -> n.link.answered());
    return node;
  }

  private Optional<PeerSupervisor> peer(LinkId link, ChannelKind kind, long attempt) {
    return directory.peerOf(link).filter(p -> p.link.isCurrent(kind, attempt));
  }

  private Optional<PeerSupervisor> replyingPeer(LinkId link, long attempt) {
    Optional<PeerSupervisor> peer = peer(link, ChannelKind.COMMAND, attempt);
    peer.ifPresent(p -> p.link.answered());
    return peer;
  }
}
