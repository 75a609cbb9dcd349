package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.model.Provenance.Evidence;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the evidence that changes a node's {@link Provenance}: whether it belongs to the group, and
 * whether it holds the only copy of the group's data. REPLICAOF erases a node, so a guess is not
 * enough for either. A test that a comment names has the scenario of that condition.
 */
public record ProvenanceRules(DataNode master, Map<Endpoint, DataNode> replicas) {

  /**
   * Whether a sync from the other node would erase data that the other was seen to start without.
   */
  public static boolean holdsOnlyCopyFor(DataNode node, DataNode other) {
    return (node.provenance().holdsOnlyCopy() && !other.provenance().holdsOnlyCopy())
        || (!other.isConfiguredMaster() && isMissingFrom(other, node.data()));
  }

  /** The first step for any node's INFO reply, before it is compared with the others. */
  void reported(DataNode node, LastInfo before) {
    LastInfo info = node.info();
    if (!info.runId().equals(before.runId())) {
      if (!before.runId().isEmpty()) {
        node.observe(Evidence.RESTARTED);
      }
    } else if (info.isReplica()) {
      node.observe(Evidence.REPORTED_REPLICA_ROLE);
    } else if (before.data().wasEmptied() && info.hasSyncedSince(before)) {
      node.observe(Evidence.SYNCED_JUST_BEFORE_PROMOTION);
    }
  }

  void masterReported(LastInfo before) {
    master.observe(Evidence.RELATED_TO_MASTER);
    // The replicas that answered while the master was loading could not be compared with it.
    // Until their next INFO, an unrelated server among them would be erased.
    // LeftAloneTest.anUnrelatedServerIsNotErasedBeforeTheMasterHasLoadedItsData
    if (before.data().keys().isEmpty()) {
      replicas.values().forEach(this::compareWithMaster);
    }
    replicas.values().forEach(this::spareIfMasterStartedEmpty);
  }

  /** Ends or begins a replica's hold of the only copy. */
  void compareData(DataNode replica, LastInfo before) {
    if (hasNothingToLose(replica, before)) {
      replica.observe(Evidence.NOTHING_TO_LOSE);
    }
    spareIfMasterStartedEmpty(replica);
  }

  /**
   * An empty replica takes over at the deadline, and later the former master returns with the data.
   * By then the successor has keys of its own, so the only copies are marked before the switch.
   * EmptyPromotionTest.theNodesThatReturnKeepTheirData
   */
  void masterWillBe(DataNode next) {
    for (DataNode node : Stream.concat(Stream.of(master), replicas.values().stream()).toList()) {
      if (node != next) {
        node.observe(
            holdsOnlyCopyFor(node, next)
                ? Evidence.MASTER_LACKS_ITS_DATA
                : Evidence.NOTHING_TO_LOSE);
      }
    }
    next.observe(Evidence.NOTHING_TO_LOSE);
  }

  /** Until the master has reported its data, a member would look like any other server. */
  void compareWithMaster(DataNode node) {
    if (node.info().isLoading()) {
      return;
    }
    // If a replica copies an unrelated server and is then promoted, the two share a replication ID.
    // That must not make the server a member, which would be erased.
    // LeftAloneTest.aReplicaThatCopiedAnUnrelatedServerNeitherEndsTheWaitNorMakesThatServerAMember
    boolean isUnrelatedMaster = node.provenance().isUnrelated() && !node.info().isReplica();
    boolean isRelated =
        (node.info().isReplica() && node.followsMaster())
            || (!isUnrelatedMaster && node.data().sharesIdWith(master.data()));
    if (isRelated || node.provenance().isMember()) {
      node.observe(Evidence.RELATED_TO_MASTER);
      node.ownReplicas = node.info().attached();
    } else if (master.data().keys().isPresent()) {
      // Other keys alone prove nothing: a replica that restarts as a master takes writes too, and
      // must be demoted. Only a link to a server outside the group shows that it belongs elsewhere.
      // RoutinesTest.aReplicaThatReturnsAsAMasterAndIsWrittenToIsDemoted
      boolean isUnrelated = node.data().hasKeys() && (isUnrelatedMaster || isLinkedOutside(node));
      node.observe(isUnrelated ? Evidence.LINKED_ELSEWHERE : Evidence.NO_RELATION_SHOWN);
    }
  }

