package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SavedCopy;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The data nodes of one group, and how they relate to each other. REPLICAOF erases a node, and a
 * failover discards writes, so the conditions here ask for evidence. A test that a comment names
 * has the scenario of that condition.
 */
public final class Topology {

  private final EngineContext ctx;
  private final NodeIndex index;
  private final GroupHandle group;
  private DataNode master;
  private final Map<Endpoint, DataNode> replicas = new LinkedHashMap<>();

  Topology(EngineContext ctx, NodeIndex index, GroupHandle group) {
    this.ctx = ctx;
    this.index = index;
    this.group = group;
    this.master = create(group.master, Role.PRIMARY);
  }

  private DataNode create(Endpoint address, Role assumed) {
    DataNode node = new DataNode(ctx, group, address, assumed);
    index.add(node);
    return node;
  }

  private void drop(DataNode gone) {
    gone.link.closeAll();
    index.remove(gone);
  }

  DataNode master() {
    return master;
  }

  Collection<DataNode> replicas() {
    return replicas.values();
  }

  Optional<DataNode> replica(Endpoint address) {
    return Optional.ofNullable(replicas.get(address));
  }

  /** Whether a node is known by this address. */
  public boolean has(Endpoint address) {
    return address.equals(master.address) || replicas.containsKey(address);
  }

  List<DataNode> nodes() {
    List<DataNode> all = new ArrayList<>(1 + replicas.size());
    all.add(master);
    all.addAll(replicas.values());
    return all;
  }

  /** The record of each node's copy, as it is saved. */
  public Map<Endpoint, SavedCopy> copies() {
    Map<Endpoint, SavedCopy> known = new LinkedHashMap<>();
    nodes().forEach(node -> known.put(node.address, node.copy.saved()));
    known.values().removeIf(copy -> copy.state() == CopyState.UNKNOWN);
    return known;
  }

  /** Maps an address to the one under which the same node is known; others are unchanged. */
  public Endpoint canonicalAddress(Endpoint at) {
    if (master.aliases.contains(at) && !has(at)) {
      return master.address;
    }
    if (ctx.names.isEmpty() || has(at)) {
      return at;
    }
    Endpoint place = ctx.names.placeOf(at);
    return nodes().stream()
        .map(n -> n.address)
        .filter(address -> ctx.names.placeOf(address).equals(place))
        .filter(address -> address.equals(master.address) || ctx.names.mayReferTo(at, address))
        .findFirst()
        .orElse(at);
  }

  /** The canonical address for a {@code host:port}, as in a replica set or a command. */
  public Optional<Endpoint> parse(String address) {
    return Endpoint.parse(address).map(this::canonicalAddress);
  }

  /** Whether the server at a replica's address belongs to another monitored group. */
  public boolean isAddressReassigned(DataNode replica) {
    // A pod is deleted, and its address goes to a pod of another group, which REPLICAOF would
    // erase. A server that replicates from this master has no data of its own to lose.
    // ConflictingRoleChangesTest.theMasterOfAnotherGroupAtAReplicasAddressIsLeftAlone
    return !replica.isConfiguredMaster()
        && !replica.isReplicaOfMaster()
        && index.belongsToOtherGroup(replica);
  }

  /** Whether an unrelated server has taken a replica's address. */
  public boolean isUnrelated(DataNode node) {
    return !node.isConfiguredMaster()
        && (node.provenance().isUnrelated() || isAddressReassigned(node));
  }

  /**
   * Whether a node that a reset has released is a master of its own, or replicates from one, or
   * from outside the group.
   */
  public boolean isSplitOff(DataNode node) {
    if (!node.isReleased() || node.info().receivedAt() == EngineTime.NEVER) {
      return false;
    }
    DataNode root = lastInChain(node);
    if (!root.isReleased() || root.task.beingPromoted) {
      return false;
    }
    return root.info().isReplica()
        ? root.info().status().isUp() && upstream(root).isEmpty()
        : root == node || root.isReachable();
  }

  /** The group's node that a replica replicates from, possibly under another name. */
  public Optional<DataNode> upstream(DataNode node) {
    LastInfo info = node.info();
    if (!info.isReplica()) {
      return Optional.empty();
    }
    return info.replicatesFrom()
        .flatMap(at -> at.equals(master.address) ? Optional.of(master) : replica(at))
        .filter(other -> other != node)
        .or(() -> info.status().isUp() ? masterWithIdOf(node) : Optional.empty());
  }

  private Optional<DataNode> masterWithIdOf(DataNode node) {
    return nodes().stream()
        .filter(n -> !n.info().isReplica() && node.data().hasIdOf(n.data()))
        .findFirst();
  }

