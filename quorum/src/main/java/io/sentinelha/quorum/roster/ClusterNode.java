package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.random.RandomGenerator;

/**
 * The membership state machine of one supervisor. It takes messages, commands and the time, and
 * returns effects; it does no I/O.
 *
 * <p>After each call, {@link #saved()} must be on disk before the effects of that call or a later
 * one leave the supervisor.
 */
public final class ClusterNode {

  /** A longer gap between ticks means that this node was paused, not that others were down. */
  private static final long GAP_MILLIS = 2_000;

  /** More epochs than the abandoned members can have used in the meantime. */
  private static final long EPOCH_JUMP = 100_000;

  private final ClusterContext ctx;
  private final RosterInstaller installer;
  private final PaxosProposer proposer;
  private final JoinProtocol join;
  private final ClusterFormation formation;
  private final Autoheal autoheal;

  public ClusterNode(
      ClusterMember self,
      ClusterPolicy policy,
      DurableClusterState saved,
      LocalSupervisor supervisor,
      RandomGenerator random,
      long now) {
    this.ctx = new ClusterContext(self, policy, saved, supervisor, random, now);
    this.installer = new RosterInstaller(ctx);
    this.proposer = new PaxosProposer(ctx, installer);
    this.join = new JoinProtocol(ctx, proposer);
    this.formation = new ClusterFormation(ctx, proposer, join);
    this.autoheal = new Autoheal(ctx, proposer);
    ctx.tickAt = now;
    if (!policy.discovers() && !ctx.roster().exists() && ctx.pledge.isEmpty()) {
      installer.bootstrap(supervisor.shared());
    }
  }

  public DurableClusterState saved() {
    return new DurableClusterState(
        ctx.acceptor, ctx.pledge, ctx.away, ctx.seek, ctx.former, ctx.silence);
  }

  public Roster roster() {
    return ctx.roster();
  }

  public ClusterStatus status() {
    return ClusterStatus.of(ctx);
  }

  /** No vote may be given in this epoch or an earlier one. */
  public Epoch floor() {
    return ctx.roster().floor().max(ctx.silence);
  }

  /** Whether an operator has forced this node to continue as the only member. */
  public boolean isForcedAlone() {
    return ctx.away && ctx.policy.discovers() && ctx.roster().members().size() == 1;
  }

  public boolean isChanging() {
    return ctx.acceptor.isChanging();
  }

  /** Returns and clears the pending effects, to be carried out in order. */
  public List<ClusterEffect> drain() {
    List<ClusterEffect> all = List.copyOf(ctx.outputs);
    ctx.outputs.clear();
    return all;
  }

  public boolean mayVote(String candidate, long electorate, Epoch epoch) {
    return epoch.isAfter(ctx.silence)
        && ctx.acceptor.mayVote(ctx.self.id(), candidate, electorate, epoch);
  }

  public void setPolicy(ClusterPolicy policy) {
    ctx.policy = policy;
    ctx.cleanAt = ctx.now;
  }

  public void tick(long now) {
    long gap = now - ctx.tickAt;
    ctx.now = now;
    ctx.tickAt = now;
    if (gap > GAP_MILLIS) {
      ctx.health.replaceAll((id, neighbour) -> neighbour.resetTimeout(now));
    }
    ctx.health.replaceAll((id, neighbour) -> neighbour.checkTimeout(now, ctx.policy.downAfter()));
    if (now >= ctx.heartbeatAt) {
      ctx.heartbeatAt = now + ctx.policy.heartbeatMillis();
      ctx.sendOthers(heartbeat());
    }
    proposer.tick();
    join.tick();
    autoheal.tick();
  }

  private ClusterMessage.Heartbeat heartbeat() {
    return new ClusterMessage.Heartbeat(
        ctx.roster().version(), ctx.supervisor.host(), ctx.supervisor.port(), ctx.downTimes());
  }

