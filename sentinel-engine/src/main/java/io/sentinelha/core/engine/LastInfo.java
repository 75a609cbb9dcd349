package io.sentinelha.core.engine;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A node's last INFO reply, and what the earlier ones add to it. The engine and its view both hold
 * this.
 *
 * @param replicas those in the reply, under the addresses by which the group knows them
 * @param data as in the last reply that did not come while the node was loading
 * @param promotedAt when this process was seen to change from replica to master; {@link
 *     EngineTime#NEVER} if it was not
 */
public record LastInfo(
    long receivedAt,
    NodeInfo reply,
    ReplicaStatus status,
    Replicas replicas,
    long lastLoadingAt,
    FullSync fullSync,
    NodeData data,
    long promotedAt)
    implements NodeFacts {

  /**
   * What a node has last reported as a replica. A master omits those fields, so a promoted replica
   * keeps its priority and the master that it replicated from.
   *
   * @param linkDownMillis 0 if the link is up; negative if it has not been up since the start
   * @param offset on a master, its own
   * @param masterLostWrites the replica keeps its data because its master restarted with less
   * @param isIncomplete the replica had to skip a command of its master
   */
  public record ReplicaStatus(
      Optional<Endpoint> master,
      boolean isUp,
      long linkDownMillis,
      int priority,
      long offset,
      boolean announced,
      boolean masterLostWrites,
      boolean isIncomplete) {}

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

  public static final int DEFAULT_PRIORITY = 100;

  public static final LastInfo NONE =
      of(
          EngineTime.NEVER,
          NodeInfo.NONE,
          new ReplicaStatus(Optional.empty(), false, 0, DEFAULT_PRIORITY, 0, true, false, false));

  /** A reply without earlier ones, as another supervisor has passed it on. */
  public static LastInfo of(long receivedAt, NodeInfo reply, ReplicaStatus status) {
    return new LastInfo(
        receivedAt,
        reply,
        status,
        reply.replication().attached(),
        EngineTime.NEVER,
        FullSync.NONE,
        NodeData.UNKNOWN,
        EngineTime.NEVER);
  }

  public LastInfo updatedBy(
      NodeInfo next,
      Endpoint address,
      UnaryOperator<Endpoint> canonical,
      Endpoint groupMaster,
      LastInfo ofMaster,
      boolean isLossless,
      boolean hasSkipped,
      long now) {
    boolean isSameProcess = next.isFrom(runId());
    long promoted = isReplica() ? now : promotedAt;
    NodeData updated =
        data.updatedBy(
            next, isSameProcess && !(isLossless && next.isMaster() && hasSyncedUnseen(next)));
    return new LastInfo(
        now,
        next.completedBy(reply),
        statusAfter(next, canonical, groupMaster, hasSkipped),
        next.replication().attached().renamed(canonical),
        next.isLoading() ? now : lastLoadingAt,
        fullSyncAfter(next, address, ofMaster),
        isLossless && next.upstream().link().downSeconds() < 0
            ? updated.trustingWrites(next)
            : updated,
        next.isMaster() && isSameProcess ? promoted : EngineTime.NEVER);
  }

  private ReplicaStatus statusAfter(
      NodeInfo next, UnaryOperator<Endpoint> canonical, Endpoint groupMaster, boolean hasSkipped) {
    Upstream upstream = next.upstream();
    Optional<Endpoint> master = upstream.link().master().map(canonical).or(this::replicatesFrom);
    long replicaOffset = upstream.offset().orElse(offset());
    // A promoted replica no longer reports its refusal, which holds as long as it has data.
    boolean stillRefuses =
        masterLostWrites()
            && next.isMaster()
            && master.equals(Optional.of(groupMaster))
            && next.keys().orElse(0) > 0;
    return new ReplicaStatus(
        master,
        upstream.link().up().orElse(status.isUp),
        upstream.link().downSeconds() * 1_000,
        upstream.priority().orElse(priority()),
        next.isMaster()
            ? next.history().map(own -> Math.max(0, own.offset())).orElse(replicaOffset)
            : replicaOffset,
        upstream.announced().orElse(status.announced),
        upstream.link().masterLostWrites() || stillRefuses,
        upstream.isIncomplete() || hasSkipped);
  }

  /** Whether a stock server was promoted with other data than this reply shows. */
  private boolean hasSyncedUnseen(NodeInfo later) {
    if (history().isEmpty() || later.history().isEmpty() || later.report().isPresent()) {
      return false;
    }
    History seen = history().get();
    History own = later.history().get();
    return own.forkedAt() > 1
        && !own.id().equals(seen.id())
        && !(own.previousId().equals(seen.id()) && own.forkedAt() - 1 == seen.offset());
  }

  private FullSync fullSyncAfter(NodeInfo next, Endpoint address, LastInfo master) {
    // A sync that finished between two replies has changed the replication ID or the offset.
    boolean hasEnded =
        next.isMaster() || next.upstream().link().isUp() || !next.history().equals(history());
    FullSync state = hasEnded ? FullSync.NONE : fullSync;
    // A master with another ID may have restarted, and forgotten a sync that it had accepted.
    boolean isUnconfirmed = state == FullSync.REQUESTED || state == FullSync.REFUSED;
    if (isUnconfirmed && master.receivedAt >= receivedAt) {
      if (master.attached().contains(address)) {
        state = FullSync.ACCEPTED;
      } else if (master.history().map(History::id).equals(history().map(History::id))) {
        // The master may list a replica under another address.
        state = master.replicas.synchronizing().isEmpty() ? FullSync.REFUSED : FullSync.NONE;
      } else if (state == FullSync.REFUSED) {
        state = FullSync.NONE;
      }
    }
    if (state == FullSync.REFUSED && (!next.isSyncing() || next.isLoading())) {
      state = FullSync.NONE;
    }
    return state == FullSync.NONE && next.isSyncing() ? FullSync.REQUESTED : state;
  }

  /** Whether the node tells how far its replication stream has come. */
  public boolean hasOffset() {
    return history().filter(own -> own.offset() != History.NO_OFFSET).isPresent();
  }

  /** Drops what referred to the previous master. */
  public LastInfo afterSwitch() {
    return new LastInfo(
        receivedAt,
        reply,
        new ReplicaStatus(
            status.master,
            status.isUp,
            status.linkDownMillis,
            status.priority,
            status.offset,
            status.announced,
            false,
            status.isIncomplete),
        new Replicas(replicas.all(), replicas.synchronizing(), replicas.silent(), -1),
        lastLoadingAt,
        fullSync,
        data,
        promotedAt);
  }

  public List<Endpoint> attached() {
    return replicas.all();
  }

  public Optional<Endpoint> replicatesFrom() {
    return status.master;
  }

  /** Whether it names this master, or did before its promotion. */
  public boolean replicatesFrom(Endpoint master) {
    return status.master.equals(Optional.of(master));
  }

  public long linkDownMillis() {
    return status.linkDownMillis;
  }

  public int priority() {
    return status.priority;
  }

  public long offset() {
    return status.offset;
  }

  public boolean masterLostWrites() {
    return status.masterLostWrites;
  }

  public boolean isIncomplete() {
    return status.isIncomplete;
  }

  /** Whether the replica began a full sync, and still has the data from before it. */
  public boolean inFullSync() {
    return fullSync == FullSync.REQUESTED || fullSync == FullSync.ACCEPTED;
  }

  /** Whether the replica has not been linked to a master since it started. */
  public boolean wasNeverSynced() {
    return status.linkDownMillis < 0;
  }

  /** Whether it replicates now. A promoted replica keeps its last {@link ReplicaStatus#isUp}. */
  public boolean isLinked() {
    return isReplica() && status.isUp;
  }

  /** When its replication link was last up, to the second. */
  public long linkedUntil() {
    return isReplica() && !wasNeverSynced() ? receivedAt - status.linkDownMillis : EngineTime.NEVER;
  }

  @Override
  public boolean isKnown() {
    return receivedAt != EngineTime.NEVER;
  }

  @Override
  public Server server() {
    return reply.server();
  }

  @Override
  public Clients clients() {
    return reply.clients();
  }

  @Override
  public Memory memory() {
    return reply.memory();
  }

  @Override
  public Persistence persistence() {
    return reply.persistence();
  }

  @Override
  public Loading loading() {
    return reply.loading();
  }

  @Override
  public Replication replication() {
    return reply.replication();
  }

  @Override
  public Upstream upstream() {
    return reply.upstream();
  }

  @Override
  public Keyspace keyspace() {
    return reply.keyspace();
  }

  @Override
  public Lossless lossless() {
    return reply.lossless();
  }

  @Override
  public Handover handover() {
    return reply.handover();
  }

  @Override
  public Voting voting() {
    return reply.voting();
  }
}
