package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.quorum.view.Report;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * A node's last INFO reply. Where the reply omits a field, an earlier value may remain: a promoted
 * replica keeps its priority and the master that it replicated from.
 *
 * @param report the state of a bundled server in the failover protocol
 * @param fencedIn the epoch of REPLICATION FENCE; 0 if the node is not fenced
 * @param goodReplicas -1 if not reported
 * @param attached the replicas that are connected to the node
 * @param refusesEmptyMaster the replica keeps its data because its master restarted empty
 * @param masterLostWrites the replica keeps its data because its master restarted with less
 * @param isIncomplete the replica had to skip a command of its master
 * @param isSettled see {@link NodeInfo#SETTLED_MILLIS}
 * @param isInCluster the node runs in cluster mode and rejects REPLICAOF
 * @param keys in all databases
 * @param isFailingOver the node has a pending FAILOVER command and rejects REPLICAOF
 * @param data as in the last reply that did not come while the node was loading
 * @param promotedAt when this process was seen to change from replica to master; {@link
 *     EngineTime#NEVER} if it was not
 * @param synchronizing the attached replicas that await or receive a full sync
 * @param silent the attached replicas that have missed an acknowledgement
 */
public record LastInfo(
    long receivedAt,
    String runId,
    String zone,
    Optional<History> history,
    Optional<Report> report,
    long fencedIn,
    int goodReplicas,
    List<Endpoint> attached,
    Optional<Endpoint> replicatesFrom,
    boolean replicationUp,
    long linkDownMillis,
    int priority,
    long offset,
    boolean announced,
    boolean refusesEmptyMaster,
    boolean masterLostWrites,
    boolean isIncomplete,
    boolean isLoading,
    long lastLoadingAt,
    FullSync fullSync,
    boolean isSettled,
    boolean isInCluster,
    OptionalLong keys,
    boolean isFailingOver,
    boolean isReplica,
    NodeData data,
    long promotedAt,
    List<Endpoint> synchronizing,
    List<Endpoint> silent) {

  /**
   * The state of a full sync that a replica has not finished. The replica's INFO is not enough to
   * know it: Redis reports a sync as soon as it has sent SYNC, even if the master then refuses, and
   * stops reporting one that broke off.
   */
  public enum FullSync {
    NONE,
    /** The replica reported a sync, and the master's INFO has not confirmed or refuted it yet. */
    REQUESTED,
    /** The master serves no sync. Valkey goes on reporting one while it repeats its request. */
    REFUSED,
    /** The master listed the replica during the sync. */
    ACCEPTED
  }

  private static final int DEFAULT_PRIORITY = 100;

  static final LastInfo NONE =
      new LastInfo(
          EngineTime.NEVER,
          "",
          "",
          Optional.empty(),
          Optional.empty(),
          0,
          -1,
          List.of(),
          Optional.empty(),
          false,
          0,
          DEFAULT_PRIORITY,
          0,
          true,
          false,
          false,
          false,
          false,
          EngineTime.NEVER,
          FullSync.NONE,
          false,
          false,
          OptionalLong.empty(),
          false,
          false,
          NodeData.UNKNOWN,
          EngineTime.NEVER,
          List.of(),
          List.of());

  /** Whether the node tells how far its replication stream has come. */
  public boolean hasOffset() {
    return history.filter(own -> own.offset() != History.NO_OFFSET).isPresent();
  }

  LastInfo updatedBy(
      NodeInfo reply,
      Endpoint address,
      UnaryOperator<Endpoint> canonical,
      Endpoint groupMaster,
      LastInfo ofMaster,
      boolean isLossless,
      boolean hasSkipped,
      long now) {
    Optional<Endpoint> master = reply.primary().map(canonical).or(() -> replicatesFrom);
    boolean isMaster = reply.role().equals(Optional.of(Role.PRIMARY));
    long replicaOffset = reply.replicaOffset().orElse(offset);
    // A promoted replica no longer reports its refusal, which holds as long as it has data.
    boolean stillKeepsMore =
        masterLostWrites
            && isMaster
            && master.equals(Optional.of(groupMaster))
            && reply.keys().orElse(0) > 0;
    boolean isSameProcess = reply.runId().orElse(runId).equals(runId);
    long promoted = isReplica ? now : promotedAt;
    NodeData updated =
        data.updatedBy(reply, isSameProcess && !(isLossless && isMaster && hasSyncedUnseen(reply)));
    return new LastInfo(
        now,
        reply.runId().orElse(runId),
        reply.zone(),
        reply.history().or(() -> history),
        reply.report(),
        reply.fencedIn(),
        reply.goodReplicas().orElse(-1),
        reply.replicas().stream().map(canonical).toList(),
        master,
        reply.linkUp().orElse(replicationUp),
        reply.linkDownSeconds() * 1_000,
        reply.priority().orElse(priority),
        isMaster
            ? reply.history().map(own -> Math.max(0, own.offset())).orElse(replicaOffset)
            : replicaOffset,
        reply.announced().orElse(announced),
        reply.refusesEmpty(),
        reply.keepsMore() || stillKeepsMore,
        reply.isIncomplete() || hasSkipped,
        reply.isLoading(),
        reply.isLoading() ? now : lastLoadingAt,
        fullSyncAfter(reply, address, ofMaster),
        reply.isLongUp(),
        reply.isInCluster(),
        reply.keys().isPresent() ? reply.keys() : keys,
        reply.isFailingOver(),
        reply.role().equals(Optional.of(Role.REPLICA)),
        isLossless && reply.linkDownSeconds() < 0 ? updated.trustingWrites(reply) : updated,
        isMaster && isSameProcess ? promoted : EngineTime.NEVER,
        reply.synchronizing().stream().map(canonical).toList(),
        reply.silent().stream().map(canonical).toList());
  }

  /** Whether a stock server was promoted with other data than this reply shows. */
  private boolean hasSyncedUnseen(NodeInfo later) {
    if (history.isEmpty() || later.history().isEmpty() || later.report().isPresent()) {
      return false;
    }
    History seen = history.get();
    History own = later.history().get();
    return own.forkedAt() > 1
        && !own.id().equals(seen.id())
        && !(own.previousId().equals(seen.id()) && own.forkedAt() - 1 == seen.offset());
  }

  private FullSync fullSyncAfter(NodeInfo reply, Endpoint address, LastInfo master) {
    // A sync that finished between two replies has changed the replication ID or the offset.
    boolean hasEnded =
        reply.role().equals(Optional.of(Role.PRIMARY))
            || reply.linkUp().orElse(false)
            || !reply.history().equals(history);
    FullSync state = hasEnded ? FullSync.NONE : fullSync;
    // A master with another ID may have restarted, and forgotten a sync that it had accepted.
    boolean isUnconfirmed = state == FullSync.REQUESTED || state == FullSync.REFUSED;
    if (isUnconfirmed && master.receivedAt >= receivedAt) {
      if (master.attached.contains(address)) {
        state = FullSync.ACCEPTED;
      } else if (master.history.map(History::id).equals(history.map(History::id))) {
        // The master may list a replica under another address.
        state = master.synchronizing.isEmpty() ? FullSync.REFUSED : FullSync.NONE;
      } else if (state == FullSync.REFUSED) {
        state = FullSync.NONE;
      }
    }
    if (state == FullSync.REFUSED && (!reply.isSyncing() || reply.isLoading())) {
      state = FullSync.NONE;
    }
    return state == FullSync.NONE && reply.isSyncing() ? FullSync.REQUESTED : state;
  }

  /** Whether it names this master, or did before its promotion. */
  public boolean replicatesFrom(Endpoint master) {
    return replicatesFrom.equals(Optional.of(master));
  }

  /** Whether the replica began a full sync, and still has the data from before it. */
  public boolean inFullSync() {
    return fullSync == FullSync.REQUESTED || fullSync == FullSync.ACCEPTED;
  }

  /** Whether the replica has not been linked to a master since it started. */
  public boolean wasNeverSynced() {
    return linkDownMillis < 0;
  }

  /** Whether it replicates now. A promoted replica keeps its last {@link #replicationUp}. */
  public boolean isLinked() {
    return isReplica && replicationUp;
  }

  /** When its replication link was last up, to the second. */
  public long linkedUntil() {
    return isReplica && !wasNeverSynced() ? receivedAt - linkDownMillis : EngineTime.NEVER;
  }

  /** Drops the fields that referred to the previous master. */
  LastInfo afterSwitch() {
    return new LastInfo(
        receivedAt,
        runId,
        zone,
        history,
        report,
        fencedIn,
        -1,
        attached,
        replicatesFrom,
        replicationUp,
        linkDownMillis,
        priority,
        offset,
        announced,
        refusesEmptyMaster,
        false,
        isIncomplete,
        isLoading,
        lastLoadingAt,
        fullSync,
        isSettled,
        isInCluster,
        keys,
        isFailingOver,
        isReplica,
        data,
        promotedAt,
        synchronizing,
        silent);
  }
}