  private boolean isLinkedOutside(DataNode node) {
    LastInfo info = node.info();
    // A link that breaks does not bring an unrelated replica into the group.
    // ProvenanceRulesTest.anUnrelatedReplicaStaysUnrelatedWhileItsLinkIsDown
    if (info.isReplica() && !info.replicationUp() && !node.provenance().isUnrelated()) {
      return false;
    }
    Stream<Endpoint> linked =
        info.isReplica() ? info.replicatesFrom().stream() : info.attached().stream();
    // A member's own replica reconnects after the member's restart, and is no sign of another
    // group.
    // LeftAloneTest.aReplicaThatForgotItsMasterIsNotUnrelatedBecauseOfItsOwnReplica
    return linked.anyMatch(at -> !isKnown(at) && !node.ownReplicas.contains(at));
  }

  private boolean isKnown(Endpoint address) {
    return address.equals(master.address) || replicas.containsKey(address);
  }

  private boolean hasNothingToLose(DataNode replica, LastInfo before) {
    LastInfo info = replica.info();
    NodeData data = replica.data();
    boolean hasJustStarted = !before.runId().isEmpty() && !before.runId().equals(info.runId());
    boolean hasLostCopy =
        hasJustStarted && !info.isLoading() && data.stats().load() == KeyStats.Load.NOTHING;
    // A replica that kept the mark after copying an emptied master could erase the one with the
    // real data. A shared replication ID is not enough: the master may have loaded an old snapshot.
    // OnlyCopyTest.aReplicaThatCopiedTheEmptiedMasterBetweenTwoPollsHoldsNoOnlyCopy
    // OnlyCopyTest.aFormerMasterHoldsTheOnlyCopyUntilTheMasterHasAllOfIt
    if (hasLostCopy || data.isEmpty() || data.isContainedIn(master.data())) {
      return true;
    }
    // The INFO that shows a sync just before the promotion may come after the failover. Towards
    // other nodes the master still counts as empty, because its source may have been empty too.
    // OnlyCopyTest.aSyncJustBeforeThePromotionLeavesNoOnlyCopy
    return master.provenance().hasSyncedUnseen() && continues(master, data);
  }

  /** Whether the replica has data that the master has restarted without. */
  boolean provesLoss(DataNode replica) {
    return master.restartTracker.provesLoss(replica.address, replica.data(), master.data())
        && !mayHaveCopiedMaster(replica);
  }

  /**
   * A restarted master takes a new replication ID when its first replica attaches, so an INFO from
   * before that cannot tell its copy from older data.
   */
  boolean mayHaveCopiedMaster(DataNode replica) {
    NodeData data = replica.data();
    // The copy would pass for keys of another history, and a healthy master would be replaced.
    // QuickMasterRestartTest.aReplicaThatHasCopiedTheRestartedMasterProvesNoLoss
    boolean wasLinkedSince =
        replica.followsMaster() && replica.info().linkedUntil() >= master.info().receivedAt();
    return master.data().history().filter(own -> data.hasId(own.id())).isPresent()
        || (wasLinkedSince && !data.hasIdOf(master.restartTracker.before()));
  }

  private void spareIfMasterStartedEmpty(DataNode replica) {
    // Without a role, it gets no replica until a leader has compared all servers. The winner may
    // rightly lack this replica's keys.
    // StockFilesTest.aReplicaWithDeletedKeysGetsItsRoleBack
    if (master.isStockLossless() && master.info().isReplica()) {
      return;
    }
    // The master restarts empty, and stays because the replica with the data cannot be promoted.
    // That replica must not be sent to it, until another copy has become the master.
    // LeftAloneTest.theOnlyCopyIsNoLongerSparedOnceAnotherCopyIsTheMaster
    if (replica.hasKeysUnlike(master) && provesLoss(replica)) {
      replica.observe(Evidence.MASTER_LACKS_ITS_DATA);
    }
  }

  /**
   * The keys that the next master has taken since its promotion do not count, because news of a
   * failover may come late. A node that has never reported its data counts until it does.
   */
  private static boolean isMissingFrom(DataNode next, NodeData data) {
    // It may have synchronized since it was seen empty; it then took over a replication ID.
    boolean mayHaveSynced =
        DataOrder.of(next.data(), data) != DataOrder.EMPTY && continues(next, data);
    boolean lacksData =
        (next.data().wasEmptied() && !mayHaveSynced) || next.provenance().isUnrelated();
    return lacksData && !data.isEmpty() && !data.sharesIdWith(next.data());
  }

  /** Whether the node's previous replication ID is one of this data. */
  private static boolean continues(DataNode node, NodeData data) {
    return node.info().history().filter(own -> data.hasId(own.previousId())).isPresent();
  }
}
