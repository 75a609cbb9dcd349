package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeIndex;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.PollIntervals;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Maintains the connections to nodes and peers, and sends the periodic PING, INFO and hellos. */
public record Heartbeats(EngineContext ctx, NodeIndex nodes) {

  /** Connects to and pings a peer. */
  public void run(PeerSupervisor peer, List<MonitoredMaster> masters) {
    long downAfter =
        masters.stream()
            .mapToLong(m -> m.settings().downAfterMillis())
            .min()
            .orElse(Long.MAX_VALUE);
    peer.link.maintain(
        new MonitorLink.Target(
            peer.address,
            ctx.identity.peerAuth(),
            Map.of(),
            downAfter,
            PollIntervals.reconnect(ctx, downAfter, 0),
            0,
            0)); // Peers have no subscription.
    peer.link.ping(PollIntervals.ping(ctx, downAfter, nodes.count()), peer.references());
    peer.pollInfo();
  }

  /** Connects to and polls a master's nodes, and sends the hellos about it. */
  public void run(MonitoredMaster master) {
    PrimarySettings settings = master.settings();
    long downAfter = settings.downAfterMillis();
    Optional<HelloWriter> hello = HelloWriter.of(ctx, master);
    boolean isQuiet = !ctx.isDue(master.quietUntil);
    // The peers go first: a paused master's clients wait until all of them know the new one.
    for (PeerState peerState : master.peerStates()) {
      if (!isQuiet || peerState.peer.isSentinelHa) {
        hello.ifPresent(h -> sendHello(master, peerState, h));
      }
    }
    for (DataNode node : master.nodes()) {
      int count = node == master.node() ? ctx.throttle.monitored() : nodes.count();
      long pingPeriod = PollIntervals.ping(ctx, downAfter, count);
      long refused = node == master.node() ? settings.refusedDownAfterMillis() : 0;
      node.link.maintain(
          new MonitorLink.Target(
              node.address,
              settings.auth(),
              settings.renamedCommands(),
              downAfter,
              // After the first refusal, only the attempt at the deadline matters.
              PollIntervals.reconnect(ctx, downAfter, node.link.isRefused() ? 0 : refused),
              refused,
              PollIntervals.hello(ctx, nodes.count())));
      // INFO goes before PING, because a decision may be waiting for it.
      node.pollInfo(infoPeriod(master, node));
      boolean blocksHellos = node.isDrained() || node.pause.until > ctx.now || node.blocksHellos();
      if (!isQuiet && !blocksHellos) {
        hello.ifPresentOrElse(h -> sendHello(node, h, pingPeriod), () -> sendName(master, node));
      }
      node.link.ping(pingPeriod, 1);
    }
  }

  /** Publishes a hello if it is due, or slightly early in place of a ping, saving a request. */
  private void sendHello(DataNode node, HelloWriter hello, long pingPeriod) {
    if (!node.hello.isIdle() || !node.link.canSend(1)) {
      return;
    }
    boolean instead =
        node.hello.dueAt() <= ctx.now + pingPeriod && node.link.isNextPingDue(pingPeriod);
    if (instead || ctx.isDue(node.hello.dueAt())) {
      if (PollIntervals.hello(ctx, nodes.count())
          > pingPeriod) { // Otherwise no ping would ever be sent.
        node.link.countAsPing();
      }
      node.hello.sent();
      node.send(hello.to(node));
    }
  }

  /**
   * A supervisor that must not announce itself still authenticates the hellos of others. It
   * publishes only the master's name, which no receiver takes for a hello.
   */
  private void sendName(MonitoredMaster master, DataNode node) {
    boolean possible = node.hello.isIdle() && node.link.canSend(1);
    if (node.hello.isRequested() && possible && ctx.isDue(node.hello.dueAt())) {
      node.hello.sent();
      node.send(new LinkRequest.Hello(master.id, master.name));
    }
  }

  private void sendHello(MonitoredMaster master, PeerState peerState, HelloWriter hello) {
    PeerSupervisor peer = peerState.peer;
    boolean possible = peerState.hello.isIdle() && peer.link.canSend(peer.references());
    if (possible && ctx.isDue(peerState.hello.dueAt())) {
      peerState.hello.sent();
      peer.link.send(hello.to(peerState), master.settings().renamedCommands());
    }
  }

  private long infoPeriod(MonitoredMaster master, DataNode node) {
    long usual = ctx.tuning.of(TunablePeriod.INFO_PERIOD);
    if (master.failover() instanceof Failover.Draining d
        && (d.step() == Failover.Draining.Step.REPLICA || d.trial().isPresent())) {
      return Timings.FASTEST_POLL; // Writes are paused meanwhile.
    }
    if (master.failover() instanceof Failover.AwaitingPromotion a && a.chosen() == node) {
      return Timings.FASTEST_POLL;
    }
    if (node.occupant.isAwaited()) {
      return Timings.DECISION_POLL;
    }
    if (node == master.node()) {
      boolean wasJustAnnounced =
          master.quietUntil != EngineTime.NEVER && ctx.now < master.quietUntil + Timings.ROLE_SEEN;
      if (wasJustAnnounced) {
        // A redis-sentinel may undo a switch that it has not seen.
        return Timings.DECISION_POLL;
      }
      boolean urgent =
          master.settings().enforcedGuard().isOn()
              || master.mode.followsSource()
              || node.role.reported == Role.REPLICA
              || node.info().isLoading()
              || node.link.view().isRefusing(ctx.now);
      return urgent ? Math.min(usual, Timings.WATCH_POLL) : usual;
    }
    if (node.pause.until > ctx.now) {
      return Timings.DECISION_POLL;
    }
    if (node.task.reconfiguration.isUnderWay()) {
      // Groups that have no master yet go first.
      return Math.min(Timings.WATCH_POLL, ctx.throttle.stretch(Timings.DECISION_POLL));
    }
    if (master.failover() instanceof Failover.Selecting
        || master.failover() instanceof Failover.FencingServers) {
      return Math.max(Timings.DECISION_POLL, master.replicas().size());
    }
    boolean urgent =
        master.isDown()
            || !master.isIdle()
            || node.info().linkDownMillis() != 0
            || master.protocolListeners().stream().anyMatch(listener -> listener.awaitsInfo(node))
            || (node.info().receivedAt() != EngineTime.NEVER && !node.info().status().isUp())
            || node.role.reported == Role.PRIMARY;
    return urgent ? Math.min(usual, Timings.WATCH_POLL) : usual;
  }
}
