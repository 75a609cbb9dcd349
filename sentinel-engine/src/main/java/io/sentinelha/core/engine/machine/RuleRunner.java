package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.TimerQueue.Schedulable;
import io.sentinelha.core.engine.failover.ChangedLine;
import io.sentinelha.core.engine.failover.CopyQueries;
import io.sentinelha.core.engine.failover.CopyTracker;
import io.sentinelha.core.engine.failover.DownQueries;
import io.sentinelha.core.engine.failover.ElectionTrigger;
import io.sentinelha.core.engine.failover.EvictionResumption;
import io.sentinelha.core.engine.failover.Failback;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.engine.failover.FailoverStages;
import io.sentinelha.core.engine.failover.IsolatedMaster;
import io.sentinelha.core.engine.failover.LeaderElection;
import io.sentinelha.core.engine.failover.OutdatedMaster;
import io.sentinelha.core.engine.failover.PreferredSwitchover;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.ReplicatedWrites;
import io.sentinelha.core.engine.failover.RoleReconciler;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.failover.SwitchoverRecovery;
import io.sentinelha.core.engine.failover.WritePause;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.model.ProtocolListener;
import io.sentinelha.core.engine.model.ReleasedNodes;
import io.sentinelha.core.engine.standby.LineageWatch;
import io.sentinelha.core.engine.standby.ModeChange;
import io.sentinelha.core.engine.watch.DownDetection;
import io.sentinelha.core.engine.watch.FullSyncDelay;
import io.sentinelha.core.engine.watch.GuardEnforcer;
import io.sentinelha.core.engine.watch.Heartbeats;
import io.sentinelha.core.engine.watch.HelloHandler;
import io.sentinelha.core.engine.watch.PartitionGuard;

/** Runs the rules, in a fixed order, for a master or a peer whose timer has fired. */
record RuleRunner(EngineContext ctx, MasterRegistry registry) {

  void evaluate(Schedulable scheduled) {
    if (scheduled instanceof PeerSupervisor peer) {
      new Heartbeats(ctx, registry.nodes()).run(peer, registry.mastersOf(peer));
    } else if (scheduled instanceof MonitoredMaster master) {
      master.evaluate(() -> runRules(master));
    }
  }

  private void runRules(MonitoredMaster master) {

    new HelloHandler(ctx, registry).review(master);
    new FailoverAbort(ctx, master).reportInterruption();
    new RemovalTracker(ctx, master).run(registry);
    new RemovalHandler(ctx, master).run();
    new ReleasedNodes(ctx, master).run();
    master.protocolListeners().forEach(ProtocolListener::beforeRules);
    new ChangedLine(ctx, master).run();
    new FailoverPauses(ctx, master).run();
    new LineageWatch(ctx, master).run();
    new FailoverCommands(ctx, master).run();
    new ProxyCoordinator(ctx, master).beforeFailover();
    boolean mayAct = !ctx.tilt.isActive() || new FailoverCommands(ctx, master).overridesTilt();
    if (mayAct && master.isHeldBack()) {
      new DownDetection(ctx, master).run();
    } else if (mayAct) {
      new IsolatedMaster(ctx, master).run();
      new DownDetection(ctx, master).run();
      new ReplicatedWrites(ctx, master).run();

      new WritePause(ctx, master).run();
      master.protocol().maintain();
      new CopyTracker(ctx, master).run();
      new PreferredSwitchover(ctx, master).run();
      new Failback(ctx, master).run();
      new ModeChange(ctx, master).run();
      new ElectionTrigger(ctx, master).run();
      new LeaderElection(ctx, master).run();
      new FailoverStages(ctx, master, new ModeChange(ctx, master)).run();
      new Switchover(ctx, master).run();

      new SwitchoverRecovery(ctx, master).run();
      new OutdatedMaster(ctx, master).run();
      master.protocol().reconcileRoles();
      new GuardEnforcer(ctx, master).run();
      new EvictionResumption(ctx, master).run();
      new FullSyncDelay(ctx, master).run();
      new DownQueries(ctx, master).run();
    } else if (new FailoverCommands(ctx, master).completesFailoverInTilt()) {
      master.replicas().stream()
          .filter(DataNode::awaitsRepointing)
          .forEach(node -> {
            new DownDetection(ctx, master).check(node);
            new RoleReconciler(ctx, master).reconcileIfReported(node);
          });
    }
    new CopyQueries(ctx, master).run();
    new PartitionGuard(ctx, master).run();
    new ProxyCoordinator(ctx, master).afterFailover();
    master.protocolListeners().forEach(ProtocolListener::afterRules);
    // Last, because the rules above may have made an INFO or a hello due.
    new Heartbeats(ctx, registry.nodes()).run(master);
  }
}
