package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyReport;
import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.CopyExchange;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Asks the peers for their record of the copies, while the master is down or a node does not
 * replicate. Replies keep their order, so a leader has each voter's record before its vote.
 */
public record CopyQueries(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    if ((!master.isDown() && master.replicas().stream().allMatch(CopyQueries::replicates))
        || master.protocol().hasRanks()) {
      return;
    }
    long period = master.isDown() ? Timings.WATCH_POLL : ctx.tuning.of(TunablePeriod.INFO_PERIOD);
    for (PeerState peer : master.peerStates()) {
      CopyExchange exchange = peer.copies;
      long askedAt = exchange.askedAt();
      boolean isFirst = askedAt == EngineTime.NEVER || askedAt < master.node().health.downSince;
      if (peer.peer.isSentinelHa
          && peer.peer.link.canSend(peer.peer.references())
          && (isFirst || (!exchange.isPending() && ctx.isDue(askedAt + period)))) {
        exchange.asked(ctx.now);
        peer.peer.link.send(
            new LinkRequest.ReadCopies(master.id, master.name),
            master.settings().renamedCommands());
      }
    }
  }

  private static boolean replicates(DataNode node) {
    return !node.isDown() && node.info().isLinked() && node.followsMaster();
  }

  /** Whether a peer may yet report that a copy is spared. A leader has asked its voters. */
  boolean awaitsReports() {
    return master.isIdle()
        && !master.protocol().hasRanks()
        && !master.hasMajority(peer -> peer.copies.hasAnswered())
        && master.awaitsPeer(peer -> peer.copies.hasAnswered());
  }

  /**
   * Whether the record of the copies may justify erasing one. A supervisor that has restarted may
   * have missed a failover, until it has heard a majority, voted, or followed a changed line.
   */
  boolean isRecordReliable() {
    return !awaitsReports()
        && (master.protocol().hasRanks()
            || master.votedAt != EngineTime.NEVER
            || master.isMovedByLine()
            || master.hasMajority(peer -> peer.lastHelloAt != EngineTime.NEVER));
  }

  /** Answers a peer's request. */
  public void answer(long requestId) {
    Map<Endpoint, CopyState> states = new LinkedHashMap<>();
    master.topology.copies().forEach((at, copy) -> states.put(at, copy.state()));
    CopyReport own = new CopyReport(master.address(), master.configEpoch.value(), states);
    ctx.answer(
        requestId, new EngineReply.OkWithMessage(translated(own, ctx::announced).toString()));
  }

  /** Takes over each copy that a peer spares, and what it knows of nodes without a record. */
  public void answered(PeerState peer, Optional<CopyReport> report) {
    peer.copies.answered(
        report.map(theirs -> translated(theirs, master.topology::canonicalAddress)));
    GroupCopies copies = new GroupCopies(master);
    for (DataNode node : master.nodes()) {
      CopyState theirs = copies.reportedBy(peer, node);
      if (node == master.current() || replicates(node)) {
        continue;
      }
      if (theirs == CopyState.SPARED) {
        copies.set(node, theirs);
      } else if (theirs != CopyState.UNKNOWN && copies.stateOf(node) == CopyState.UNKNOWN) {
        copies.set(node, theirs);
      }
    }
    master.scheduleEvaluation();
  }

  private static CopyReport translated(CopyReport report, UnaryOperator<Endpoint> address) {
    Map<Endpoint, CopyState> copies = new LinkedHashMap<>();
    report.copies().forEach((at, state) -> copies.put(address.apply(at), state));
    return new CopyReport(address.apply(report.master()), report.configEpoch(), copies);
  }
}