  /** Handles a message from another supervisor. */
  public void receive(long now, Envelope envelope) {
    ctx.now = Math.max(ctx.now, now);
    ClusterMessage message = envelope.message();
    ClusterMember from = envelope.from();
    boolean isSameCluster =
        ctx.roster().exists() && envelope.cluster().equals(ctx.roster().cluster());
    switch (message) {
      case ClusterMessage.Paxos agreement -> {
        boolean founding =
            !ctx.roster().exists()
                && envelope.cluster().isEmpty()
                && ctx.pendingJoin.isEmpty()
                && !ctx.away;
        if (isSameCluster || founding) {
          proposer.receive(from, agreement);
        }
        if (isSameCluster && agreement instanceof ClusterMessage.Agreed) {
          ctx.send(
              from.name(), heartbeat()); // Confirms the new version; a command may wait for it.
        }
      }
      case ClusterMessage.Heartbeat beat when isSameCluster -> onHeartbeat(from, beat);
      case ClusterMessage.Heartbeat _ -> {}
      case ClusterMessage.Install install -> install(from, install.roster(), isSameCluster);
      case ClusterMessage.Probe _ -> formation.onProbe(from);
      case ClusterMessage.ProbeReply reply ->
          formation.onProbeReply(from, envelope.cluster(), reply);
      case ClusterMessage.JoinRequest _ -> join.onRequest(from);
      case ClusterMessage.JoinOffer offer -> join.onOffer(from, offer);
      case ClusterMessage.JoinRefused refusal -> join.refused(from, refusal);
      case ClusterMessage.JoinReady ready -> join.ready(from, ready.cluster());
    }
    join.tick();
  }

  private void onHeartbeat(ClusterMember from, ClusterMessage.Heartbeat beat) {
    MemberHealth known = ctx.health.get(from.id());
    if (known == null) {
      if (beat.version() < ctx.roster().version()) { // The sender has missed its own removal.
        ctx.sendRoster(from);
      } else if (beat.version() > ctx.roster().version()) {
        // The sender joined while this node was down.

        ctx.send(from.name(), heartbeat());
      }
      return;
    }
    ctx.health.put(from.id(), known.onHeartbeat(ctx.now, beat));
    proposer.confirm();
    if (beat.version() < ctx.roster().version()) {
      autoheal.onOutdated(from);
    }
  }

  private void install(ClusterMember from, Roster roster, boolean isSameCluster) {
    Roster mine = ctx.roster();
    if (mine.exists() && roster.cluster().equals(mine.cluster())) {
      installer.next(roster);
      return;
    }
    if (isSameCluster && roster.has(ctx.self.id()) && !ctx.reachesMajority()) {
      installer.installForced(roster); // Another member without a majority was forced to continue.
      return;
    }
    Optional<Roster> later =
        ctx.former(roster.cluster())
            .map(AcceptorState::roster)
            .filter(known -> known.version() > roster.version());
    if (later.isPresent()) { // The sender has missed that this node left.
      ctx.send(from.name(), new ClusterMessage.Install(later.get()));
      return;
    }
    boolean pledged =
        ctx.pledge.filter(pledge -> pledge.cluster().equals(roster.cluster())).isPresent();
    boolean founded = !mine.exists() && ctx.pledge.isEmpty() && !ctx.away;
    if (roster.has(ctx.self.id()) && (pledged || founded)) {
      installer.enter(roster);
    }
  }

  /** Reports that the bus cannot reach a node. */
  public void unreachable(long now, NodeName node, String why) {
    ctx.now = Math.max(ctx.now, now);
    join.unreachable(node, why);
    ctx.announce("+cluster-unreachable", node + ": " + why);
  }

  /** Handles the node names that discovery returned. */
  public void onDiscovered(long now, List<NodeName> names) {
    ctx.now = Math.max(ctx.now, now);
    formation.found(names);
  }

  // Commands. Each is answered by an Answer effect with its request number.

  /** Joins the cluster of the target node. */
  public void join(long now, long request, NodeName target, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    join.join(request, target, force);
  }

  public void leave(long now, long request, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    ctx.seek = List.of();
    remove(request, ctx.self, RemovalReason.LEFT, force);
  }

  /** Removes another member. */
  public void forceLeave(long now, long request, NodeName name, boolean force) {
    ctx.now = Math.max(ctx.now, now);
    Optional<ClusterMember> member = ctx.roster().named(name);
    if (name.equals(ctx.self.name())) {
      ctx.answer(request, ClusterError.IGNORED, "");
    } else if (member.isEmpty()) {
      ctx.answer(request, ClusterError.NOT_IN_CLUSTER, name + " is not a member");
    } else {
      remove(request, member.get(), RemovalReason.FORCED, force);
    }
  }

