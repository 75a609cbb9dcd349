package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Timers.Schedulable;
import io.sentinelha.core.engine.failover.DownQueries;
import io.sentinelha.core.engine.failover.Election;
import io.sentinelha.core.engine.failover.Failback;
import io.sentinelha.core.engine.failover.IsolatedMaster;
import io.sentinelha.core.engine.failover.Pauses;
import io.sentinelha.core.engine.failover.PlannedFailover;
import io.sentinelha.core.engine.failover.Promotion;
import io.sentinelha.core.engine.failover.RemovalOrders;
import io.sentinelha.core.engine.failover.Removals;
import io.sentinelha.core.engine.failover.ReplicatedWrites;
import io.sentinelha.core.engine.failover.Standby;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.failover.ViewUpkeep;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.watch.DownDetection;
import io.sentinelha.core.engine.watch.GuardKeeper;
import io.sentinelha.core.engine.watch.Heartbeats;
import io.sentinelha.core.engine.watch.HelloHandler;

/** Runs the rules, in a fixed order, for a master or a peer whose timer has fired. */
final class Rounds {

  private final Context ctx;
  private final Directory directory;
  private final Heartbeats heartbeats;
  private final HelloHandler hellos;

  Rounds(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
    this.hellos = new HelloHandler(ctx, directory);
    this.heartbeats = new Heartbeats(ctx, directory.nodes());
  }

  /** Returns when to run the rules for this master or peer again. */
  long look(Schedulable scheduled) {
    NextDeadline deadline = new NextDeadline();
    if (scheduled instanceof WatchedPrimary primary) {
      look(primary, deadline);
    } else if (scheduled instanceof Peer peer) {
      heartbeats.run(peer, deadline);
    } else {
      throw new AssertionError("no rules for " + scheduled);
    }
    return deadline.next();
  }

  private void look(WatchedPrimary primary, NextDeadline deadline) {
    primary.looked();
    hellos.review(primary, deadline);
    Removals.run(ctx, directory, primary, deadline);
    RemovalOrders.run(ctx, primary, deadline);
    Pauses.run(ctx, primary, deadline);
    if (!ctx.tilt.isActive()) {
      IsolatedMaster.run(ctx, primary, deadline);
      DownDetection.run(ctx, primary, deadline);
      ReplicatedWrites.run(ctx, primary, deadline);
      PlannedFailover.run(ctx, primary, deadline);
      ViewUpkeep.run(ctx, primary, deadline);
      Failback.run(ctx, primary, deadline);
      Election.run(ctx, primary, deadline);
      Promotion.run(ctx, primary, deadline);
      Switchover.run(ctx, primary, deadline);

      Standby.run(ctx, primary, deadline);
      GuardKeeper.run(ctx, primary, deadline);
      DownQueries.run(ctx, primary, deadline);
    }
    // Last, because the rules above may have made an INFO or a hello due.
    heartbeats.run(primary, deadline);
  }
}
