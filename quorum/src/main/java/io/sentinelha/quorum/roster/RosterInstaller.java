package io.sentinelha.quorum.roster;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replaces the current roster: with a newer version, that of another cluster, or none. */
record RosterInstaller(ClusterContext ctx) {

  private static final int ID_BYTES = 16;

  /** Creates a cluster with this node as its only member. */
  void bootstrap(SortedMap<String, String> shared) {
    RosterChange alone = new RosterChange.Bootstrap(newCluster(), List.of(ctx.self), shared);
    put(Roster.NONE.with(alone, ctx.supervisor.voted()));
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
      onRemoved(next);
      return;
    }
    put(next);
    ctx.outputs.add(new ClusterEffect.Installed(next, false));
  }

  /** Installs the roster of the cluster that this node has joined. */
  void enter(Roster next) {
    ctx.pledge = Optional.empty();
    ctx.away = false;
    ctx.seek = List.of();
    ctx.discovered.clear();
    ctx.silence = ctx.silence.max(ctx.supervisor.voted());
    Optional<AcceptorState> known = ctx.former(next.cluster());
    remember(ctx.acceptor);
    put(next);
    known.ifPresent(ledger -> ctx.acceptor = ledger.with(next));
    ctx.outputs.add(new ClusterEffect.Installed(next, true));
    ctx.announce("+cluster-joined", next.members().size() + " members, version " + next.version());
    ctx.pendingJoin.ifPresent(entry -> ctx.answer(entry.request()));
    ctx.pendingJoin = Optional.empty();
  }

  /**
   * Continues as a new cluster without the agreement of the lost members. Its floor skips the
   * epochs in which they may still elect a leader.
   */
  void installForced(Roster next) {
    remember(ctx.acceptor);
    ctx.away = next.members().size() == 1; // Discovery must not rejoin the abandoned members.
    put(next);
    ctx.outputs.add(new ClusterEffect.Installed(next, false));
    ctx.announce("+cluster-decree", next.members().size() + " members go on without the others");
  }

  /** Keeps the acceptor state of a cluster that this node leaves. */
  private void remember(AcceptorState left) {
    if (left.roster().version() > 1) { // Otherwise it never had another member.
      List<AcceptorState> all = new ArrayList<>(ctx.former);
      all.removeIf(l -> l.roster().cluster().equals(left.roster().cluster()));
      all.add(left);
      ctx.former =
          List.copyOf(
              all.subList(Math.max(0, all.size() - DurableClusterState.MAX_FORMER), all.size()));
    }
  }

  /** Handles this node's removal from the cluster. */
  private void onRemoved(Roster last) {
    RemovalReason why =
        last.tombstone(ctx.self.id()).map(Tombstone::why).orElse(RemovalReason.FORCED);
    for (PendingChange wanted : ctx.pendingChanges) {
      if (wanted.isIn(last)) {
        ctx.answer(wanted.request());
      } else {
        ctx.answer(
            wanted.request(), ClusterError.NOT_IN_CLUSTER, "this node was removed meanwhile");
      }
    }
    ctx.pendingChanges.clear();
    remember(AcceptorState.of(last));
    boolean isLeavingForAnother =
        ctx.pendingJoin.filter(e -> e.phase() == PendingJoin.Phase.LEAVING).isPresent();
    if (isLeavingForAnother) {
      put(Roster.NONE);
      ctx.outputs.add(new ClusterEffect.Installed(ctx.roster(), false));
      return;
    }
    ctx.away = why != RemovalReason.CLEANED;
    if (why != RemovalReason.LEFT) { // A node that left may be joining another cluster.
      ctx.seek = ctx.away ? List.of() : last.members().stream().map(ClusterMember::name).toList();
    }
    if (ctx.policy.discovers()) {
      put(Roster.NONE);
    } else {
      bootstrap(new TreeMap<>());
    }
    ctx.outputs.add(new ClusterEffect.Installed(ctx.roster(), true));
    ctx.announce("+cluster-removed", why.name().toLowerCase(Locale.ROOT));
  }

  private void put(Roster roster) {
    ctx.acceptor = AcceptorState.of(roster);
    ctx.round = Optional.empty();
    ctx.inRound = 0;
    ctx.acceptedAt = Long.MAX_VALUE;
    ctx.trackMembers();
  }
}
