package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.CopyQueries;
import io.sentinelha.core.engine.failover.VoteHandler;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.PollIntervals;
import io.sentinelha.core.engine.standby.ModeRecords;

/** Handles the events of the current connection to one peer. */
record PeerEvents(EngineContext ctx, MasterRegistry registry, PeerSupervisor peer) {

  void handle(Event.OfConnection event) {
    switch (event) {
      case Event.ChannelOpened e -> {
        peer.link.opened(e.kind(), e.localHost());
        peer.connectionRenewed();
        registry
            .mastersOf(peer)
            .forEach(m -> m.stateOf(peer).ifPresent(PeerState::connectionRenewed));
        scheduleEvaluations();
      }
      case Event.ChannelClosed e -> {
        peer.link.closed(e.kind(), e.cause());
        scheduleEvaluations();
      }
      case Event.Reply e -> {
        peer.link.answered();
        replied(e);
      }
      case Event.HelloHeard _, Event.HelloRequested _, Event.PrimaryLeaves _ -> {
        // A link to a peer has no subscription.
      }
    }
  }

  private void replied(Event.Reply event) {
    switch (event) {
      case Event.PingAnswered e -> {
        peer.link.pingAnswered(ctx.now, e.reply());
        for (MonitoredMaster master : registry.mastersOf(peer)) {
          master.heartbeatAnswered(
              peer.link, master.stateOf(peer).filter(PeerState::isDown).isPresent());
        }
        if (peer.link.isBacklogged()) {
          scheduleEvaluations();
        }
      }
      case Event.InfoAnswered e -> {
        peer.isSentinelHa = e.info().map(info -> info.voting().isSentinelHa()).orElse(false);
        peer.isRedisSentinel = !peer.isSentinelHa;
        peer.hasNoMemberList = e.info().filter(info -> !info.server().isInCluster()).isPresent();
        peer.abstains = e.info().map(info -> info.voting().abstains()).orElse(false);
        peer.zone = e.info().map(info -> info.server().zone()).orElse(peer.zone);
        for (MonitoredMaster master : registry.mastersOf(peer)) {
          master.protocolListeners().forEach(listener -> listener.peerReplied(peer, e));
          master.viewChanged();
        }
      }
      // The master may have been removed since the request.
      case Event.OfMaster e ->
          registry
              .master(e.masterId())
              .ifPresent(m -> m.stateOf(peer).ifPresent(s -> replied(m, s, e)));
      case Event.OfNode _ -> {
        // No such request goes to a peer.
      }
    }
  }

  private void replied(MonitoredMaster master, PeerState state, Event.OfMaster event) {
    switch (event) {
      case Event.HelloAnswered _ -> {
        master.heartbeatAnswered(peer.link, false);
        master.wakeBy(state.hello.answered(ctx, PollIntervals.helloToPeer(ctx, peer.references())));
      }
      case Event.IsDownAnswered e -> new VoteHandler(ctx, registry).answered(master, state, e);
      case Event.RoleAnswered e -> new ModeRecords(ctx, master).answered(state, e);
      case Event.SummaryAnswered e ->
          master.protocolListeners().forEach(listener -> listener.peerReplied(peer, e));
      case Event.CopiesAnswered e -> new CopyQueries(ctx, master).answered(state, e.report());
      case Event.IsDownFailed _ -> state.queryEnded();
      case Event.FailoversPaused e when e.accepted() -> {
        state.pause.confirmed(e.stamp());
        master.scheduleEvaluation();
      }
      case Event.RemovalsAnswered e when e.accepted() -> {
        state.removals.confirmed(e.revision());
        master.scheduleEvaluation();
      }
      case Event.FailoversPaused _, Event.RemovalsAnswered _ -> {}
    }
  }

  private void scheduleEvaluations() {
    ctx.timers.set(peer, ctx.now);
    registry.mastersOf(peer).forEach(MonitoredMaster::scheduleEvaluation);
  }
}
