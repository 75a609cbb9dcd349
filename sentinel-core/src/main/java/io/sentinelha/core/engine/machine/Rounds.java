package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.context.Agenda;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Timers.Sleeper;
import io.sentinelha.core.engine.failover.Affirmation;
import io.sentinelha.core.engine.failover.Election;
import io.sentinelha.core.engine.failover.Pauses;
import io.sentinelha.core.engine.failover.PlannedFailover;
import io.sentinelha.core.engine.failover.Promotion;
import io.sentinelha.core.engine.failover.Questions;
import io.sentinelha.core.engine.failover.Standby;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.Peer;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.watch.DownDetection;
import io.sentinelha.core.engine.watch.GuardKeeper;
import io.sentinelha.core.engine.watch.Upkeep;

/** Calls the rules, in a fixed order, for what something happened to or what is due. */
final class Rounds {

  private final Context ctx;
  private final Upkeep upkeep;

  Rounds(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.upkeep = new Upkeep(ctx, directory.nodes());
  }

  /** Looks at everything that concerns one primary or one peer; says when to look again. */
  long look(Sleeper sleeper) {
    Agenda agenda = new Agenda();
    if (sleeper instanceof WatchedPrimary primary) {
      look(primary, agenda);
    } else if (sleeper instanceof Peer peer) {
      upkeep.run(peer, agenda);
    } else {
      throw new AssertionError("nobody looks at " + sleeper);
    }
    return agenda.next();
  }

  private void look(WatchedPrimary primary, Agenda agenda) {
    primary.looked();
    Pauses.run(ctx, primary, agenda);
    if (!ctx.tilt.isActive()) {
      DownDetection.run(ctx, primary, agenda);
      PlannedFailover.run(ctx, primary, agenda);
      Election.run(ctx, primary, agenda);
      Promotion.run(ctx, primary, agenda);
      Switchover.run(ctx, primary, agenda);
      Affirmation.run(ctx, primary, agenda);
      Standby.run(ctx, primary, agenda);
      GuardKeeper.run(ctx, primary, agenda);
      Questions.run(ctx, primary, agenda);
    }
    // Last, because what was decided above may want a report or a hello at once.
    upkeep.run(primary, agenda);
  }
}
