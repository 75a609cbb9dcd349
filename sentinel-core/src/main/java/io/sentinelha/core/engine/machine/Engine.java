package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.Pauses;
import io.sentinelha.core.engine.failover.PlannedFailover;
import io.sentinelha.core.engine.failover.PromiseRound;
import io.sentinelha.core.engine.failover.Promotion;
import io.sentinelha.core.engine.failover.RemovalOrders;
import io.sentinelha.core.engine.failover.Removals;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.Situation;
import io.sentinelha.core.engine.failover.Voting;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.Pace;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.watch.GuardKeeper;
import io.sentinelha.core.engine.watch.HelloHandler;
import io.sentinelha.core.engine.watch.Reports;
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
public final class Engine {

  /** The longest time between steps; a much longer gap triggers tilt mode. */
  private static final long HEARTBEAT_MILLIS = 100;

  /** How long the first hello waits for the subscription, on which the peers' hellos arrive. */
  private static final long SUBSCRIBING_MILLIS = 500;

  private final Context ctx;
  private final Directory directory;
  private final HelloHandler hellos;
  private final Voting voting;
  private final Operations operations;
  private final Saves saves;
  private final Rounds rounds;
  private final ViewBuilder views;

  /**
   * Creates an engine from the saved state.
   *
   * @param listenPort the port announced to peers unless another one is configured
   * @param random the engine's only source of randomness, for backoff jitter and term nonces
   * @param now the caller's monotonic clock, in milliseconds; not negative
   */
  public Engine(DurableState loaded, int listenPort, RandomGenerator random, long now) {
    this.ctx = new Context(loaded, listenPort, random);
    this.ctx.now = now;
    this.directory = new Directory(ctx, FailoverRecorder::new);
    this.hellos = new HelloHandler(ctx, directory);
    this.voting = new Voting(ctx, directory);
    this.operations = new Operations(ctx, directory);
    this.saves = new Saves(ctx, directory);
    this.rounds = new Rounds(ctx, directory);
    this.views = new ViewBuilder(ctx, directory);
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
    switch (ctx.tilt.observe(ctx)) {
      case ENDED -> directory.primaries().forEach(WatchedPrimary::touch);
      case SLOW_START -> operations.beginWatch();
      case NOTHING -> {}
    }
    ctx.throttle.look(ctx.now, directory.primaries().size(), directory::countDown);
    dispatch(event);
    ctx.timers.run(ctx.now, rounds::look);
    ctx.durability.flush(ctx.now, this::durable, ctx.pending());
    return ctx.drain();
  }

  /** Writes a checkpoint of all state that later steps depend on. Call it between steps. */
  public void save(Archive archive) {
    archive.value(String.class, ctx.myId);
    archive.small(ctx.listenPort);
    ctx.pass(archive);
    directory.pass(archive);
  }

  /**
   * Restores a checkpoint: the same events, times and random numbers then give the same effects.
   */
  public static Engine load(Archive archive, RandomGenerator random) {
    String myId = archive.value(String.class, "");
    int listenPort = archive.small(0);
    DurableState nothing =
        new DurableState(myId, Epoch.ZERO, DurableState.Identity.DEFAULT, List.of());
    Engine engine = new Engine(nothing, listenPort, random, 0);
    engine.ctx.pass(archive);
    engine.directory.pass(archive);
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

  /** A snapshot of the state. Cheap if little has changed since the last call. */
  public SupervisorView view() {
    return views.build();
  }

  /** Runs replica selection now, without acting on it; empty if the master is unknown. */
  public List<Account.Verdict> judgeReplicas(String primaryName) {
    return directory
        .primary(primaryName)
        .map(p -> Situation.of(ctx, p))
        .map(c -> ReplicaSelection.verdicts(c.replicas(), c))
        .orElse(List.of());
  }

  private DurableState durable() {
    return new DurableState(
        ctx.myId,
        ctx.currentEpoch,
        ctx.identity,
        directory.primaries().stream().map(WatchedPrimary::durable).toList(),
        ctx.names.remembered(directory.addresses()));
  }

  private void dispatch(Event event) {
    if (event instanceof Event.Tick) {
      return;
    }
    if (event instanceof Event.Heard e) {
      ctx.loopLag.heard(e.until());
      return;
    }
    boolean handled = dispatchLink(event) || dispatchPeer(event) || dispatchOrder(event);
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
      present(e.link(), e.attempt())
          .ifPresent(
              node ->
                  e.error().ifPresent(error -> Promotion.refused(ctx, node.primary, node, error)));
    } else if (event instanceof Event.KillScriptAnswered e) {
      present(e.link(), e.attempt());
    } else if (event instanceof Event.GuardRead e) {
      onGuardRead(e);
    } else if (event instanceof Event.GuardAnswered e) {
      present(e.link(), e.attempt());
    } else if (event instanceof Event.WritesPaused e) {
      present(e.link(), e.attempt())
          .ifPresent(
              node -> {
                node.writesPaused(e.error(), ctx.now);
                PlannedFailover.answered(ctx, node, e.error());
              });
    } else if (event instanceof Event.MemberRemoved e) {
      present(e.link(), e.attempt())
          .ifPresent(node -> RemovalOrders.answered(ctx, node, e.error()));
    } else if (event instanceof Event.ProtocolAnswered e) {
      present(e.link(), e.attempt()).ifPresent(node -> PromiseRound.answered(ctx, node, e));
    } else {
      return false;
    }
    return true;
  }

