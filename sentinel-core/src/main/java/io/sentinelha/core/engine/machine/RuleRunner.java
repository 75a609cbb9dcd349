package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.TimerQueue.Schedulable;
import io.sentinelha.core.engine.failover.DownQueries;
import io.sentinelha.core.engine.failover.Failback;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.FailoverPauses;
import io.sentinelha.core.engine.failover.FailoverStages;
import io.sentinelha.core.engine.failover.IsolatedMaster;
import io.sentinelha.core.engine.failover.LeaderElection;
import io.sentinelha.core.engine.failover.LosslessMaintenance;
import io.sentinelha.core.engine.failover.ProxyCoordinator;
import io.sentinelha.core.engine.failover.RedisFences;
import io.sentinelha.core.engine.failover.RemovalHandler;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.ReplicatedWrites;
import io.sentinelha.core.engine.failover.RoleReconciler;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.failover.SwitchoverRecovery;
import io.sentinelha.core.engine.failover.WritePause;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerSupervisor;
import io.sentinelha.core.engine.watch.DownDetection;
import io.sentinelha.core.engine.watch.GuardEnforcer;
import io.sentinelha.core.engine.watch.Heartbeats;
import io.sentinelha.core.engine.watch.HelloHandler;

/** Runs the rules, in a fixed order, for a master or a peer whose timer has fired. */
final class RuleRunner {

  private final EngineContext ctx;
  private final MasterRegistry registry;
  private final Heartbeats heartbeats;
  private final HelloHandler hellos;

  RuleRunner(EngineContext ctx, MasterRegistry registry) {
    this.ctx = ctx;
    this.registry = registry;
    this.hellos = new HelloHandler(ctx, registry);
    this.heartbeats = new Heartbeats(ctx, registry.nodes());
  }

  void evaluate(Schedulable scheduled) {
    if (scheduled instanceof PeerSupervisor peer) {
      heartbeats.run(peer, registry.mastersOf(peer));
    } else {
      evaluate((MonitoredMaster) scheduled);
    }
  }

  private void evaluate(MonitoredMaster master) {
    master.evaluated();
    hellos.review(master);
    FailoverAbort.reportInterruption(ctx, master);
    RemovalTracker.run(ctx, registry, master);
    RemovalHandler.run(ctx, master);
    FailoverPauses.run(ctx, master);
    ProxyCoordinator.beforeFailover(ctx, master);
    if (!ctx.tilt.isActive()) {
      IsolatedMaster.run(ctx, master);
      DownDetection.run(ctx, master);
      ReplicatedWrites.run(ctx, master);

      WritePause.run(ctx, master);
      LosslessMaintenance.run(ctx, master);
      RedisFences.run(ctx, master);
      Failback.run(ctx, master);
      LeaderElection.run(ctx, master);
      FailoverStages.run(ctx, master);
      Switchover.run(ctx, master);

      SwitchoverRecovery.run(ctx, master);
      RoleReconciler.run(ctx, master);
      GuardEnforcer.run(ctx, master);
      DownQueries.run(ctx, master);
    }
    ProxyCoordinator.afterFailover(ctx, master);
    // Last, because the rules above may have made an INFO or a hello due.
    heartbeats.run(master);
  }
}