  /**
   * Forms a new cluster without the unreachable members, although they are the majority. This is
   * safe only if they never return with their old state.
   *
   * @param token from {@link ClusterStatus}; it changes with the roster, so the command cannot be
   *     repeated by habit
   */
  public void forceNewCluster(long now, long request, NodeName name, String token) {
    ctx.now = Math.max(ctx.now, now);
    Optional<ClusterMember> member = ctx.roster().named(name);
    if (member.isEmpty()) {
      ctx.answer(request, ClusterError.NOT_IN_CLUSTER, name + " is not a member");
    } else if (ctx.reachesMajority() || !ctx.healthOf(member.get().id()).isDown()) {
      ctx.answer(
          request,
          ClusterError.BUSY,
          "a majority or that member is reachable: repeat the command without UNSAFE");
    } else if (!token.equals(ClusterStatus.token(ctx.roster()))) {
      ctx.answer(
          request,
          ClusterError.BUSY,
          "the UNSAFE token is wrong or outdated: see 'sentinel cluster status'");
    } else {
      Epoch beyond = new Epoch(ctx.supervisor.voted().value() + EPOCH_JUMP);
      List<ClusterMember> left =
          ctx.roster().members().stream()
              .filter(m -> m.id().equals(ctx.self.id()) || !ctx.healthOf(m.id()).isDown())
              .toList();
      RosterChange.Bootstrap founding =
          new RosterChange.Bootstrap(installer.newCluster(), left, ctx.roster().shared());
      Roster next = Roster.NONE.with(founding, beyond);
      left.stream()
          .filter(m -> !m.id().equals(ctx.self.id()))
          .forEach(m -> ctx.send(m.name(), new ClusterMessage.Install(next)));
      installer.installForced(next);
      ctx.answer(request);
    }
  }

  private void remove(long request, ClusterMember who, RemovalReason why, boolean force) {
    int left = ctx.roster().members().size() - 1;
    int quorum = ctx.supervisor.highestQuorum();
    if (left < 1) {
      ctx.answer(request, ClusterError.NOT_IN_CLUSTER, "this node is the only member");
    } else if (!ctx.reachesMajority()) {
      ctx.answer(request, ClusterError.NO_QUORUM, proposer.noMajority());
    } else if (left < quorum && !force) {
      ctx.answer(
          request,
          ClusterError.QUORUM_TOO_HIGH,
          "a master has a quorum of %s, but only %s members would remain:".formatted(quorum, left)
              + " lower it with SENTINEL SET <master> quorum, or use FORCE");
    } else if (ctx.roster().isMixed() && !force) {
      ctx.answer(
          request,
          ClusterError.MIXED,
          "Redis Sentinels also vote here and would keep counting "
              + who.id()
              + ": use FORCE, then send SENTINEL RESET to each of them, 30 seconds apart, and"
              + " SENTINEL CLUSTER FORGET with that id to a member");
    } else {
      proposer.submit(new RosterChange.Remove(who.id(), why), request);
    }
  }

  /** Changes the settings that all members share. */
  public void updateSettings(long now, long request, SortedMap<String, Optional<String>> changes) {
    ctx.now = Math.max(ctx.now, now);
    if (!ctx.reachesMajority()) {
      String why =
          ctx.roster().exists() ? proposer.noMajority() : "this node is not in a cluster yet";
      ctx.answer(request, ClusterError.NO_QUORUM, why);
    } else {
      proposer.submit(new RosterChange.UpdateSettings(changes), request);
    }
  }

  /** Updates members with an outdated roster now, without waiting for autoheal. */
  public void heal(long now) {
    ctx.now = Math.max(ctx.now, now);
    autoheal.heal();
  }

  /** Reports the ids of the live supervisors that vote by Redis Sentinel's rules. */
  public void observeVoters(long now, Collection<String> plain) {
    ctx.now = Math.max(ctx.now, now);
    autoheal.observeVoters(plain);
  }

  /** Stops counting a voter that is not a member. */
  public void forget(long now, long request, String id) {
    ctx.now = Math.max(ctx.now, now);
    RosterChange change = new RosterChange.RemoveVoter(id);
    Optional<String> objection = ctx.roster().validate(change);
    if (objection.isPresent()) {
      ctx.answer(request, ClusterError.NOT_IN_CLUSTER, objection.get());
    } else if (!ctx.reachesMajority()) {
      ctx.answer(request, ClusterError.NO_QUORUM, proposer.noMajority());
    } else {
      proposer.submit(change, request);
    }
  }

  /** Enables or disables discovery; the choice survives a restart. */
  public void setDiscovery(boolean enabled) {
    ctx.away = !enabled;
  }
}
