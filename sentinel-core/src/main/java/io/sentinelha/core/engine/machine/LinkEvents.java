package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.engine.failover.MasterDrain;
import io.sentinelha.core.engine.failover.PromiseRound;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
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
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Routes the events of links. Those of an earlier connection or a removed node are dropped. */
final class LinkEvents {

  /** How long the first hello waits for the subscription, on which the peers' hellos arrive. */
  private static final long SUBSCRIBING_MILLIS = 500;

  private static final long REFUSED_HELLO_MILLIS = 500;

  private final EngineContext ctx;
  private final MasterRegistry registry;
  private final HelloHandler hellos;
  private final VoteHandler voting;
  private final OperatorCommands operations;

  LinkEvents(
      EngineContext ctx,
      MasterRegistry registry,
      HelloHandler hellos,
      VoteHandler voting,
      OperatorCommands operations) {
    this.ctx = ctx;
    this.registry = registry;
    this.hellos = hellos;
    this.voting = voting;
    this.operations = operations;
  }

  /** Returns false if the event is not of a link. */
  boolean dispatch(Event event) {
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
    } else if (event instanceof Event.HelloHeard e) {
      published(e.link(), e.attempt(), (master, node) -> hellos.receive(e.payload(), false));
    } else if (event instanceof Event.PrimaryLeaves e) {
      published(
          e.link(), e.attempt(), (master, node) -> operations.handOver(master, node, e.farewell()));
    } else {
      return dispatchNodeReply(event) || dispatchPeerReply(event);
    }
    return true;
  }

  private boolean dispatchNodeReply(Event event) {
    if (event instanceof Event.RoleChangeAnswered e) {
      nodeReplied(
          e.link(),
          e.attempt(),
          (master, node) ->
              e.error().ifPresent(why -> new ReplicaPromotion(ctx, master).refused(node, why)));
    } else if (event instanceof Event.KillScriptAnswered e) {
      nodeReplied(e.link(), e.attempt(), (master, node) -> {});
    } else if (event instanceof Event.GuardAnswered e) {
      nodeReplied(e.link(), e.attempt(), (master, node) -> {});
    } else if (event instanceof Event.GuardRead e) {
      nodeReplied(e.link(), e.attempt(), (master, node) -> onGuardRead(master, node, e));
    } else if (event instanceof Event.WritesPaused e) {
      nodeReplied(e.link(), e.attempt(), (master, node) -> onWritesPaused(master, node, e));
    } else if (event instanceof Event.MemberRemoved e) {
      nodeReplied(
          e.link(),
          e.attempt(),
          (master, node) -> new RemovalHandler(ctx, master).answered(e.error()));
    } else if (event instanceof Event.ProtocolAnswered e) {
      nodeReplied(
          e.link(), e.attempt(), (master, node) -> PromiseRound.answered(ctx, master, node, e));
    } else {
      return false;
    }
    return true;
  }

  private boolean dispatchPeerReply(Event event) {
    if (event instanceof Event.IsDownAnswered e) {
      peerReplied(
          e.link(), e.attempt(), e.masterId(), (master, peer) -> voting.answered(master, peer, e));
    } else if (event instanceof Event.IsDownFailed e) {
      peerReplied(e.link(), e.attempt(), e.masterId(), (master, peer) -> peer.queryFailed());
    } else if (event instanceof Event.FailoversPaused e) {
      peerReplied(
          e.link(),
          e.attempt(),
          e.masterId(),
          (master, peer) -> new FailoverPauses(ctx, master).answered(peer, e));
    } else if (event instanceof Event.RemovalsAnswered e) {
      peerReplied(
          e.link(),
          e.attempt(),
          e.masterId(),
          (master, peer) -> new RemovalTracker(ctx, master).answered(peer, e));
    } else {
      return false;
    }
    return true;
  }

  private void onOpened(Event.ChannelOpened e) {
    for (DataNode node : node(e.link(), e.kind(), e.attempt())) {
      node.link.opened(e.kind(), e.localHost());
      if (e.kind() == ChannelKind.COMMAND) {
        node.connectionRenewed();
        node.hello.scheduleAt(ctx.now + SUBSCRIBING_MILLIS);
      } else {
        node.hello.sendNow(); // The peers reply to a new sender's hello at once.
      }
      registry.masterOf(node).scheduleEvaluation();
    }
    for (PeerSupervisor peer : peer(e.link(), e.kind(), e.attempt())) {
      peer.link.opened(e.kind(), e.localHost());
      peer.connectionRenewed();
      registry
          .mastersOf(peer)
          .forEach(m -> m.stateOf(peer).ifPresent(PeerState::connectionRenewed));
      touch(peer);
    }
  }

  private void onClosed(Event.ChannelClosed e) {
    for (DataNode node : node(e.link(), e.kind(), e.attempt())) {
      node.link.closed(e.kind(), e.cause());
      registry.masterOf(node).scheduleEvaluation();
    }
    for (PeerSupervisor peer : peer(e.link(), e.kind(), e.attempt())) {
      peer.link.closed(e.kind(), e.cause());
      touch(peer);
    }
  }

  private void touch(PeerSupervisor peer) {
    ctx.timers.set(peer, ctx.now);
    registry.mastersOf(peer).forEach(MonitoredMaster::scheduleEvaluation);
  }

  private void onPing(Event.PingAnswered e) {
    nodeReplied(e.link(), e.attempt(), (master, node) -> onPing(master, node, e.reply()));
    for (PeerSupervisor peer : replyingPeer(e.link(), e.attempt())) {
      peer.link.pingAnswered(ctx.now, e.reply());
      for (MonitoredMaster master : registry.mastersOf(peer)) {
        onValidReply(master, master.stateOf(peer).filter(PeerState::isDown).isPresent(), peer.link);
      }
      if (peer.link.isBacklogged()) {
        touch(peer);
      }
    }
  }

  private void onPing(MonitoredMaster master, DataNode node, Event.PingReply reply) {
    node.link.pingAnswered(ctx.now, reply);
    if (reply == Event.PingReply.PONG) {
      node.health.restartedAt = EngineTime.NEVER;
    }
    // A node that is down because a script blocks it is sent SCRIPT KILL once.
    if (reply == Event.PingReply.BUSY
        && node.isDown()
        && !node.health.scriptKillSent
        && node.link.canSend(1)) {
      node.health.scriptKillSent = true;
      node.send(new LinkRequest.KillScript());
    }
    onValidReply(master, node.isDown(), node.link);
  }

  /**
   * Most ping replies change nothing, and evaluating the rules for each would be most of the work.
   * Timers that are already set still fire. On a backlogged link, a request may be waiting.
   */
  private static void onValidReply(MonitoredMaster master, boolean wasDown, MonitorLink link) {
    if (wasDown || master.isDown() || !master.isIdle() || link.isBacklogged()) {
      master.scheduleEvaluation();
    } else {
      master.viewChanged();
    }
  }

  private void onInfo(Event.InfoAnswered e) {
    nodeReplied(e.link(), e.attempt(), (master, node) -> onInfo(master, node, e.info()));
    for (PeerSupervisor peer : replyingPeer(e.link(), e.attempt())) {
      peer.isSentinelHa = e.info().map(NodeInfo::isOurKind).orElse(false);
      peer.hasNoMemberList = e.info().filter(info -> !info.isInCluster()).isPresent();
      peer.abstains = e.info().map(NodeInfo::abstains).orElse(false);
      peer.zone = e.info().map(NodeInfo::zone).orElse(peer.zone);
      registry.mastersOf(peer).forEach(MonitoredMaster::viewChanged);
    }
  }

  private void onInfo(MonitoredMaster master, DataNode node, Optional<NodeInfo> reply) {
    node.infoAnswered();
    reply.ifPresent(info -> new InfoReplyHandler(ctx, master).process(node, info));
    new MasterDrain(ctx, master).infoReceived(node);
    master.scheduleEvaluation();
  }

  private void onHelloAnswered(Event.HelloAnswered e) {
    nodeReplied(
        e.link(),
        e.attempt(),
        (master, node) -> {
          node.link.pingSubstituteAnswered(e.accepted());
          long period = PollIntervals.hello(ctx, registry.nodes().count());
          // A node that refuses is retried soon: it may be loading, or its ACL may be fixed any
          // moment.
          long next =
              node.hello.answered(
                  ctx, e.accepted() ? period : Math.min(period, REFUSED_HELLO_MILLIS));
          onValidReply(master, node.isDown(), node.link);
          master.wakeBy(next);
        });
    peerReplied(
        e.link(),
        e.attempt(),
        e.masterId(),
        (master, state) -> {
          long period = PollIntervals.helloToPeer(ctx, state.peer.references());
          long next = state.hello.answered(ctx, period);
          onValidReply(master, false, state.peer.link);
          master.wakeBy(next);
        });
  }

  private void onGuardRead(MonitoredMaster master, DataNode node, Event.GuardRead e) {
    node.guardPoll.inFlight = false;
    e.guard().ifPresent(guard -> new GuardEnforcer(ctx, master).read(node, guard));
    master.scheduleEvaluation();
  }

  private void onWritesPaused(MonitoredMaster master, DataNode node, Event.WritesPaused e) {
    node.pause.answered(e.error(), ctx.now);
    new MasterDrain(ctx, master).answered(node, e.error());
  }

  private void published(LinkId link, long attempt, BiConsumer<MonitoredMaster, DataNode> then) {
    for (DataNode node : node(link, ChannelKind.PUBSUB, attempt)) {
      node.link.receivedOnPubsub(ctx.now);
      then.accept(registry.masterOf(node), node);
    }
  }

  private void nodeReplied(LinkId link, long attempt, BiConsumer<MonitoredMaster, DataNode> then) {
    for (DataNode node : node(link, ChannelKind.COMMAND, attempt)) {
      node.link.answered();
      then.accept(registry.masterOf(node), node);
    }
  }

  /** The master may have been removed since the request. */
  private void peerReplied(
      LinkId link, long attempt, long masterId, BiConsumer<MonitoredMaster, PeerState> then) {
    for (PeerSupervisor peer : replyingPeer(link, attempt)) {
      registry.master(masterId).ifPresent(m -> m.stateOf(peer).ifPresent(s -> then.accept(m, s)));
    }
  }

  private List<PeerSupervisor> replyingPeer(LinkId link, long attempt) {
    List<PeerSupervisor> peer = peer(link, ChannelKind.COMMAND, attempt);
    peer.forEach(p -> p.link.answered());
    return peer;
  }

  /** The node whose current connection this is, or none. */
  private List<DataNode> node(LinkId link, ChannelKind kind, long attempt) {
    return registry
        .nodes()
        .find(link)
        .filter(n -> n.link.isCurrent(kind, attempt))
        .map(List::of)
        .orElse(List.of());
  }

  private List<PeerSupervisor> peer(LinkId link, ChannelKind kind, long attempt) {
    return registry
        .peerOf(link)
        .filter(p -> p.link.isCurrent(kind, attempt))
        .map(List::of)
        .orElse(List.of());
  }
}
