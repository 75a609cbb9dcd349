package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.NextDeadline;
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

  /** Returns when to run the rules for this master or peer again. */
  long evaluate(Schedulable scheduled) {
    NextDeadline deadline = new NextDeadline();
    if (scheduled instanceof MonitoredMaster master) {
      evaluate(master, deadline);
    } else if (scheduled instanceof PeerSupervisor peer) {
      heartbeats.run(peer, registry.mastersOf(peer), deadline);
    } else {
      throw new AssertionError("no rules for " + scheduled);
    }
    return deadline.next();
  }

  private void evaluate(MonitoredMaster master, NextDeadline deadline) {
    master.evaluated();
    hellos.review(master, deadline);
    FailoverAbort.reportInterruption(ctx, master);
    RemovalTracker.run(ctx, registry, master, deadline);
    RemovalHandler.run(ctx, master, deadline);
    FailoverPauses.run(ctx, master, deadline);
    ProxyCoordinator.beforeFailover(ctx, master, deadline);
    if (!ctx.tilt.isActive()) {
      IsolatedMaster.run(ctx, master, deadline);
      DownDetection.run(ctx, master, deadline);
      ReplicatedWrites.run(ctx, master, deadline);

      WritePause.run(ctx, master, deadline);
      LosslessMaintenance.run(ctx, master, deadline);
      RedisFences.run(ctx, master, deadline);
      Failback.run(ctx, master, deadline);
      LeaderElection.run(ctx, master, deadline);
      FailoverStages.run(ctx, master, deadline);
      Switchover.run(ctx, master, deadline);

      SwitchoverRecovery.run(ctx, master, deadline);
      RoleReconciler.run(ctx, master);
      GuardEnforcer.run(ctx, master, deadline);
      DownQueries.run(ctx, master, deadline);
    }
    ProxyCoordinator.afterFailover(ctx, master, deadline);
    // Last, because the rules above may have made an INFO or a hello due.
    heartbeats.run(master, deadline);
  }
}
