package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import java.util.Optional;

/**
 * Whose word counts in a {@link Lossless} group. A replica that follows a primary confirms its
 * writes, so it is told to only when a majority knows the configuration that names this primary: no
 * older one can win later and throw those writes away.
 *
 * <p>A leader that is lost in the middle leaves replicas that follow nobody, and perhaps a primary
 * of its own making. Then the present primary is elected anew: the same address in a newer epoch.
 */
public final class Affirmation {

  /** After which the leader that cut a replica off is not waited for. */
  private static final long PATIENCE_MILLIS = 3_000;

  private static final long TURN_MILLIS = 1_000;
  private static final long ELECTION_MILLIS = 5_000;

  private Affirmation() {}

  /** Whether replicas may be told to follow the present primary. */
  static boolean isConfirmed(Context ctx, WatchedPrimary primary) {
    return isConfirmedSince(ctx, primary, Times.NEVER);
  }

  /**
   * The same, by what the others have said from a moment on. A node that is out of its role since
   * then may obey a leader that was not heard here.
   */
  public static boolean isConfirmedSince(Context ctx, WatchedPrimary primary, long since) {
    if (!primary.settings.isLossless()) {
      return true;
    }
    Epoch epoch = primary.configEpoch;
    long knowing =
        primary.peerStates().stream()
            .filter(o -> ctx.isVoter(o.peer.runId) && !epoch.isAfter(o.configEpoch))
            .filter(o -> o.heardAt >= since)
            .count();
    return 1 + knowing >= Ballot.majority(primary.voters());
  }

  /** Sees to it that nobody follows nobody for long. */
  public static void run(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    if (!primary.settings.isLossless()
        || !primary.isIdle()
        || primary.isDown()
        || primary.isObjectivelyDown()) {
      return;
    }
    for (DataNode replica : primary.replicas()) {
      long since = replica.cutOff.reportedSince();
      if (replica.cutOff.reported() != 0 && !replica.isDown()) {
        boolean isOutdated = replica.cutOff.reported() <= primary.configEpoch.value();
        if (isOutdated) {
          takeBack(ctx, primary, replica);
        } else if (deadline.due(ctx.now, since + PATIENCE_MILLIS + othersFirst(ctx, primary))
            && isWellForAWhile(ctx, primary.node(), deadline)
            && primary.isIdle()
            && ctx.mayLead()) {
          replica.cutOff.seenTo(ctx.now);
          Lossless.learnOf(ctx, primary, replica.cutOff.reported());
          stand(ctx, primary);
        }
      }
    }
  }

  /**
   * A primary that came back with less may look well from the moment at which the replica that had
   * more takes its place. The leader who did that is about to tell.
   */
  private static boolean isWellForAWhile(Context ctx, DataNode node, NextDeadline deadline) {
    return node.health().upSince() == Times.NEVER
        || deadline.due(ctx.now, node.health().upSince() + TURN_MILLIS);
  }

  /** All see it, and one is enough. */
  private static long othersFirst(Context ctx, WatchedPrimary primary) {
    return TURN_MILLIS
        * primary.peerStates().stream()
            .filter(o -> !o.isDown() && o.peer.runId.compareTo(ctx.myId) < 0)
            .count();
  }

  /** One that followed somebody else is pointed at the primary like any other. */
  private static void takeBack(Context ctx, WatchedPrimary primary, DataNode replica) {
    if (replica.info().follows().equals(Optional.of(primary.node().address))
        && isConfirmed(ctx, primary)
        && replica.link.canSend(1)) {
      long epoch = primary.configEpoch.value();
      replica.link.send(
          ctx, new Request.FenceReplica(epoch, false), primary.settings.renamedCommands());
      replica.cutOff.takeReport(0, ctx.now); // Until it says so again.
      replica.wantInfo();
    }
  }

  static void stand(Context ctx, WatchedPrimary primary) {
    ctx.announce(Notices.primary(Level.WARNING, "+affirm-master", primary));
    Optional<Endpoint> master = Optional.of(primary.node().address);
    Election.stand(
        ctx, primary, new SwitchoverRequest(0, master, ctx.now + ELECTION_MILLIS, ELECTION_MILLIS));
  }

  /** Whether the present primary stands for election itself. */
  static boolean isMeant(WatchedPrimary primary, Optional<SwitchoverRequest> switchover) {
    return switchover
        .filter(order -> order.to().equals(Optional.of(primary.node().address)))
        .isPresent();
  }

  /**
   * An elected leader promotes nobody, so a primary that lives stays what it is. The leader of an
   * earlier epoch may have promoted somebody; that is void from now on.
   */
  static void nobodyElse(Context ctx, WatchedPrimary primary, Failover.Active stage) {
    if (primary.settings.isLossless() && !primary.isDown()) {
      affirm(ctx, primary, stage);
    }
  }

  private static void affirm(Context ctx, WatchedPrimary primary, Failover.Active stage) {
    primary.configEpoch = stage.epoch();
    primary.touchDurable();
    primary.wantHello();
    ctx.announce(Notices.primary(Level.WARNING, "+master-affirmed", primary));
  }

  /** A majority agreed: the configuration is new, and names the same primary. */
  static void won(Context ctx, WatchedPrimary primary, Selecting selecting) {
    affirm(ctx, primary, selecting);
    primary.advance(selecting.abort());
    primary.candidacy.crisisOver();
    primary.observer.aborted("the master stays, in a newer epoch");
  }
}