  private boolean dispatchPeer(Event event) {
    if (event instanceof Event.IsDownAnswered e) {
      presentPeer(e.link(), e.attempt()).ifPresent(peer -> voting.answered(peer, e));
    } else if (event instanceof Event.IsDownFailed e) {
      presentPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.primaryId()))
          .ifPresent(PeerState::askFailed);
    } else if (event instanceof Event.FailoversPaused e) {
      presentPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.primaryId()))
          .ifPresent(peerState -> Pauses.answered(peerState, e));
    } else if (event instanceof Event.RemovalsAnswered e) {
      presentPeer(e.link(), e.attempt())
          .flatMap(peer -> peer.stateOf(e.primaryId()))
          .ifPresent(peerState -> Removals.answered(peerState, e));
    } else if (event instanceof Event.HelloHeard e) {
      onHelloHeard(e);
    } else if (event instanceof Event.HelloTold e) {
      hellos.hear(e.payload(), true);
    } else if (event instanceof Event.PrimaryLeaves e) {
      node(e.link(), ChannelKind.PUBSUB, e.attempt())
          .ifPresent(
              node -> {
                node.link.heardOnPubsub(ctx.now);
                operations.relieve(node, e.farewell());
              });
    } else if (event instanceof Event.IsDownAsked e) {
      voting.asked(e);
    } else if (event instanceof Event.Saved e) {
      saves.done(e);
    } else if (event instanceof Event.SaveFailed e) {
      saves.failed(e);
    } else {
      return false;
    }
    return true;
  }

  private boolean dispatchOrder(Event event) {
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
        node.hello.by(ctx.now + SUBSCRIBING_MILLIS);
      } else {
        node.hello.want(); // The peers reply to a new sender's hello at once.
      }
      node.primary.touch();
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
      node.primary.touch();
      return;
    }
    peer(e.link(), e.kind(), e.attempt())
        .ifPresent(
            peer -> {
              peer.link.closed(ctx, e.kind(), e.cause());
              touch(peer);
            });
  }

  private void touch(Peer peer) {
    ctx.timers.set(peer, ctx.now);
    peer.peerStates().forEach(peerState -> peerState.primary().touch());
  }

  private void onPing(Event.PingAnswered e) {
    Optional<DataNode> node = present(e.link(), e.attempt());
    if (node.isPresent()) {
      node.get().link.pingAnswered(ctx.now, e.reply());
      if (e.reply() == Event.PingReply.PONG) {
        node.get().restartedAt(Times.NEVER);
      }
      if (e.reply() == Event.PingReply.BUSY) {
        killScript(node.get());
      }
      lifeSign(node.get().primary, node.get().isDown(), node.get().link);
      return;
    }
    presentPeer(e.link(), e.attempt())
        .ifPresent(
            peer -> {
              peer.link.pingAnswered(ctx.now, e.reply());
              peer.peerStates().forEach(o -> lifeSign(o.primary(), o.isDown(), peer.link));
              if (peer.link.isCrowded()) {
                touch(peer);
              }
            });
  }

  /**
   * Most ping replies change nothing, and evaluating the rules for each would be most of the work.
   * Timers that are already set still fire.
   */
  private static void lifeSign(WatchedPrimary primary, boolean wasDown, Link link) {
    boolean matters =
        wasDown
            || primary.isDown()
            || !primary.isIdle()
            || link.isCrowded(); // A request may be waiting to be sent.
    if (matters) {
      primary.touch();
    } else {
      primary.viewChanged();
    }
  }

  /** Sends SCRIPT KILL once to a node that is down because a script blocks it. */
  private void killScript(DataNode node) {
    if (node.isDown() && !node.health().scriptKillSent() && node.link.canSend(1)) {
      node.scriptKillSent();
      node.link.send(ctx, new Request.KillScript(), node.primary.settings.renamedCommands());
    }
  }

  private void onInfo(Event.InfoAnswered e) {
    Optional<DataNode> reporting = present(e.link(), e.attempt());
    if (reporting.isPresent()) {
      DataNode node = reporting.get();
      node.infoAnswered();
      e.info().ifPresent(info -> Reports.take(ctx, node.primary, node, info));
      PlannedFailover.reported(node);
      node.primary.touch();
      return;
    }
    presentPeer(e.link(), e.attempt())
        .ifPresent(
            peer -> {
              peer.isOurKind = e.info().map(NodeInfo::isOurKind).orElse(false);
              peer.isPlain = e.info().filter(info -> !info.isInCluster()).isPresent();
              peer.abstains = e.info().map(NodeInfo::abstains).orElse(false);
              peer.zone = e.info().map(NodeInfo::zone).orElse(peer.zone);
              peer.peerStates().forEach(peerState -> peerState.primary().viewChanged());
            });
  }

  private void onHelloAnswered(Event.HelloAnswered e) {
    Optional<DataNode> node = present(e.link(), e.attempt());
    if (node.isPresent()) {
      boolean wasDown = node.get().isDown();
      node.get().link.answeredLikePing(ctx, e.accepted());
      long next =
          node.get().helloAnswered(ctx, e.accepted(), Pace.hello(ctx, directory.nodes().count()));
      helloAnswered(node.get().primary, wasDown, next, node.get().link);
      return;
    }
    presentPeer(e.link(), e.attempt())
        .flatMap(peer -> peer.stateOf(e.primaryId()))
        .ifPresent(
            peerState -> {
              long period = Pace.helloToPeer(ctx, peerState.peer.references());
              long next = peerState.hello.answered(ctx, period);
              helloAnswered(peerState.primary(), false, next, peerState.peer.link);
            });
  }

  private static void helloAnswered(WatchedPrimary primary, boolean wasDown, long next, Link link) {
    lifeSign(primary, wasDown, link);
    primary.wakeBy(next);
  }

  private void onHelloHeard(Event.HelloHeard e) {
    node(e.link(), ChannelKind.PUBSUB, e.attempt())
        .ifPresent(
            node -> {
              node.link.heardOnPubsub(ctx.now);
              hellos.hear(e.payload(), false);
            });
  }

  private void onGuardRead(Event.GuardRead e) {
    present(e.link(), e.attempt())
        .ifPresent(
            node -> {
              node.guardAnswered();
              e.guard().ifPresent(guard -> GuardKeeper.read(ctx, node.primary, node, guard));
              node.primary.touch();
            });
  }

  private Optional<DataNode> node(LinkId link, ChannelKind kind, long attempt) {
    return directory.nodes().behind(link).filter(n -> n.link.isPresent(kind, attempt));
  }

  /** Counts a reply and returns its node; empty if it came on an earlier connection. */
  private Optional<DataNode> present(LinkId link, long attempt) {
    Optional<DataNode> node = node(link, ChannelKind.COMMAND, attempt);
    node.ifPresent(n -> n.link.answered());
    return node;
  }

  private Optional<Peer> peer(LinkId link, ChannelKind kind, long attempt) {
    return directory.peerBehind(link).filter(p -> p.link.isPresent(kind, attempt));
  }

  private Optional<Peer> presentPeer(LinkId link, long attempt) {
    Optional<Peer> peer = peer(link, ChannelKind.COMMAND, attempt);
    peer.ifPresent(p -> p.link.answered());
    return peer;
  }
}
