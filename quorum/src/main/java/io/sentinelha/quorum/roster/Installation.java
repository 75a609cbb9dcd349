package io.sentinelha.quorum.roster;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replaces the current roster: with a newer version, that of another cluster, or none. */
final class Installation {

  private static final int ID_BYTES = 16;

  private final Context ctx;

  Installation(Context ctx) {
    this.ctx = ctx;
  }

  /** Creates a cluster with this node as its only member. */
  void found(SortedMap<String, String> shared) {
    Change alone = new Change.Found(newCluster(), List.of(ctx.self), shared);
    put(Roster.NONE.with(alone, ctx.around.voted()));
  }

  String newCluster() {
    byte[] id = new byte[ID_BYTES];
    ctx.random.nextBytes(id);
    return HexFormat.of().formatHex(id);
  }

  /** Installs a newer version of this cluster's roster. */
  void next(Roster next) {
    if (next.version() <= ctx.roster().version()) {
      return;
    }
    if (!next.has(ctx.self.id())) {
      standDown(next);
      return;
    }
    put(next);
    ctx.outputs.add(new Output.Installed(next, false));
  }

  /** Installs the roster of the cluster that this node has joined. */
  void enter(Roster next) {
    ctx.pledge = Optional.empty();
    ctx.away = false;
    ctx.seek = List.of();
    ctx.sightings = new TreeMap<>();
    ctx.silence = ctx.silence.max(ctx.around.voted());
    Optional<Ledger> known = ctx.former(next.cluster());
    remember(ctx.ledger);
    put(next);
    known.ifPresent(ledger -> ctx.ledger = ledger.with(next));
    ctx.outputs.add(new Output.Installed(next, true));
    ctx.news("+cluster-joined", next.members().size() + " members, version " + next.version());
    ctx.entry.ifPresent(entry -> ctx.answer(entry.request()));
    ctx.entry = Optional.empty();
  }

  /**
   * Continues as a new cluster without the agreement of the lost members. Its floor skips the
   * epochs in which they may still elect a leader.
   */
  void decree(Roster next) {
    remember(ctx.ledger);
    ctx.away = next.members().size() == 1; // Discovery must not rejoin the abandoned members.
    put(next);
    ctx.outputs.add(new Output.Installed(next, false));
    ctx.news("+cluster-decree", next.members().size() + " members go on without the others");
  }

  /** Keeps the acceptor state of a cluster that this node leaves. */
  private void remember(Ledger left) {
    if (left.roster().version() > 1) { // Otherwise it never had another member.
      List<Ledger> all = new ArrayList<>(ctx.former);
      all.removeIf(l -> l.roster().cluster().equals(left.roster().cluster()));
      all.add(left);
      ctx.former =
          List.copyOf(all.subList(Math.max(0, all.size() - Saved.MOST_FORMER), all.size()));
    }
  }

  /** Handles this node's removal from the cluster. */
  private void standDown(Roster last) {
    Removal why = last.tombstone(ctx.self.id()).map(Tombstone::why).orElse(Removal.FORCED);
    for (Wanted wanted : ctx.wanted) {
      if (wanted.isIn(last)) {
        ctx.answer(wanted.request());
      } else {
        ctx.answer(wanted.request(), Refusal.NOT_IN_CLUSTER, "this node was removed meanwhile");
      }
    }
    ctx.wanted = List.of();
    remember(Ledger.of(last));
    boolean isLeavingForAnother =
        ctx.entry.filter(e -> e.phase() == Entry.Phase.LEAVING).isPresent();
    if (isLeavingForAnother) {
      put(Roster.NONE);
      ctx.outputs.add(new Output.Installed(ctx.roster(), false));
      return;
    }
    ctx.away = why != Removal.CLEANED;
    if (why != Removal.LEFT) { // A node that left may be joining another cluster.
      ctx.seek = ctx.away ? List.of() : last.members().stream().map(Member::name).toList();
    }
    if (ctx.rules.searches()) {
      put(Roster.NONE);
    } else {
      found(new TreeMap<>());
    }
    ctx.outputs.add(new Output.Installed(ctx.roster(), true));
    ctx.news("+cluster-removed", why.name().toLowerCase(Locale.ROOT));
  }

  private void put(Roster roster) {
    ctx.ledger = Ledger.of(roster);
    ctx.round = Optional.empty();
    ctx.inRound = 0;
    ctx.acceptedAt = Long.MAX_VALUE;
    ctx.meetNeighbours();
  }
}
