package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.model.GroupSkips;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SummaryExchange;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/**
 * Exchanges what the supervisors know of the group. A leader asks its voters after the election, so
 * it knows every server and every replica set that a majority knows.
 */
record GroupSummaries(EngineContext ctx, MonitoredMaster master) {

  /** Sends each change. It also polls while an answer may end a wait. */
  void run() {
    if (!Fencing.hasStockServers(master)) {
      return;
    }
    GroupSummary own = own();
    Epoch wonIn = new PeerReports(master).wonIn().orElse(Epoch.ZERO);
    for (PeerState peer : master.peerStates()) {
      SummaryExchange exchange = peer.summary;
      if (!peer.peer.isRedisSentinel
          && peer.peer.link.canSend(peer.peer.references())
          && (!exchange.wasAskedIn(wonIn)
              || (peer.peer.isSentinelHa
                  && !exchange.isPending()
                  && (!exchange.hasSent(own) || isPollDue(peer))))) {
        exchange.sent(own, wonIn, ctx.now);
        peer.peer.link.send(
            new LinkRequest.SendSummary(master.id, master.name, own),
            master.settings().renamedCommands());
      }
    }
  }

  private boolean isPollDue(PeerState peer) {
    if (master.stock.settling().isPresent()) {
      return ctx.isDue(peer.summary.sentAt() + Timings.DECISION_POLL);
    }
    boolean isAwaited =
        master.isDown()
            || new GroupSkips(master).isAnyGapKnown()
            || peer.summary.keepsNoReplicaSet()
            || !new PeerReports(master).isCertain()
            || new ReplicaSetProposals(ctx, master).differsFrom(peer);
    return isAwaited && ctx.isDue(peer.summary.sentAt() + Timings.WATCH_POLL);
  }

  void received(Event.SummaryReceived request) {
    learn(request.summary());
    ctx.answer(request.requestId(), new EngineReply.OkWithMessage(own().toString()));
  }

  void answered(PeerState peer, Optional<GroupSummary> answer) {
    if (master.isVoter(peer)) {
      answer.ifPresent(this::learn);
    }
    peer.summary.answered(answer);
    master.scheduleEvaluation();
  }

  private GroupSummary own() {
    StockMemory memory = master.stock.memory();
    return new GroupSummary(
        master.address(),
        master.durable().replicas(),
        master.removals.all().stream()
            .filter(r -> r.kind() == Removal.Kind.REPLICA && !r.isInEffect())
            .toList(),
        // While the level is being changed, it keeps no replica set, and doubts no master.
        memory.vouching(memory.vouches() || !master.settings().isLossless()),
        Optional.of(
                new GroupSummary.Sender(
                    master.configEpoch.value(),
                    new PeerReports(master).ownConfirmations(),
                    new ReplicaSets(ctx, master).isSaved(),
                    new InSyncReplicas(ctx, master).wantedSet()))
            .filter(any -> master.settings().isLossless()));
  }

  /** A peer with another master may belong to another group. If not, hellos end the difference. */
  private void learn(GroupSummary summary) {
    new MasterTrust(ctx, master).summaryReceived(summary);
    if (Fencing.of(master) != Fencing.REDIS
        || !ctx.resolveIfNeeded(summary.master().host(), master.name)
        || !new PeerReports(master).namesMaster(summary)) {
      return;
    }
    summary.returns().forEach(new RemovalTracker(ctx, master)::add);
    summary.replicas().forEach(this::addReplica);
    if (summary.memory().vouches() && !summary.replicas().isEmpty()) {
      master.stock.replicasListed();
    }
    new Histories(master).learn(summary.memory());
    summary.memory().replicaSet().ifPresent(new ReplicaSets(ctx, master)::learn);
    master.scheduleEvaluation();
  }

  /** A server counts even before its name is resolved. */
  private void addReplica(Endpoint address) {
    if ((ctx.resolveIfNeeded(address.host(), master.name) || ctx.identity.resolvesNames())
        && !master.topology.has(master.topology.canonicalAddress(address))
        && !master.stock.isDuplicate(address)
        && !new RemovalTracker(ctx, master).excludes(address)) {
      master.addReplica(address);
      master.replica(address).ifPresent(added -> master.events.publish(EventName.SLAVE, added));
    }
  }
}
