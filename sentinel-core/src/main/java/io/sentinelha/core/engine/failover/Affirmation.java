package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import java.util.Optional;

/** Re-elects the current master: an election that confirms the same address in a newer epoch. */
final class Affirmation {

  private static final long ELECTION_MILLIS = 5_000;

  private Affirmation() {}

  static void stand(Context ctx, WatchedPrimary primary) {
    ctx.announce(Notices.primary(Level.WARNING, "+affirm-master", primary));
    Optional<Endpoint> master = Optional.of(primary.node().address);
    Election.stand(
        ctx, primary, new SwitchoverRequest(0, master, ctx.now + ELECTION_MILLIS, ELECTION_MILLIS));
  }

  static boolean isMeant(WatchedPrimary primary, Optional<SwitchoverRequest> switchover) {
    return switchover
        .filter(order -> order.to().equals(Optional.of(primary.node().address)))
        .isPresent();
  }

  /** The attempt ends with a new configuration that names the same master. */
  static void won(Context ctx, WatchedPrimary primary, Failover.Abortable stage) {
    primary.configEpoch = stage.epoch();
    primary.touchDurable();
    primary.wantHello();
    ctx.announce(Notices.primary(Level.WARNING, "+master-affirmed", primary));
    primary.advance(stage.abort());
    primary.observer.kept();
    Switchover.failed(ctx, primary, stage.switchover(), "the replica could not take over");
    primary.candidacy.crisisOver();
  }
}
