package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Assessor;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaSelection;
import io.sentinelha.core.engine.failover.Takeover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.FencingServers;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.ServerFence;
import io.sentinelha.quorum.stock.Commit;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.FurthestCopy;
import io.sentinelha.quorum.stock.Server;
import io.sentinelha.quorum.stock.Successor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stage in which the leader fences servers, and carries out the {@link Decision}. */
record FenceStage(EngineContext ctx, MonitoredMaster master) {

  /** How long the replicas alone get to show a proof, before a working master is fenced too. */
  private static final long MASTER_SPARED_MILLIS = 2 * Timings.TURN;

  void begin(Selecting stage, Optional<DataNode> target) {
    master.nodes().forEach(node -> node.fence.attemptBegan());
    master.peerStates().forEach(PeerState::forgetLastVote);
    new Histories(master).beginClosing(stage.epoch());
    master.advance(stage.toFencingServers(target, ctx.now));
  }

  void run(FencingServers stage) {
    if (stage.reason().keep().isPresent()) {
      promoteKept(stage, stage.target().orElseThrow());
    } else if (stage.target().isPresent()) {
      replaceWorkingMaster(stage, stage.target().get());
    } else if (stage.forced() || master.isObjectivelyDown()) {
      endOutage(stage);
    } else {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_NOT_ELECTED, "the quorum no longer agrees that the master is down");
    }
  }

  private void endOutage(FencingServers stage) {
    List<DataNode> servers = new Forecast(ctx, master).toFence();
    servers.forEach(fences()::fence);
    Facts facts = facts().of(fences().confirmed(), facts().eligible());
    Decision decision = new Successor(facts).decide();
    boolean isProven = decision instanceof Decision.Promote;
    // The failed master may hang, so it is awaited only if the replicas have no proof.
    boolean isAwaited =
        servers.stream().filter(n -> !isProven || n != master.node()).anyMatch(fences()::isAwaited)
            || (!isProven
                && master.awaitsPeer(
                    peer -> peer.summary.wasAskedIn(stage.epoch()) && !peer.summary.isPending()));
    if (!hasReports(stage) || (isAwaited && !isLate(stage))) {
      return;
    }
    if (decision instanceof Decision.Promote promote) {
      promote(stage, facts, promote);
    } else if (decision instanceof Decision.Copy copy) {
      new CopyStep(ctx, master)
          .start(stage, facts().node(copy.source()), facts().node(copy.target()));
    } else if (stage.acceptsLoss()) {
      force(stage, facts);
    } else {
      new Verdicts(ctx, master).record(facts, Optional.empty());
      new FailoverAbort(ctx, master)
          .abortAsUnsafe(new Verdicts(ctx, master).waitOf(decision, facts).orElseThrow().text());
    }
  }

  /** A server that may not be the master still passes on what it provably has beyond the next. */
  private void force(FencingServers stage, Facts facts) {
    Optional<Server> furthest = new FurthestCopy(facts).find();
    Optional<String> target =
        facts.eligible().stream().filter(name -> facts.fenced(name).isPresent()).findFirst();
    if (target.isEmpty()) {
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_NO_GOOD_SLAVE, "no replica is eligible for promotion");
    } else if (furthest.isEmpty()) {
      new FailoverAbort(ctx, master)
          .abortAsUnsafe(new Verdicts(ctx, master).unordered(facts).orElseThrow());
    } else if (facts.eligible().contains(furthest.get().address())) {
      promoteUnproven(stage, facts, facts().node(furthest.get().address()));
    } else {
      new CopyStep(ctx, master)
          .start(stage, facts().node(furthest.get().address()), facts().node(target.get()));
    }
  }

  /** The kept server needs no proof, but the others must stop confirming writes as usual. */
  private void promoteKept(FencingServers stage, DataNode kept) {
    List<DataNode> servers = fences().answering();
    servers.forEach(fences()::fence);
    if (!hasReports(stage) || (servers.stream().anyMatch(fences()::isAwaited) && !isLate(stage))) {
      return;
    }
    Facts facts = facts().of(fences().confirmed(), List.of(kept));
    if (!fences().confirmed().contains(kept)) {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_NO_GOOD_SLAVE,
              ctx.announced(kept.address) + " has not confirmed that it is fenced: see its log");
    } else if (new Successor(facts).decide() instanceof Decision.Promote promote) {
      promote(stage, facts, promote);
    } else {
      promoteUnproven(stage, facts, kept);
    }
  }

  /**
   * The master's pause is no fence, because it expires. But a fence disconnects its clients before
   * they can find the next one, so the master gets one only if that is needed.
   */
  private void replaceWorkingMaster(FencingServers stage, DataNode target) {
    // An operator who forces the failover takes any replica with a proof.
    Stream<DataNode> others =
        facts().eligible().stream().filter(n -> stage.acceptsLoss() && n != master.node());
    List<DataNode> wanted =
        Stream.concat(Stream.of(target).filter(this::isStillEligible), others).distinct().toList();
    List<DataNode> replicas = fences().answeringReplicas();
    boolean isSpared =
        master.node().fence.step() == ServerFence.Step.NONE
            && new Forecast(ctx, master).isProven(replicas, wanted)
            && (new Forecast(ctx, master).isProven(fences().confirmed(), wanted)
                || !ctx.isDue(stage.since() + MASTER_SPARED_MILLIS));
    List<DataNode> servers = isSpared ? replicas : fences().answering();
    servers.forEach(fences()::fence);
    if (!hasReports(stage)) {
      return;
    }
    Facts facts = facts().of(fences().confirmed(), wanted);
    boolean isAwaited = servers.stream().anyMatch(fences()::isAwaited) && !isLate(stage);
    if (new Successor(facts).decide() instanceof Decision.Promote promote) {
      // A replica whose fence comes later is attached only by another election.
      if (!isAwaited || ctx.isDue(stage.since() + Timings.DECISION_POLL)) {
        promote(stage, facts, promote);
      }
    } else if (!isAwaited && stage.acceptsLoss() && fences().confirmed().contains(target)) {
      promoteUnproven(stage, facts, target);
    } else if (!isAwaited) {
      restoreMaster(stage);
    }
  }

  private boolean isStillEligible(DataNode target) {
    SelectionContext c =
        Assessor.assess(ctx, master).selection().on(SelectionContext.Occasion.FORCED);
    return ReplicaSelection.isEligible(NodeSnapshots.of(master, target), c);
  }

  /** A planned step must not leave the group worse off. */
  private void restoreMaster(FencingServers stage) {
    Facts facts = facts().of(fences().confirmed(), List.of(master.node()));
    if (new Successor(facts).decide() instanceof Decision.Promote promote) {
      promote(stage, facts, promote);
    } else {
      new FailoverAbort(ctx, master)
          .abortAsUnsafe("the replica could not be shown to have every acknowledged write");
    }
  }

  private void promote(FencingServers stage, Facts facts, Decision.Promote promote) {
    master.observer.assessed(Verdicts.passed(promote.proof()));
    select(stage, facts, facts().node(promote.server()));
  }

  private void promoteUnproven(FencingServers stage, Facts facts, DataNode chosen) {
    new Takeover(ctx, master).spareAbsentNodes();
    int witnesses = (int) facts.fencedMembers().stream().filter(Server::isWitness).count();
    new ReplicaPromotion(ctx, master)
        .warnUnsafe(
            chosen, witnesses, new ReplicaSets(ctx, master).forFailover().witnessesNeeded());
    select(stage, facts, chosen);
  }

  private void select(FencingServers stage, Facts facts, DataNode chosen) {
    fences().confirmed().forEach(new Histories(master)::noteHistory);
    new Verdicts(ctx, master).record(facts, Optional.of(chosen));
    new ReplicaPromotion(ctx, master).announceChoice(chosen);
    boolean isConnectedSinceElection =
        master.votes.epoch().equals(stage.epoch()) && chosen.link.isOpenSince(master.votedAt);
    if (chosen.isFenced() && Commit.precedesPromotion(facts, isConnectedSinceElection)) {
      new CommitStage(ctx, master).begin(stage, chosen);
    } else {
      master.advance(stage.toSendingPromotion(chosen, ctx.now));
    }
  }

  /** Whether a majority has sent its summaries. If it does not in time, the attempt is aborted. */
  boolean hasReports(FencingServers stage) {
    boolean areComplete = new PeerReports(master).areComplete();
    if (!areComplete && isLate(stage)) {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_NOT_ELECTED, "too few voters have told what they know of the group");
    }
    return areComplete;
  }

  /** A planned attempt needs time to give the master its role back before its deadline. */
  boolean isLate(FencingServers stage) {
    long most = master.protocol().leaderTimeout();
    return ctx.isDue(
        stage.since()
            + stage.planned().map(p -> Math.min(most, p.until() - stage.since())).orElse(most) / 2);
  }

  private Fences fences() {
    return new Fences(ctx, master);
  }

  private GroupFacts facts() {
    return new GroupFacts(ctx, master);
  }
}
