package io.sentinelha.core.engine.bundled;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Candidacy;
import io.sentinelha.core.engine.failover.FailoverInhibitors;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.failover.MasterReelection;
import io.sentinelha.core.engine.failover.RoleCommands;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a lossless group writable between failovers: starts a view change when the master leads no
 * term, reattaches servers, and adds replicas to the replica set. The servers reject stale
 * commands, so the delays here only avoid duplicate work. A voter leaves its leader time to get
 * from the promises to LEAD, because a second election would interrupt it.
 */
record BundledMaintenance(EngineContext ctx, MonitoredMaster master) {

  /** How long a wrong state is left alone, since a leader may be about to correct it. */
  private static final long GRACE_MILLIS = 200;

  private static final long FRESH_MILLIS = 100;
  private static final long REPEAT_MILLIS = 500;

  public void run() {
    if (!master.isIdle()) {
      return;
    }
    if (master.nodes().stream().allMatch(this::isInPlace) && !master.isDown()) {
      master.electionTimer.cancel();
      master.replicas().forEach(replica -> replica.roleRetry.reset());
      return;
    }
    List<DataNode> reachable = ServerViews.reachable(master);
    learnEpoch(reachable);
    if (master.isDown()) {
      return;
    }
    Optional<View> led = ServerViews.ledBy(master, master.node());
    long epoch = Math.max(master.configEpoch.value(), led.map(v -> v.term().epoch()).orElse(0L));
    boolean needsViewChange =
        reachable.stream().anyMatch(node -> node.info().lossless().fencedIn() > epoch)
            || (Fencing.isManaged(master)
                ? led.isEmpty()
                : Fencing.of(master) == Fencing.PROMISES && isReadyForFirstView(reachable));
    if (needsViewChange) {
      reelect(reachable);
      return;
    }
    master.electionTimer.cancel();
    for (DataNode node : reachable) {
      if (node.info().lossless().fencedIn() != 0 && node.followsMaster() && isDue(node)) {
        send(node, new LinkRequest.FenceReplica(epoch, false));
      }
      if (led.isPresent()) {
        reattach(node);
        admit(node, led.get());
      }
    }
  }

  /** Supervisors that lost their state must not start below the epochs that servers have seen. */
  private void learnEpoch(List<DataNode> reachable) {
    for (DataNode node : reachable) {
      long ranked =
          Math.max(ServerViews.rank(node).term().epoch(), node.info().lossless().fencedIn());
      long epoch = Math.max(ServerViews.promised(node).epoch(), ranked);
      if (epoch > ctx.currentEpoch.value() && ctx.currentEpoch.believes(epoch)) {
        ctx.durability.whenSaved(ctx.durability.change(), List.of(master.adopt(new Epoch(epoch))));
      }
    }
  }

  /** The master confirms writes without a view, and all servers that answer are in its term. */
  private boolean isReadyForFirstView(List<DataNode> reachable) {
    Rank start = ServerViews.rank(master.node()).at(0);
    return !start.equals(Rank.NONE)
        && master.node().role.reported == Role.PRIMARY
        && reachable.size() > master.settings().enforcedGuard().syncReplicas()
        && reachable.stream().allMatch(node -> ServerViews.rank(node).at(0).equals(start));
  }

  private void reelect(List<DataNode> reachable) {
    DataNode current = master.node();
    if (ServerViews.promised(current).epoch() == master.votes.epoch().value()) {
      master.electionTimer.masterPromised(master.votes.epoch().value(), ctx.now);
    }
    long voters =
        1 + master.peerStates().stream().filter(p -> !p.isDown() && p.peer.link.isOpen()).count();
    boolean mayBeReplaced =
        reachable.stream()
            .anyMatch(n -> ServerViews.rank(n).compareTo(ServerViews.rank(current)) > 0);
    if (voters < Math.max(Ballot.majority(master.voters()), master.settings().quorum())
        || !ServerViews.hasQuorum(master)
        || (mayBeReplaced && new FailoverInhibitors(ctx, master).restraint().isPresent())) {
      master.electionTimer.blocked();
    } else if (new Candidacy(ctx, master).isDue(GRACE_MILLIS)) {
      if (current.hasInfoSince(FRESH_MILLIS)) {
        new MasterReelection(ctx, master).start();
      } else {
        current.scheduleInfo(); // A leader may have finished since the last INFO.
      }
    }
  }

  /** Makes a server a replica of the master, which is known to lead the latest term. */
  private void reattach(DataNode node) {
    boolean isReplica = node.role.reported == Role.REPLICA;
    boolean mayStayDetached =
        master.isDetached(node)
            && master.node().info().attached().size()
                >= master.settings().enforcedGuard().syncReplicas();
    if (node == master.node() || node.isReplicaOfMaster() || mayStayDetached) {
      node.roleRetry.reset();
      return;
    }

    long from = node.roleRetry.neededSince(ctx.now) + (1 + master.peersAhead()) * GRACE_MILLIS;
    if (!ctx.isDue(from) || !node.roleRetry.isDue(ctx.now) || node.info().isLoading()) {
      return;
    }
    if (node.info().receivedAt() < from) {
      node.scheduleInfo();
    } else if (node.link.canSend(1)) {
      new RoleCommands(ctx, master).replicaOf(node, master.node());
      node.roleRetry.sent(ctx.now);
      EventName event = isReplica ? EventName.FIX_SLAVE_CONFIG : EventName.CONVERT_TO_SLAVE;
      master.events.publish(event, node);
    }
  }

  /** Asks the master to add a server that has caught up, or to update its address. */
  private void admit(DataNode node, View led) {

    List<Member> members = led.newestSet().members();
    boolean hasCaughtUp =
        node.info()
                .report()
                .flatMap(Report::view)
                .filter(v -> v.term().equals(led.term()))
                .isPresent()
            && (node == master.node() || node.info().status().isUp());
    if (!hasCaughtUp || !isDue(master.node()) || isInPlace(node)) {
      return;
    }
    Member member = ServerViews.asMember(master, node, members);
    if (!members.contains(member)) {
      send(master.node(), new LinkRequest.AddMember(member));
    }
  }

  private boolean isDue(DataNode node) {
    return node.link.canSend(2) && ctx.now >= node.task.requestedAt + REPEAT_MILLIS;
  }

  private void send(DataNode node, LinkRequest request) {
    node.task.requestedAt = ctx.now;
    node.send(request);
    node.requestInfo();
  }

  /** Whether a server is a member in the term that the master leads, and is attached to it. */
  private boolean isInPlace(DataNode node) {

    Report leader = master.node().info().report().filter(Report::leading).orElse(null);
    Report own = node.info().report().orElse(null);
    return leader != null
        && own != null
        && own.promised().equals(leader.promised())
        && node.info().lossless().fencedIn() == 0
        && (node == master.node()
            || (node.isReplicaOfMaster() && master.node().info().attached().contains(node.address)))
        && leader
            .view()
            .filter(view ->
                view.newestSet().members().contains(new Member(own.id(), node.address.toString())))
            .isPresent();
  }

  /** Whether a replica's INFO is needed often, because it does not confirm writes yet. */
  public boolean isAwaited(DataNode replica) {
    return master.settings().isLossless()
        && replica.info().report().isPresent()
        && !isInPlace(replica);
  }
}
