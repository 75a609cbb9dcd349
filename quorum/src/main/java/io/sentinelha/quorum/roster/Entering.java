package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * Both sides of the handshake by which a node joins a cluster.
 *
 * <pre>
 * joining node                           member
 * JoinRequest ─────────────────────────→
 * nothing has changed yet ←───────────── JoinOffer
 * leaves its old cluster, saves a pledge
 * JoinReady ───────────────────────────→ proposes to add the node
 * adopts the roster and settings ←────── Install
 * </pre>
 */
final class Entering {

  private static final long PATIENCE_MILLIS = 5_000;
  private static final long AGAIN_MILLIS = 1_000;

  private final Context ctx;
  private final Council council;

  Entering(Context ctx, Council council) {
    this.ctx = ctx;
    this.council = council;
    // A pledge saved before a restart still holds, so the join resumes.
    ctx.pledge.ifPresent(
        pledge ->
            pledge.members().stream()
                .findFirst()
                .ifPresent(
                    first ->
                        ctx.entry =
                            Optional.of(
                                new Entry(
                                    first,
                                    0,
                                    true,
                                    Entry.Phase.READY,
                                    Long.MAX_VALUE,
                                    ctx.now,
                                    Optional.of(pledge)))));
  }

  void join(long request, NodeName target, boolean force) {
    Roster roster = ctx.roster();
    if (target.equals(ctx.self.name())) {
      ctx.answer(request, Refusal.IGNORED, "");
    } else if (roster.named(target).isPresent() && !force) {
      ctx.answer(
          request,
          Refusal.ALREADY_IN_CLUSTER,
          target + " is a member of this cluster; use FORCE if it has moved to another one");
    } else if (ctx.entry.isPresent() && !(force && ctx.entry.get().isUnattended())) {
      NodeName other = ctx.entry.get().target();
      ctx.answer(request, Refusal.BUSY, "this node is already joining " + other);
    } else if (roster.members().size() > 1 && !ctx.hearsMajority() && !force) {
      ctx.answer(request, Refusal.OLD_CLUSTER_NO_QUORUM, council.noMajority());
    } else {
      ctx.pledge = Optional.empty(); // If the pledged cluster returns, it may count this node.
      ctx.entry =
          Optional.of(
              new Entry(
                  target,
                  request,
                  force,
                  Entry.Phase.ASKING,
                  ctx.now + PATIENCE_MILLIS,
                  ctx.now + AGAIN_MILLIS,
                  Optional.empty()));
      ctx.send(target, new Message.Ask());
    }
  }

  void tick() {
    if (ctx.entry.isEmpty()) {
      return;
    }
    Entry entry = ctx.entry.get();
    if (ctx.now >= entry.until()) {
      late(entry);
    } else if (entry.phase() == Entry.Phase.LEAVING && !ctx.roster().exists()) {
      ready(entry);
    } else if (ctx.now >= entry.nextAt()) {
      ctx.entry = Optional.of(entry.saidAt(ctx.now + AGAIN_MILLIS));
      sayAgain(entry);
    }
  }

  private void sayAgain(Entry entry) {
    if (entry.phase() == Entry.Phase.ASKING) {
      ctx.send(entry.target(), new Message.Ask());
    } else if (entry.phase() == Entry.Phase.READY) {
      ctx.pledge.ifPresent(
          p -> p.members().forEach(m -> ctx.send(m, new Message.Ready(p.cluster()))));
    }
  }

  private void late(Entry entry) {
    switch (entry.phase()) {
      case ASKING -> fail(entry, Refusal.NODE_DOWN, entry.target() + " does not answer");
      case LEAVING ->
          fail(entry, Refusal.OLD_CLUSTER_NO_QUORUM, "the old cluster did not agree in time");
      case READY -> {
        ctx.answer(
            entry.request(),
            Refusal.UNDECIDED,
            "the other cluster has not confirmed the join yet; it continues in the background");
        ctx.entry = Optional.of(entry.unattended());
      }
    }
  }

  private void fail(Entry entry, Refusal refusal, String why) {
    ctx.answer(entry.request(), refusal, why);
    ctx.entry = Optional.empty();
  }

  void unreachable(NodeName node, String why) {
    ctx.entry
        .filter(e -> e.phase() == Entry.Phase.ASKING && e.target().equals(node))
        .ifPresent(e -> fail(e, Refusal.NODE_DOWN, why));
  }

  // The joining side.

  void welcomed(Member by, Message.Welcome welcome) {
    Optional<Entry> asking =
        ctx.entry.filter(e -> e.phase() == Entry.Phase.ASKING && e.target().equals(by.name()));
    if (asking.isEmpty()) {
      return;
    }
    if (welcome.cluster().equals(ctx.roster().cluster())) {
      fail(asking.get(), Refusal.ALREADY_IN_CLUSTER, by.name() + " is a member of this cluster");
      return;
    }
    Entry entry = asking.get().welcomed(new Saved.Pledge(welcome.cluster(), welcome.members()));
    if (ctx.roster().members().size() > 1 && !entry.force()) {
      ctx.entry = Optional.of(entry.at(Entry.Phase.LEAVING, ctx.now + PATIENCE_MILLIS));
      ctx.seek = welcome.members(); // Lets the join resume if this node crashes after leaving.
      council.want(new Change.Remove(ctx.self.id(), Removal.LEFT), 0, Optional.empty());
    } else {
      ready(entry);
    }
  }

  private void ready(Entry entry) {
    ctx.pledge = entry.welcome();
    ctx.entry = Optional.of(entry.at(Entry.Phase.READY, ctx.now + PATIENCE_MILLIS));
    tick();
  }

  void refused(Member by, Message.Sorry sorry) {
    ctx.entry
        .filter(e -> e.phase() == Entry.Phase.ASKING && e.target().equals(by.name()))
        .ifPresent(e -> fail(e, sorry.refusal(), by.name() + ": " + sorry.why()));
  }

  // The member's side.

  void asked(Member who) {
    if (!ctx.roster().exists() || !ctx.hearsMajority()) {
      String why = ctx.roster().exists() ? council.noMajority() : "it is not in a cluster yet";
      ctx.send(who.name(), new Message.Sorry(Refusal.NO_QUORUM, why));
      return;
    }
    boolean crossing =
        ctx.entry
            .filter(e -> e.phase() == Entry.Phase.ASKING && e.target().equals(who.name()))
            .isPresent();
    if (crossing && ctx.self.id().compareTo(who.id()) < 0) { // Each wants to join the other.
      Entry given = ctx.entry.orElseThrow();
      ctx.entry = Optional.empty();
      ctx.answer(given.request());
    }
    if (ctx.entry.isPresent()) {
      ctx.send(who.name(), new Message.Sorry(Refusal.BUSY, "it is joining another cluster"));
      return;
    }
    ctx.send(
        who.name(),
        new Message.Welcome(
            ctx.roster().cluster(), ctx.roster().members().stream().map(Member::name).toList()));
  }

  void ready(Member who, String cluster) {
    if (!ctx.roster().exists()
        || !ctx.roster().cluster().equals(cluster)
        || ctx.entry.isPresent()) {
      return;
    }
    if (ctx.roster().has(who.id())) {
      ctx.send(who.name(), new Message.Install(ctx.roster()));
    } else if (ctx.hearsMajority()) {
      council.want(new Change.Add(who), 0, Optional.of(who));
    }
  }
}
