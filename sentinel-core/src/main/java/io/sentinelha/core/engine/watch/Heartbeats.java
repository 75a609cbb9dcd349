package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.ViewUpkeep;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.Nodes;
import io.sentinelha.core.engine.model.Pace;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Map;
import java.util.Optional;

/** Maintains the connections to nodes and peers, and sends the periodic PING, INFO and hellos. */
public final class Heartbeats {

  private static final long INFO_URGENT_MILLIS = 1_000;
  private static final long INFO_RECONFIGURING_MILLIS = 100;
  private static final long INFO_PROMOTING_MILLIS = 15;

  /** How long a newly announced master may still be unknown to some supervisors. */
  private static final long UNHEARD_MILLIS = 1_000;

  private final Context ctx;
  private final Nodes nodes;

  public Heartbeats(Context ctx, Nodes nodes) {
    this.ctx = ctx;
    this.nodes = nodes;
  }

  /** Connects to and pings a peer. */
  public void run(Peer peer, NextDeadline deadline) {
    long downAfter = peer.downAfterMillis();
    peer.link.maintain(
        ctx,
        new Link.Target(
            peer.address,
            ctx.identity.peerAuth(),
            Map.of(),
            downAfter,
            Pace.reconnect(ctx, downAfter, 0),
            0), // Peers have no subscription.
        deadline);
    peer.link.ping(ctx, Pace.ping(ctx, downAfter, nodes.count()), peer.references(), deadline);
    peer.askKind(deadline);
  }

  /** Connects to and polls a master's nodes, and sends the hellos about it. */
  public void run(WatchedPrimary primary, NextDeadline deadline) {
    PrimarySettings settings = primary.settings;
    long downAfter = settings.downAfterMillis();
    Optional<HelloWriter> hello = HelloWriter.of(ctx, primary);
    boolean isQuiet = !deadline.due(ctx.now, primary.quietUntil);
    for (DataNode node : primary.nodes()) {
      int count = node == primary.node() ? ctx.throttle.watched() : nodes.count();
      long pingPeriod = Pace.ping(ctx, downAfter, count);
      long refused = node == primary.node() ? settings.refusedDownAfterMillis() : 0;
      node.link.maintain(
          ctx,
          new Link.Target(
              node.address,
              settings.auth(),
              settings.renamedCommands(),
              downAfter,
              Pace.reconnect(ctx, downAfter, refused),
              Pace.hello(ctx, nodes.count())),
          deadline);
      // INFO goes before PING, because a decision may be waiting for it.
      node.askInfo(ctx, infoPeriod(primary, node), settings, deadline);
      boolean takesNone =
          WriteDrain.silences(primary, node) || node.pausedUntil() > ctx.now || node.blocksHellos();
      if (!isQuiet && !takesNone) {
        hello.ifPresent(h -> sayHello(node, h, pingPeriod, deadline));
      }
      node.link.ping(ctx, pingPeriod, 1, deadline);
    }
    for (PeerState peerState : primary.peerStates()) {
      if (!isQuiet || peerState.peer.isOurKind) {
        hello.ifPresent(h -> sayHello(peerState, h, deadline));
      }
    }
  }

  /** Publishes a hello if it is due, or slightly early in place of a ping, saving a request. */
  private void sayHello(DataNode node, HelloWriter hello, long pingPeriod, NextDeadline deadline) {
    if (!node.hello.isFree() || !node.link.canSend(1)) {
      return;
    }
    boolean instead =
        node.hello.dueAt() <= ctx.now + pingPeriod && node.link.isNextPingDue(ctx, pingPeriod);
    if (instead || deadline.due(ctx.now, node.hello.dueAt())) {
      if (Pace.hello(ctx, nodes.count()) > pingPeriod) { // Otherwise no ping would ever be sent.
        node.link.asksLikePing(ctx);
      }
      node.hello.sent();
      node.link.send(ctx, hello.to(node.link), node.primary.settings.renamedCommands());
    }
  }

  private void sayHello(PeerState peerState, HelloWriter hello, NextDeadline deadline) {
    Peer peer = peerState.peer;
    boolean possible = peerState.hello.isFree() && peer.link.canSend(peer.references());
    if (possible && deadline.due(ctx.now, peerState.hello.dueAt())) {
      peerState.hello.sent();
      peer.link.send(ctx, hello.to(peer.link), peerState.primary().settings.renamedCommands());
    }
  }

  private long infoPeriod(WatchedPrimary primary, DataNode node) {
    long usual = ctx.tuning.of(Period.INFO_PERIOD);
    if (primary.drain() instanceof WriteDrain.CatchingUp) {
      return INFO_PROMOTING_MILLIS; // Writes are paused meanwhile.
    }
    if (primary.failover() instanceof Failover.AwaitingPromotion a && a.chosen() == node) {
      return INFO_PROMOTING_MILLIS;
    }
    if (node == primary.node()) {
      boolean wasToldNow =
          primary.quietUntil != Times.NEVER && ctx.now < primary.quietUntil + UNHEARD_MILLIS;
      if (wasToldNow) {
        // A redis-sentinel may undo a switch that it has not seen.
        return INFO_RECONFIGURING_MILLIS;
      }
      boolean urgent =
          primary.settings.enforcedGuard().isOn() || node.role().reported() == Role.REPLICA;
      return urgent ? Math.min(usual, INFO_URGENT_MILLIS) : usual;
    }
    if (node.task().reconfiguration().isUnderWay() || node.pausedUntil() > ctx.now) {
      return INFO_RECONFIGURING_MILLIS;
    }
    if (primary.failover() instanceof Failover.Selecting) {
      return Math.max(INFO_RECONFIGURING_MILLIS, primary.replicas().size());
    }
    boolean urgent =
        primary.isDown()
            || !primary.isIdle()
            || node.info().linkDownMillis() != 0
            || !node.recovery.isOver()
            || ViewUpkeep.isAwaited(node)
            || (node.info().receivedAt() != Times.NEVER && !node.info().replicationUp())
            || node.role().reported() == Role.PRIMARY;
    return urgent ? Math.min(usual, INFO_URGENT_MILLIS) : usual;
  }
}
