package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Ballot;
import java.util.Collection;
import java.util.Optional;

/**
 * Roster maintenance: updates outdated members (autoheal), removes members that stay down
 * (autoclean), and adds Redis Sentinels to the voters.
 */
final class Upkeep {

  private static final int LOOKS_PER_TERM = 4;

  /** The delay before a non-member is counted; it may be about to join, or have just left. */
  private static final long STRANGE_MILLIS = 5_000;

  private final Context ctx;
  private final Council council;

  Upkeep(Context ctx, Council council) {
    this.ctx = ctx;
    this.council = council;
  }

  /** Updates an outdated member: at once if it only missed a message, later if it was down. */
  void behind(Member who) {
    if (!ctx.leads()) {
      return;
    }
    Neighbour neighbour = ctx.neighbour(who.id());
    boolean wasAway = neighbour.returnedAt() != Neighbour.NEVER;
    boolean isDue =
        ctx.rules.healAfter() > 0 && ctx.now - neighbour.returnedAt() >= ctx.rules.healAfter();
    if (!wasAway || isDue) {
      ctx.send(who.name(), new Message.Install(ctx.roster()));
      if (wasAway) {
        ctx.news("+cluster-heal", who.name() + " is brought to version " + ctx.roster().version());
      }
    }
  }

  /** Counts supervisors that vote by Redis Sentinel's rules, so that majorities include them. */
  void met(Collection<String> plain) {
    ctx.strangers.keySet().retainAll(plain);
    plain.stream()
        .filter(id -> !ctx.roster().has(id) && !ctx.roster().plain().contains(id))
        .forEach(id -> ctx.strangers.putIfAbsent(id, ctx.now));
    if (ctx.hearsMajority() && ctx.leads()) {
      ctx.strangers.entrySet().stream()
          .filter(stranger -> ctx.now - stranger.getValue() >= STRANGE_MILLIS)
          .map(stranger -> new Change.Count(stranger.getKey()))
          .filter(count -> ctx.roster().objection(count).isEmpty())
          .forEach(count -> council.want(count, 0, Optional.empty()));
    }
  }

  /** Updates outdated members now, or this node if it is the outdated one. */
  void heal() {
    long mine = ctx.roster().version();
    for (Member member : ctx.roster().members()) {
      Neighbour other = ctx.neighbour(member.id());
      long has = other.beat().map(Message.Beat::version).orElse(mine);
      if (has < mine) {
        ctx.send(member.name(), new Message.Install(ctx.roster()));
      } else if (has > mine) { // The member answers an outdated Prepare with its roster.
        ctx.send(member.name(), new Message.Prepare(mine + 1, Attempt.NONE));
      }
    }
  }

  void tick() {
    long term = ctx.rules.cleanAfter();
    if (term == 0 || ctx.now < ctx.cleanAt) {
      return;
    }
    ctx.cleanAt = ctx.now + Math.max(1, term / LOOKS_PER_TERM);
    int left = ctx.roster().members().size() - 1;
    boolean mayShrink =
        left >= ctx.rules.cleanDownTo()
            && left >= ctx.around.highestQuorum()
            && !ctx.roster().isMixed()
            && !ctx.around.isFailingOver()
            && ctx.wanted.isEmpty()
            && ctx.round.isEmpty();
    if (mayShrink && ctx.hearsMajority() && ctx.leads()) {
      longestDown(term)
          .ifPresent(
              who -> {
                ctx.news("+cluster-autoclean", who.name() + " is down for too long");
                council.want(new Change.Remove(who.id(), Removal.CLEANED), 0, Optional.empty());
              });
    }
  }

  /** A member that, according to a majority, has been down for at least this long. */
  private Optional<Member> longestDown(long term) {
    return ctx.roster().members().stream()
        .filter(m -> !m.id().equals(ctx.self.id()))
        .filter(m -> witnesses(m.id(), term) >= Ballot.majority(ctx.roster().members().size()))
        .findFirst();
  }

  private int witnesses(String id, long term) {
    int own = ctx.neighbour(id).silence(ctx.now) >= term ? 1 : 0;
    int others =
        (int)
            ctx.neighbours.values().stream()
                .filter(n -> !n.isDown())
                .flatMap(n -> n.beat().stream())
                .filter(beat -> beat.down().getOrDefault(id, 0L) >= term)
                .count();
    return own + others;
  }
}
