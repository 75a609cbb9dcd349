package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.MasterReelection;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaReconfiguration;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.failover.Takeover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Committing;
import io.sentinelha.core.engine.model.Failover.Committing.Promotion;
import io.sentinelha.core.engine.model.Failover.FencingServers;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.ServerFence;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.stock.Commit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stage in which a majority saves the leader's configuration, as {@link Commit} requires. */
record CommitStage(EngineContext ctx, MonitoredMaster master) {

  /** The master stays, or the chosen server is promoted only after the commit. */
  void begin(FencingServers stage, DataNode chosen) {
    long version = configure(stage, chosen);
    master.advance(stage.toCommitting(chosen, version, ctx.now));
  }

  void begin(AwaitingPromotion stage) {
    long version = configure(stage, stage.chosen());
    promoted(master.advance(stage.toCommitting(version, ctx.now)));
  }

  private long configure(Failover.Active stage, DataNode chosen) {
    Epoch epoch = stage.epoch();
    new Takeover(ctx, master).byOwnAttempt(stage, chosen);
    new ReplicaSetProposals(ctx, master).propose(epoch, chosen);
    master.configEpoch = epoch;
    master.remember(
        master
            .stock
            .memory()
            .withLeader(Optional.of(new StockMemory.Leader(epoch.value(), ctx.myId))));
    new LeaderPace(ctx, master).configured();
    master.stock.announced();
    master.peerStates().forEach(PeerState::forgetLastVote);
    new MasterTrust(ctx, master).vouch(true);
    new Histories(master).announced(chosen);
    return master.scheduleSave();
  }

  void run(Committing stage) {
    DataNode chosen = stage.promoted();
    MajorityCheck check = check(stage);
    if (!ctx.durability.isSaved(stage.moved())) {
      if (chosen == master.node() && isLate(stage)) {
        end(stage, "this supervisor could not save the configuration");
      }
    } else if (check.isHopeless() || isLate(stage)) {
      end(stage, "no majority has accepted the configuration");
    } else if (isLost(stage)) {
      end(stage, "the chosen server has lost its role or its connection");
    } else if (stage.promotion() == Promotion.DUE) {
      promoteWhenCommitted(stage, check);
    } else if (stage.promotion() != Promotion.DONE) {
      awaitPromotion(stage);
    } else {
      attachWhenCommitted(stage, check);
    }
  }

  MajorityCheck check(Failover.Active stage) {
    return new MajorityCheck(ctx, master, stage.epoch(), true);
  }

  private boolean isLate(Committing stage) {
    return ctx.isDue(
        stage.since() + new LeaderPace(ctx, master).atLeast(Timings.UNATTENDED_SWITCH));
  }

  private boolean isLost(Committing stage) {
    DataNode chosen = stage.promoted();
    return !chosen.link.isOpenSince(stage.since())
        || (stage.promotion() == Promotion.DUE && chosen.fence.step() != ServerFence.Step.CONFIRMED)
        || (stage.promotion() == Promotion.DONE && !chosen.countsAsMaster());
  }

  private void promoteWhenCommitted(Committing stage, MajorityCheck check) {
    check.ask();
    if (check.mayAssignRole(stage.promoted()) && stage.promoted().link.canSend(1)) {
      new RoleCommands(ctx, master).promote(stage.promoted(), false);
      master.events.publish(EventName.STATE_WAIT_PROMOTION, stage.promoted());
      master.advance(stage.to(Promotion.SENT));
    }
  }

  private void awaitPromotion(Committing stage) {
    DataNode chosen = stage.promoted();
    if (chosen.countsAsMaster() && !chosen.info().isReplica() && !chosen.isInfoPending()) {
      ctx.wakeAt(ctx.now); // The rules that have already run depend on the outcome.
      promoted(master.advance(stage.to(Promotion.DONE)));
    } else {
      chosen.pollInfo(Timings.FASTEST_POLL);
    }
  }

  private void promoted(Committing stage) {
    new Witnesses(master).masterReported();
    if (stage.promoted() != master.node()) {
      new ReplicaPromotion(ctx, master).announce(stage);
    }
  }

  private void attachWhenCommitted(Committing stage, MajorityCheck check) {
    if (!check.isPassed()) {
      check.ask();
      return;
    }
    List<DataNode> astray = astray().toList();
    Histories histories = new Histories(master);
    astray.stream().filter(check::mayAssignRole).forEach(histories::noteHistory);
    histories.committed(ctx.now);
    if (stage.promoted() == master.node()) {
      astray.forEach(this::attach);
      finish(stage);
      new MasterReelection(ctx, master).announce(stage);
    } else {
      master.advance(stage.toReconfiguring(ctx.now));
    }
  }

  private void attach(DataNode node) {
    RoleCommands commands = new RoleCommands(ctx, master);
    if (node.link.canSend(1)
        && !new Resync(ctx, master).order(node)
        && commands.replicaOf(node, master.node())) {
      commands.announce(
          node, node.countsAsMaster() ? EventName.CONVERT_TO_SLAVE : EventName.FIX_SLAVE_CONFIG);
    }
  }

  /** The configuration stands, and another election completes it. */
  private void end(Committing stage, String why) {
    master.stock.endClosing();
    if (stage.promoted() == master.node()) {
      finish(stage);
      master.observer.aborted(why);
      master.events.publish(EventName.ABORT_NOT_ELECTED);
      master.electionTimer.failed(ctx, master.settings().failoverTimeoutMillis());
      new FailoverAbort(ctx, master).report(stage.reason(), why);
    } else {
      if (stage.promotion() != Promotion.DONE) {
        new ReplicaPromotion(ctx, master).runScript(stage);
      }
      new ReplicaReconfiguration(ctx, master)
          .endEarly(master.advance(stage.toReconfiguring(ctx.now)));
    }
  }

  private void finish(Committing stage) {
    master.node().beingPromoted(false);
    master.stock.reelected(master.topology, ctx.now);
    master.advance(stage.finish());
  }

  /** The servers that should replicate from the master, and do not. */
  Stream<DataNode> astray() {
    DataNode target = master.current();
    return master.nodes().stream()
        .filter(
            node -> node != target && !master.topology.upstream(node).equals(Optional.of(target)))
        .filter(node -> node.link.isOpen() && !node.info().isLoading())
        .filter(node -> node.hasInfoSince(ctx.tuning.of(TunablePeriod.INFO_PERIOD)))
        .filter(node -> node.isFenced() || !master.isDetached(node))
        .filter(node -> master.nodes().stream().noneMatch(node::isAliasOf))
        .filter(node -> new RoleCommands(ctx, master).maySync(node, target));
  }
}
