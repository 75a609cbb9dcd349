package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.RoleAnswer;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.FailoverReason.ModeRequest;
import io.sentinelha.core.engine.model.FailoverReason.Reelection;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The leader's step before it changes any node of a group that may be a standby: it reads the mode
 * from its voters, and has a majority save it. It does so even if the mode stays the same, which
 * supersedes a change that an earlier leader could save only on a minority.
 */
record ModeAgreement(EngineContext ctx, MonitoredMaster master) {

  /** Whether the leader may go on. If not, the attempt waits or has been aborted. */
  boolean isReached(Selecting stage) {
    long epoch = stage.epoch().value();
    Optional<ModeRequest> request =
        stage.reason() instanceof Reelection r ? r.mode() : Optional.empty();
    boolean isAlone = stage.forced() && !new GroupMode(master).needsVotesWhenForced();
    if (isAlone
        || master.mode.agreedIn == epoch
        || (request.isEmpty() && !new GroupMode(master).mayBeStandby())) {
      return true;
    }
    ModeRecords records = new ModeRecords(ctx, master);
    if (record().ballot() < epoch && hasMajority(epoch, answer -> true, true)) {
      if (request
          .filter(r -> r.version() != new GroupMode(master).modeVersion(record()))
          .isPresent()) {
        return abort("the group has changed since the command read its role");
      }
      GroupRole mode = request.map(r -> new GroupRole(epoch, r.kind())).orElse(record().proposed());
      records.learn(record().propose(epoch, mode));
    }
    if (record().ballot() == epoch
        && ctx.durability.isSaved(master.mode.version)
        && hasMajority(epoch, answer -> answer.record().ballot() == epoch, record().isSettled())) {
      records.learn(record().choose(record().proposed()));
      master.mode.agreedIn = epoch;
      return true;
    }
    if (record().ballot() > epoch
        || ctx.isDue(stage.since() + ctx.tuning.of(TunablePeriod.ELECTION_TIMEOUT))) {
      return abort("no majority confirmed the group's role");
    }
    records.exchange(Timings.FASTEST_POLL);
    return false;
  }

  private RoleRecord record() {
    return master.mode.record;
  }

  /**
   * Whether a majority has answered like this after its vote for this leader, and before any later
   * one.
   *
   * @param countsRefusals whether voters that keep no record count. They cannot save a change
   */
  private boolean hasMajority(long epoch, Predicate<RoleAnswer> test, boolean countsRefusals) {
    return master.hasMajority(peer ->
        isVoter(peer, epoch)
            && peer.mode
                .answer()
                .map(answer -> answer.votedIn() == epoch && test.test(answer))
                .orElse(countsRefusals && peer.mode.isRefused()));
  }

  private boolean isVoter(PeerState peer, long epoch) {
    return peer.votedIn().value() == epoch && peer.votedFor().equals(Optional.of(ctx.myId));
  }

  private boolean abort(String why) {
    new FailoverAbort(ctx, master).abort(EventName.ABORT_NOT_ELECTED, why);
    return false;
  }
}
