package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.ProtocolListener;
import java.util.Optional;

/** Keeps what {@link StockProtocol} knows current at every level, so that a group can be raised. */
public record StockListener(EngineContext ctx, MonitoredMaster master) implements ProtocolListener {

  @Override
  public void infoApplied(DataNode node, NodeInfo info, LastInfo before) {
    if (node == master.node() && !info.replication().attached().all().isEmpty()) {
      master.stock.replicasListed();
    }
    if (!node.info().isLoading()) {
      node.fence.reported(node.isFenced(), !node.info().isReplica(), master.stock.tick());
    }
    boolean isNewProcess = !node.info().runId().equals(before.runId());
    if (isNewProcess) {
      new Histories(master).forgetWitness(before.runId());
    }
    new Witnesses(master).reported(node, before);
    if (Fencing.of(master) != Fencing.REDIS) {
      return;
    }
    new Histories(master).reported(node);
    if (node == master.current()) {
      if (!node.info().isReplica()) {
        new InSyncReplicas(ctx, master).masterReported(info);
      }
    } else if (isNewProcess) {
      master.current().scheduleInfo(); // It shows how far the new process must catch up.
    }
    new FileRepair(ctx, master, node).infoReceived();
  }

  @Override
  public void nodeReplied(DataNode node, Event.OfConnection reply) {
    if (reply instanceof Event.FileSettingsRead e) {
      new FileRepair(ctx, master, node).settingsRead(e.settings());
    } else if (reply instanceof Event.FileRewriteAnswered e) {
      node.file.repairAnswered(e.isRefused());
    } else if (reply instanceof Event.BarriersClosed e) {
      new ReplicaSetSettling(ctx, master).barriersClosed(node, e.error());
    }
  }

  @Override
  public void peerReplied(PeerSupervisor peer, Event.OfConnection reply) {
    if (reply instanceof Event.SummaryAnswered e) {
      master
          .stateOf(peer)
          .ifPresent(state -> new GroupSummaries(ctx, master).answered(state, e.summary()));
    }
  }

  @Override
  public void summaryReceived(Event.SummaryReceived request) {
    new GroupSummaries(ctx, master).received(request);
  }

  @Override
  public boolean awaitsInfo(DataNode node) {
    return master.settings().isLossless() && node.file.awaitsRewrite();
  }

  @Override
  public boolean awaitsHellos() {
    return master.failover() instanceof Failover.Committing;
  }

  @Override
  public void configurationAdopted() {
    new LeaderPace(ctx, master).configured();
  }

  @Override
  public void movedByLine() {
    new MasterTrust(ctx, master).doubt();
    master.remember(
        master.stock.memory().withSuccession(Optional.empty()).withLeader(Optional.empty()));
    master.stock.movedByLine();
  }

  @Override
  public void nodesRestored() {
    master.stock.replicasListed();
    new MasterTrust(ctx, master)
        .vouch(Fencing.of(master) == Fencing.REDIS); // The volumes name the last master.
  }

  @Override
  public void duplicateRemoved(Endpoint address) {
    if (master.settings().isLossless()) {
      master.stock.duplicateRemoved(address);
    }
  }

  @Override
  public void advanceRemoval() {
    master.requests.stockRemoval.ifPresent(new ReplicaRemoval(ctx, master)::advance);
  }

  @Override
  public void beforeRules() {
    new MasterTrust(ctx, master).run();
    new ReplicaSetProposals(ctx, master).run();
    new MasterTrust(ctx, master)
        .proposal()
        .ifPresent(proposal -> {
          master.remember(master.stock.memory().withLeader(proposal.leader()));
          new Histories(master).learn(proposal);
        });
  }

  @Override
  public void runStage(Failover stage) {
    if (stage instanceof Failover.FencingServers && Fencing.changesViews(master)) {
      // The attempt began before any server had answered. Their protocol would not undo a fence.
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_NOT_ELECTED, "the servers have turned out to be bundled servers");
    } else if (stage instanceof Failover.FencingServers fencing
        && new Reelection(ctx, master).isFor(fencing)) {
      new Reelection(ctx, master).run(fencing);
    } else if (stage instanceof Failover.FencingServers fencing) {
      new FenceStage(ctx, master).run(fencing);
    } else if (stage instanceof Failover.Committing committing) {
      new CommitStage(ctx, master).run(committing);
    }
  }

  @Override
  public void afterRules() {
    new ReplicaSetSettling(ctx, master).run();
    new AnnouncedProxy(ctx, master).run();
    new GroupSummaries(ctx, master).run();
  }
}