  /** The node through which the master replicates from outside the group; it may be the master. */
  public Optional<DataNode> importer() {
    // An operator seeds the group from another server, perhaps through one of its replicas. The
    // master then reports the replica role, and a failover would cut the import off.
    // ManualRoleChangeTest.anImportThroughAnotherNodeOfTheGroupIsLeftAloneToo
    DataNode last = lastInChain(master);
    if (!last.info().isReplica() || upstream(last).isPresent()) {
      return Optional.empty();
    }
    boolean hasOutsideSource =
        last.info().replicatesFrom().filter(at -> at.isReachable() && !has(at)).isPresent();
    return hasOutsideSource ? Optional.of(last) : Optional.empty();
  }

  /**
   * The working master, other than the configured one, that the servers follow. That is where the
   * configured master replicates from, or if it is dead, all replicas that answer. If none answers,
   * they may have new addresses, so any attached replica counts. An empty master does not count
   * until it has been copied.
   */
  Optional<DataNode> followedNode(boolean masterAnswers) {
    if (replicas().stream().allMatch(r -> r.info().isReplica())) {
      return Optional.empty();
    }
    List<DataNode> reachable = replicas().stream().filter(DataNode::isReachable).toList();
    // An operator has switched roles by hand, or the supervisors start from an outdated file. Any
    // other successor would erase the writes that the followed node has taken since.
    // ManualRoleChangeTest.theNodeFromWhichAllOthersReplicateIsAdoptedWhateverItsPriority
    // RoutinesTest.supervisorsFollowServersThatStartInTheirFirstRoles
    List<DataNode> followers =
        masterAnswers
            ? List.of(master)
            : reachable.stream().filter(r -> r.info().isReplica()).toList();
    List<DataNode> roots =
        followers.isEmpty()
            ? reachable.stream()
                .filter(r -> !r.info().attached().isEmpty())
                .filter(r -> !isUnrelated(r) && !master.hasKeysUnlike(r))
                .toList()
            : followers.stream().map(this::lastInChain).distinct().toList();
    // Two roots are a split, in which neither speaks for the group. And a root that restarted empty
    // must not be adopted while a follower still has the keys, or that follower would copy it.
    return roots.stream()
        .filter(root -> roots.size() == 1 && root != master && root.isReachable())
        .filter(root -> !root.info().isReplica() && root.info().receivedAt() != EngineTime.NEVER)
        .filter(root -> followers.stream().noneMatch(node -> node.hasKeysUnlike(root)))
        .findFirst();
  }

  /** Follows a node's masters within the group. In a cycle, the result is one of its replicas. */
  private DataNode lastInChain(DataNode start) {
    DataNode node = start;
    for (int i = 0; i <= replicas.size() && node.info().isReplica(); i++) {
      node = upstream(node).orElse(node);
    }
    return node;
  }

  /**
   * Whether the master restarted without data that a replica still has, and could take over with.
   */
  public boolean hasLostData() {
    // A restarted master shows no keys until it has read its files, which may be complete.
    // ProofOfLossTest.aMasterThatIsLoadingMayHaveFoundTheData
    if (master.info().isLoading()) {
      return false;
    }
    // The master still answers INFO after it is marked as down. It must not come up again each time
    // that its reply is newer than the replica's.
    // ProofOfLossTest.theMastersNextInfoDoesNotVoidTheProof
    long infoAt = master.info().receivedAt();
    long since = master.isDown() ? Math.min(infoAt, master.health.downSince) : infoAt;
    for (DataNode replica : replicas.values()) {
      if (provenance().provesLoss(replica) && couldTakeOver(replica, since)) {
        return true;
      }
    }
    return false;
  }

  /** Whether this replica has data that the master has restarted without. */
  public boolean provesLoss(DataNode replica) {
    return !master.info().isLoading() && !isUnrelated(replica) && provenance().provesLoss(replica);
  }

  /** Without a successor that has the data, pausing the master would only add an outage. */
  private boolean couldTakeOver(DataNode replica, long since) {
    LastInfo info = replica.info();
    // A closed connection is not enough: the replica's promotion closes them all. The other
    // supervisors would then resume the master just before the switch discards its writes.
    // RestartFromSnapshotTest.theMasterStaysDownWhileTheReplicaWithTheProofIsReconnected
    boolean answers = !replica.isDown() && !replica.link.view().isLost(ctx.now);
    // A replica copies a restarted master within seconds, and then no longer has the data.
    // ProofOfLossTest.anInfoFromBeforeTheRestartProvesNothing
    // ProofOfLossTest.aReplicaThatIsLoadingMayHaveDroppedTheData
    boolean isInfoCurrent = !info.isLoading() && info.receivedAt() >= since;
    // No failover would choose a replica of priority 0, and an unrelated server has other data.
    // ProofOfLossTest.aReplicaOfPriorityZeroCannotTakeOver
    return answers && isInfoCurrent && info.priority() > 0 && !isUnrelated(replica);
  }

  private ProvenanceRules provenance() {
    return new ProvenanceRules(master, replicas);
  }

