package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Agenda;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Handover;
import io.sentinelha.core.engine.model.Link;
import io.sentinelha.core.engine.model.Nodes;
import io.sentinelha.core.engine.model.Opinion;
import io.sentinelha.core.engine.model.Pace;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Map;
import java.util.Optional;

/** The traffic that goes on all the time: connections, pings, reports, hellos. */
public final class Upkeep {

  private static final long INFO_URGENT_MILLIS = 1_000;
  private static final long INFO_RECONFIGURING_MILLIS = 100;
  private static final long INFO_PROMOTING_MILLIS = 15;

  /** For how long after it is told a switch may not have been heard everywhere. */
  private static final long UNHEARD_MILLIS = 1_000;

  private final Context ctx;
  private final Nodes nodes;

  /**
   * @param nodes those of all primaries
   */
  public Upkeep(Context ctx, Nodes nodes) {
    this.ctx = ctx;
    this.nodes = nodes;
  }

  /** What is due between this supervisor and a peer. */
  public void run(Peer peer, Agenda agenda) {
    long downAfter = peer.downAfterMillis();
    peer.link.maintain(
        ctx,
        new Link.Target(
            peer.address,
            ctx.identity.peerAuth(),
            Map.of(),
            downAfter,
            Pace.reconnect(ctx, downAfter, 0),
            0), // It has no subscription.
        agenda);
    peer.link.ping(ctx, Pace.ping(ctx, downAfter, nodes.count()), peer.references(), agenda);
    peer.askKind(agenda);
  }

  /** What is due between this supervisor and the nodes of a primary, and hellos about it. */
  public void run(WatchedPrimary primary, Agenda agenda) {
    PrimarySettings settings = primary.settings;
    long downAfter = settings.downAfterMillis();
    Optional<HelloWriter> hello = HelloWriter.of(ctx, primary);
    boolean isQuiet = !agenda.due(ctx.now, primary.quietUntil);
    for (DataNode node : primary.nodes()) {
      int count = node == primary.node() ? ctx.storm.watched() : nodes.count();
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
          agenda);
      // The report goes first: a ping is answered at any time, a report may decide something.
      node.askInfo(ctx, infoPeriod(primary, node), settings, agenda);
      boolean takesNone = Handover.silences(primary, node) || node.pausedUntil() > ctx.now;
      if (!isQuiet && !takesNone) {
        hello.ifPresent(h -> sayHello(node, h, pingPeriod, agenda));
      }
      node.link.ping(ctx, pingPeriod, 1, agenda);
    }
    for (Opinion opinion : primary.opinions()) {
      if (!isQuiet || opinion.peer.isOurKind) {
        hello.ifPresent(h -> sayHello(opinion, h, agenda));
      }
    }
  }

  /**
   * Publishes a hello when it is time to, or a little earlier in place of a ping that is due: its
   * answer is a sign of life, too.
   */
  private void sayHello(DataNode node, HelloWriter hello, long pingPeriod, Agenda agenda) {
    if (!node.hello.isFree() || !node.link.canSend(1)) {
      return;
    }
    boolean instead =
        node.hello.dueAt() <= ctx.now + pingPeriod && node.link.isNextPingDue(ctx, pingPeriod);
    if (instead || agenda.due(ctx.now, node.hello.dueAt())) {
      if (Pace.hello(ctx, nodes.count()) > pingPeriod) { // Else no ping would ever be sent.
        node.link.asksLikePing(ctx);
      }
      node.hello.sent();
      node.link.send(ctx, hello.to(node.link), node.primary.settings.renamedCommands());
    }
  }

  private void sayHello(Opinion opinion, HelloWriter hello, Agenda agenda) {
    Peer peer = opinion.peer;
    boolean possible = opinion.hello.isFree() && peer.link.canSend(peer.references());
    if (possible && agenda.due(ctx.now, opinion.hello.dueAt())) {
      opinion.hello.sent();
      peer.link.send(ctx, hello.to(peer.link), opinion.primary().settings.renamedCommands());
    }
  }

  private long infoPeriod(WatchedPrimary primary, DataNode node) {
    long usual = ctx.tuning.of(Period.INFO_PERIOD);
    if (primary.handover() instanceof Handover.CatchingUp) {
      return INFO_PROMOTING_MILLIS; // Writes wait meanwhile.
    }
    if (node == primary.node()) {
      boolean wasToldNow =
          primary.quietUntil != Times.NEVER && ctx.now < primary.quietUntil + UNHEARD_MILLIS;
      if (wasToldNow) {
        return INFO_RECONFIGURING_MILLIS; // Who has not heard of the switch may undo it.
      }
      boolean urgent =
          primary.settings.enforcedGuard().isOn() || node.role().reported() == Role.REPLICA;
      return urgent ? Math.min(usual, INFO_URGENT_MILLIS) : usual;
    }
    if (primary.failover() instanceof Failover.AwaitingPromotion a && a.chosen() == node) {
      return INFO_PROMOTING_MILLIS;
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
            || (node.info().receivedAt() != Times.NEVER && !node.info().replicationUp())
            || node.role().reported() == Role.PRIMARY;
    return urgent ? Math.min(usual, INFO_URGENT_MILLIS) : usual;
  }
}
