package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Ballot;
import java.util.Collection;
import java.util.Optional;

/**
 * Roster maintenance: updates outdated members (autoheal), removes members that stay down
 * (autoclean), and adds Redis Sentinels to the voters.
 */
record Autoheal(ClusterContext ctx, PaxosProposer proposer) {

  private static final int CHECKS_PER_PERIOD = 4;

  /** The delay before a non-member is counted; it may be about to join, or have just left. */
  private static final long NON_MEMBER_MILLIS = 5_000;

  /** Updates an outdated member: at once if it only missed a message, later if it was down. */
  void onOutdated(ClusterMember who) {
    if (!ctx.isCoordinator()) {
      return;
    }
    MemberHealth neighbour = ctx.healthOf(who.id());
    boolean wasAway = neighbour.returnedAt() != MemberHealth.NEVER;
    boolean isDue =
        ctx.policy.healAfter() > 0 && ctx.now - neighbour.returnedAt() >= ctx.policy.healAfter();
    if (!wasAway || isDue) {
      ctx.sendRoster(who);
      if (wasAway) {
        ctx.announce(
            "+cluster-heal", who.name() + " is brought to version " + ctx.roster().version());
      }
    }
  }

  /** Counts supervisors that vote by Redis Sentinel's rules, so that majorities include them. */
  void observeVoters(Collection<String> plain) {
    ctx.nonMemberVoters.keySet().retainAll(plain);
    plain.stream()
        .filter(id -> !ctx.roster().has(id) && !ctx.roster().plain().contains(id))
        .forEach(id -> ctx.nonMemberVoters.putIfAbsent(id, ctx.now));
    if (ctx.reachesMajority() && ctx.isCoordinator()) {
      ctx.nonMemberVoters.entrySet().stream()
          .filter(voter -> ctx.now - voter.getValue() >= NON_MEMBER_MILLIS)
          .map(voter -> new RosterChange.AddVoter(voter.getKey()))
          .filter(count -> ctx.roster().validate(count).isEmpty())
          .forEach(count -> proposer.submit(count, 0));
    }
  }

  /** Updates outdated members now, or this node if it is the outdated one. */
  void heal() {
    long mine = ctx.roster().version();
    for (ClusterMember member : ctx.roster().members()) {
      MemberHealth other = ctx.healthOf(member.id());
      long has = other.beat().map(ClusterMessage.Heartbeat::version).orElse(mine);
      if (has < mine) {
        ctx.sendRoster(member);
      } else if (has > mine) { // The member answers an outdated Prepare with its roster.
        ctx.send(member.name(), new ClusterMessage.Prepare(mine + 1, ProposalNumber.NONE));
      }
    }
  }

  void tick() {
    long term = ctx.policy.cleanAfter();
    if (term == 0 || ctx.now < ctx.cleanAt) {
      return;
    }
    ctx.cleanAt = ctx.now + Math.max(1, term / CHECKS_PER_PERIOD);
    int left = ctx.roster().members().size() - 1;
    boolean mayShrink =
        left >= ctx.policy.cleanDownTo()
            && left >= ctx.supervisor.highestQuorum()
            && !ctx.roster().isMixed()
            && !ctx.supervisor.isFailingOver()
            && ctx.pendingChanges.isEmpty()
            && ctx.round.isEmpty();
    if (mayShrink && ctx.reachesMajority() && ctx.isCoordinator()) {
      longestDown(term)
          .ifPresent(who -> {
            ctx.announce("+cluster-autoclean", who.name() + " is down for too long");
            proposer.submit(new RosterChange.Remove(who.id(), RemovalReason.CLEANED), 0);
          });
    }
  }

  /** A member that, according to a majority, has been down for at least this long. */
  private Optional<ClusterMember> longestDown(long term) {
    return ctx.others()
        .filter(m -> witnesses(m.id(), term) >= Ballot.majority(ctx.roster().members().size()))
        .findFirst();
  }

  private int witnesses(String id, long term) {
    int own = ctx.healthOf(id).silence(ctx.now) >= term ? 1 : 0;
    int others =
        (int)
            ctx.health.values().stream()
                .filter(n -> !n.isDown())
                .flatMap(n -> n.beat().stream())
                .filter(beat -> beat.down().getOrDefault(id, 0L) >= term)
                .count();
    return own + others;
  }
}
