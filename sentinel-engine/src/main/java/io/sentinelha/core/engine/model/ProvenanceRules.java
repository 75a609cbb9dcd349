package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.model.Provenance.Evidence;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the evidence that changes a node's {@link Provenance}: whether it belongs to the group. A
 * test that a comment names has the scenario of that condition.
 */
record ProvenanceRules(DataNode master, Map<Endpoint, DataNode> replicas) {

  /** The first step for any node's INFO reply, before it is compared with the others. */
  void reported(DataNode node, LastInfo before) {
    LastInfo info = node.info();
    if (!info.runId().equals(before.runId()) && !before.runId().isEmpty()) {
      node.observe(Evidence.RESTARTED);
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
      boolean hasKeys = node.data().hasKeys();
      if (hasKeys && (isUnrelatedMaster || isLinkedOutside(node))) {
        node.observe(Evidence.LINKED_ELSEWHERE);
      } else {
        node.observe(
            hasKeys && hasOtherData(node) ? Evidence.HAS_OTHER_DATA : Evidence.NO_RELATION_SHOWN);
      }
    }
  }

  /**
   * A server of the group gets keys from a snapshot, which has its replication history, from an
   * append-only file, or from clients that take it for the master. Before Redis 7, a master does
   * not show what it has loaded.
   */
  private boolean hasOtherData(DataNode node) {
    KeyStats stats = node.data().stats();
    boolean mayHaveLoadedCopy =
        stats.load() == KeyStats.Load.UNKNOWN
            || node.data().inheritedOffset() > 0
            || (stats.load() == KeyStats.Load.DATA && stats.isAppendOnly());
    // RoutinesTest.aReplicaThatReturnsAsAMasterAndIsWrittenToIsDemoted
    boolean mayHaveClients =
        node.wasSeenEmpty() || node.provenance().past() != Provenance.Past.NEVER_MASTER;
    return !node.info().isReplica() && !mayHaveLoadedCopy && !mayHaveClients;
  }

  private boolean isLinkedOutside(DataNode node) {
    LastInfo info = node.info();
    // A link that breaks does not bring an unrelated replica into the group.
    // ProvenanceRulesTest.anUnrelatedReplicaStaysUnrelatedWhileItsLinkIsDown
    if (info.isReplica() && !info.status().isUp() && !node.provenance().isUnrelated()) {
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

  /** Whether the replica has data that the master has restarted without. */
  boolean provesLoss(DataNode replica) {
    RestartTracker restart = master.restartTracker;
    // A promotion forks the history too, and leaves the former master ahead.
    boolean isFollower =
        replica.info().isReplica()
            && replica.followsMaster()
            && !replica.data().hasIdOf(master.data());

    return (isFollower && restart.isPastSnapshot(replica.address, replica.data()))
        || (restart.provesLoss(replica.address, replica.data(), master.data())
            && !mayHaveCopiedMaster(replica));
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
}