  /** Applies a node's INFO reply, except for the role in it. */
  public void applyInfo(DataNode node, NodeInfo reply, long now) {
    LastInfo before = node.info();
    // A promoted node no longer reports its link, so its copy would pass for the lost data.
    // OnlyCopyTest.aPromotedCopyOfAnEmptiedMasterDoesNotEraseTheOnlyCopy
    boolean isPromoted = before.isReplica() && reply.isMaster();
    if (isPromoted && provenance().mayHaveCopiedMaster(node)) {
      master.restartTracker.dismiss(node.address);
    }
    boolean leads = node == master && reply.isMaster();
    node.skips.reported(reply, before, leads, group.settings.isLossless());
    LastInfo info =
        before.updatedBy(
            reply,
            node.address,
            this::canonicalAddress,
            master.address,
            master.info(),
            group.settings.isLossless(),
            node != master && node.skips.lacksWrites(),
            now);
    node.apply(info, reply);
    ProvenanceRules provenance = provenance();
    provenance.reported(node, before);
    boolean lostMaster = before.status().isUp() && !info.status().isUp() && node.followsMaster();
    if (lostMaster || (info.masterLostWrites() && !before.masterLostWrites())) {
      master.scheduleInfo(); // The master may have been demoted, or restarted with less data.
    }
    if (node == master) {
      node.restartTracker.masterReported(info, reply.keyspace().changes(), now);
      if (node.feed.filter(feed -> feed.isUp()).isPresent()) {
        node.restartTracker.reset(); // A standby's head has copied the source since its start.
      }
      provenance.masterReported(before);
      return;
    }
    provenance.compareWithMaster(node);
    learnAlias(node, before);
    // A demotion discards a node's data, which may even be another application's.
    // LateCopyTest.aDemotedNodeProvesNoLoss
    boolean isDemoted = !before.isReplica() && before.runId().equals(info.runId());
    if ((isDemoted && info.isReplica() && node.followsMaster())
        || (info.status().isUp() && node.data().hasIdOf(master.data()))) {

      master.restartTracker.dismiss(node.address);
    }
  }

  /**
   * If the master lists a replica between two of its INFO replies that show the same working link,
   * that link leads to the master's process, whatever address the replica uses.
   */
  private void learnAlias(DataNode replica, LastInfo before) {
    LastInfo info = replica.info();
    // Supervisors that know the master by different addresses could not agree that it is down.
    // RoutinesTest.supervisorsThatKnowTheMasterByTwoAddressesFailItOverTogether
    if (before.isLinked()
        && info.isLinked()
        && before.replicatesFrom().equals(info.replicatesFrom())
        && info.replicatesFrom().filter(this::has).isEmpty()
        && replica.data().hasIdOf(master.data())
        && master.info().receivedAt() >= before.receivedAt()
        && master.info().attached().contains(replica.address)) {
      info.replicatesFrom().ifPresent(master.aliases::add);
      ctx.addressesChanged();
      replica.scheduleInfo();
    }
  }

  /**
   * Before a group's first election, no leader has promoted a replica, not even in an attempt that
   * failed.
   */
  void addReplica(Endpoint address, boolean hadElection) {
    DataNode replica = create(address, Role.REPLICA);
    // A leader promotes a replica, and everything restarts before the switch is saved. That node is
    // a master with other IDs, and yet a member.
    // LeftAloneTest.aNodeThatAFailedLeaderPromotedIsStillAMemberAfterEverythingRestarts
    if (hadElection) {
      replica.observe(Provenance.Evidence.DISCOVERED_AFTER_ELECTION);
    }
    replicas.put(address, replica);
  }

  void removeReplica(DataNode replica) {
    drop(replica);
    replicas.remove(replica.address);
  }

  void checkInvariants() {
    Invariants.require(!replicas.containsKey(master.address), "the master is no replica", master);
    Invariants.require(!master.isReleased(), "the master is not released", master);
  }

  /** Closes every link to the data nodes. */
  void dropAll() {
    nodes().forEach(this::drop);
    index.remove(group);
  }

  /** Forgets all nodes but these replicas, and starts again with a master. */
  void reset(Endpoint address, Set<DataNode> kept) {
    nodes().stream().filter(node -> !kept.contains(node)).forEach(this::drop);
    replicas.values().retainAll(kept);
    group.master = address;
    master = create(address, Role.PRIMARY);
  }

  /** The nodes keep their links, and the former master becomes a replica. */
  void moveTo(Endpoint to) {
    DataNode former = master;
    DataNode next = replica(to).orElseGet(() -> create(to, Role.PRIMARY));

    next.releasedAt = EngineTime.NEVER;
    master = next;
    group.master = to;
    replicas.remove(to);
    if (former.address.isReachable()) {
      replicas.put(former.address, former);
    } else {
      drop(former);
    }
    ctx.addressesChanged();
    next.assume(Role.PRIMARY, ctx.now);
    former.assume(Role.REPLICA, ctx.now);
    next.link.resetDownTimer(ctx.now);
  }
}
