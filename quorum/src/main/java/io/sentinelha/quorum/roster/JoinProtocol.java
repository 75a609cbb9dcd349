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
final class JoinProtocol {

  private static final long TIMEOUT_MILLIS = 5_000;
  private static final long RESEND_MILLIS = 1_000;

  private final ClusterContext ctx;
  private final PaxosProposer proposer;

  JoinProtocol(ClusterContext ctx, PaxosProposer proposer) {
    this.ctx = ctx;
    this.proposer = proposer;
    // A pledge saved before a restart still holds, so the join resumes.
    if (ctx.pledge.isPresent() && !ctx.pledge.get().members().isEmpty()) {
      NodeName first = ctx.pledge.get().members().get(0);
      var resumed =
          new PendingJoin(
              first, 0, true, PendingJoin.Phase.READY, Long.MAX_VALUE, ctx.now, ctx.pledge);
      ctx.pendingJoin = Optional.of(resumed);
    }
  }

  void join(long request, NodeName target, boolean force) {
    if (target.equals(ctx.self.name())) {
      ctx.answer(request, ClusterError.IGNORED, "");
    } else if (ctx.roster().named(target).isPresent() && !force) {
      ctx.answer(
          request,
          ClusterError.ALREADY_IN_CLUSTER,
          target + " is a member of this cluster; use FORCE if it has moved to another one");
    } else if (ctx.pendingJoin.isPresent() && !(force && ctx.pendingJoin.get().isUnattended())) {
      NodeName other = ctx.pendingJoin.get().target();
      ctx.answer(request, ClusterError.BUSY, "this node is already joining " + other);
    } else if (!ctx.isAlone() && !ctx.reachesMajority() && !force) {
      ctx.answer(request, ClusterError.OLD_CLUSTER_NO_QUORUM, proposer.noMajority());
    } else {
      ctx.pledge = Optional.empty(); // If the pledged cluster returns, it may count this node.
      ctx.pendingJoin =
          Optional.of(
              new PendingJoin(
                  target,
                  request,
                  force,
                  PendingJoin.Phase.ASKING,
                  ctx.now + TIMEOUT_MILLIS,
                  ctx.now + RESEND_MILLIS,
                  Optional.empty()));
      ctx.send(target, new ClusterMessage.JoinRequest());
    }
  }

  void tick() {
    if (ctx.pendingJoin.isEmpty()) {
      return;
    }
    PendingJoin entry = ctx.pendingJoin.get();
    if (ctx.now >= entry.until()) {
      onTimeout(entry);
    } else if (entry.phase() == PendingJoin.Phase.LEAVING && !ctx.roster().exists()) {
      ready(entry);
    } else if (ctx.now >= entry.nextAt()) {
      ctx.pendingJoin = Optional.of(entry.resendAt(ctx.now + RESEND_MILLIS));
      resend(entry);
    }
  }

  private void resend(PendingJoin entry) {
    if (entry.phase() == PendingJoin.Phase.ASKING) {
      ctx.send(entry.target(), new ClusterMessage.JoinRequest());
    } else if (entry.phase() == PendingJoin.Phase.READY) {
      ctx.pledge.ifPresent(
          p -> p.members().forEach(m -> ctx.send(m, new ClusterMessage.JoinReady(p.cluster()))));
    }
  }

  private void onTimeout(PendingJoin entry) {
    switch (entry.phase()) {
      case ASKING -> fail(entry, ClusterError.NODE_DOWN, entry.target() + " does not answer");
      case LEAVING ->
          fail(entry, ClusterError.OLD_CLUSTER_NO_QUORUM, "the old cluster did not agree in time");
      case READY -> {
        ctx.answer(
            entry.request(),
            ClusterError.UNDECIDED,
            "the other cluster has not confirmed the join yet; it continues in the background");
        ctx.pendingJoin = Optional.of(entry.unattended());
      }
    }
  }

  private void fail(PendingJoin entry, ClusterError refusal, String why) {
    ctx.answer(entry.request(), refusal, why);
    ctx.pendingJoin = Optional.empty();
  }

  /** The join, if it waits for an offer from this node. */
  private Optional<PendingJoin> asking(NodeName node) {
    return ctx.pendingJoin.filter(
        e -> e.phase() == PendingJoin.Phase.ASKING && e.target().equals(node));
  }

  void unreachable(NodeName node, String why) {
    asking(node).ifPresent(e -> fail(e, ClusterError.NODE_DOWN, why));
  }

  // The joining side.

  void onOffer(ClusterMember by, ClusterMessage.JoinOffer welcome) {
    Optional<PendingJoin> asking = asking(by.name());
    if (asking.isEmpty()) {
      return;
    }
    if (welcome.cluster().equals(ctx.roster().cluster())) {
      fail(
          asking.get(),
          ClusterError.ALREADY_IN_CLUSTER,
          by.name() + " is a member of this cluster");
      return;
    }
    PendingJoin entry =
        asking
            .get()
            .withOffer(new DurableClusterState.Pledge(welcome.cluster(), welcome.members()));
    if (!ctx.isAlone() && !entry.force()) {
      ctx.pendingJoin = Optional.of(entry.at(PendingJoin.Phase.LEAVING, ctx.now + TIMEOUT_MILLIS));
      ctx.seek = welcome.members(); // Lets the join resume if this node crashes after leaving.
      proposer.submit(new RosterChange.Remove(ctx.self.id(), RemovalReason.LEFT), 0);
    } else {
      ready(entry);
    }
  }

  private void ready(PendingJoin entry) {
    ctx.pledge = entry.offer();
    ctx.pendingJoin = Optional.of(entry.at(PendingJoin.Phase.READY, ctx.now + TIMEOUT_MILLIS));
    tick();
  }

  void refused(ClusterMember by, ClusterMessage.JoinRefused sorry) {
    asking(by.name()).ifPresent(e -> fail(e, sorry.refusal(), by.name() + ": " + sorry.why()));
  }

  // The member's side.

  void onRequest(ClusterMember who) {
    if (!ctx.reachesMajority()) {
      String why = ctx.roster().exists() ? proposer.noMajority() : "it is not in a cluster yet";
      ctx.send(who.name(), new ClusterMessage.JoinRefused(ClusterError.NO_QUORUM, why));
      return;
    }
    boolean crossing = asking(who.name()).isPresent();
    if (crossing && ctx.self.id().compareTo(who.id()) < 0) { // Each wants to join the other.
      PendingJoin given = ctx.pendingJoin.orElseThrow();
      ctx.pendingJoin = Optional.empty();
      ctx.answer(given.request());
    }
    if (ctx.pendingJoin.isPresent()) {
      ctx.send(
          who.name(),
          new ClusterMessage.JoinRefused(ClusterError.BUSY, "it is joining another cluster"));
      return;
    }
    ctx.send(
        who.name(),
        new ClusterMessage.JoinOffer(
            ctx.roster().cluster(),
            ctx.roster().members().stream().map(ClusterMember::name).toList()));
  }

  void ready(ClusterMember who, String cluster) {
    if (!ctx.roster().exists()
        || !ctx.roster().cluster().equals(cluster)
        || ctx.pendingJoin.isPresent()) {
      return;
    }
    if (ctx.roster().has(who.id())) {
      ctx.sendRoster(who);
    } else if (ctx.reachesMajority()) {
      proposer.submit(new RosterChange.Add(who), 0);
    }
  }
}
