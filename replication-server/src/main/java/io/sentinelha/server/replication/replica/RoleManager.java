package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.view.LosslessParticipant;
import io.sentinelha.server.replication.wire.IncomingRdb;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this server's role and its link to the master: connects and retries, applies full and
 * partial syncs, and performs promotion, demotion and fencing.
 */
public final class RoleManager implements MasterLinkOwner {

  private static final Logger log = LoggerFactory.getLogger(RoleManager.class);
  private static final String UNBLOCKED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private final ReplicationContext parts;
  private final CoordinatedFailover failover;
  private final DataEngine engine;
  private final ReplicaOfSetting replicaOf = new ReplicaOfSetting();
  private final EmptyMasterGuard emptyMasterGuard;

  private final MissedCommandTracker missedCommand;
  private final PsyncState psyncState;
  private final UnmanagedProtocol unmanaged;
  private final MasterConnector connector;
  private final ReplicaFetch fetch;
  private final MasterReconnectBackoff retries;
  private @Nullable Executor helper;
  private @Nullable MasterLink link;

  /** The failover protocol state of the current link; null unless it began with sync-replicas. */
  private @Nullable ViewFollower follower;

  /** Whether a FAILOVER is in progress, so that the handshake must promote the peer. */
  private boolean handsOver;

  private long lastSecondMillis;
  private long downSinceMillis;

  /** The offset last acknowledged on this link. */
  private long acknowledged;

  /** Whether the last acknowledgement was held back, because the files were not ready. */
  private boolean owesAck;

  public RoleManager(ReplicationContext parts) {
    this.parts = parts;
    this.engine = parts.engine();
    this.emptyMasterGuard = new EmptyMasterGuard(engine, parts.settings());

    this.psyncState = new PsyncState(parts);
    this.missedCommand = new MissedCommandTracker(engine);
    this.retries = new MasterReconnectBackoff(engine);
    this.unmanaged = new UnmanagedProtocol(parts, psyncState);
    this.connector = new MasterConnector(parts, psyncState);
    this.fetch = new ReplicaFetch(this, connector, parts, psyncState);
    this.failover = new CoordinatedFailover(engine, parts.history(), parts.replicas(), this);
  }

  public CoordinatedFailover failover() {
    return failover;
  }

  public void register(DataCommandRegistry registry) {
    registry.setting(replicaOf);
    new ReplicaCommands(parts, this).register(registry);
    registry.beforeStart(this::start);
    registry.cron(this::cron);
    parts.settings().syncReplicas.onChange(this::relink);
  }

  /**
   * Sets how to connect to a master.
   *
   * @param other a thread dedicated to loading the master's RDB
   */
  public void setDialer(ReplicationDialer dialer, Executor other) {
    connector.setDialer(dialer);
    helper = other;
  }

  /** Closes all links and cancels full syncs, at shutdown. */
  public void close() {
    connector.setDialer(null);
    closeLinks();
    parts.fullSyncs().close();
  }

  /** Reconnects after sync-replicas is toggled, because only then is the member ID sent. */
  private void relink() {
    boolean isOn = parts.settings().syncReplicas.value() > 0;
    if (isOn ? follower == null && isLinkUp() : follower != null) {
      reconnect();
    }
  }

  /** Reconnects now instead of at the next retry. */
  void reconnect() {
    closeLinks();
    retries.reset();
    connectSoon();
  }

  private void start() {
    engine.replica(replicaOf.master() != null);
    unmanaged.start();
  }

  // --- State ---

  /** Whether the master's command stream is being received. */
  public boolean isLinkUp() {
    MasterLink current = link;
    return current != null && current.isUp();
  }

  @Nullable MasterLink link() {
    return link;
  }

  @Nullable Master master() {
    return replicaOf.master();
  }

  /** When the link went down; 0 if it is up or has never been up. */
  long downSinceMillis() {
    return downSinceMillis;
  }

  public UnmanagedProtocol unmanaged() {
    return unmanaged;
  }

  /** Whether this replica keeps its data, because its master lacks them. */
  boolean hasRefusedMaster() {
    return unmanaged.hasRefusedMaster() || emptyMasterGuard.hasRefused();
  }

  ReplicaFetch fetch() {
    return fetch;
  }

  EmptyMasterGuard emptyMasterGuard() {
    return emptyMasterGuard;
  }

  public MissedCommandTracker missedCommand() {
    return missedCommand;
  }

  /** Whether the data is exactly that of the replication ID and offset. */
  public boolean isExact() {
    return !psyncState.isEstimated() && !missedCommand.isPartlyApplied();
  }

  /** The database that the master's stream has selected, for RDB files and the AOF. */
  public int database() {
    MasterLink current = isLinkUp() ? link : fetch.link();
    return current != null && current.isUp() ? current.database() : psyncState.database();
  }

  /** Adopts the position of the data loaded at start-up. */
  public void restored(SavedReplicationPosition position) {
    psyncState.restored(position);
  }

  /** Sends REPLCONF ACK if the link is up. */
  public void acknowledge() {
    MasterLink current = link;
    if (current != null && current.isUp()) {
      current.acknowledge();
    }
  }

  // --- Roles ---

  /**
   * Becomes a replica of the given master and lifts any fence. The data stays until a sync.
   *
   * @param byOperator whether an operator sent the command; only an operator overrides a refusal
   */
  void replicateFrom(Master master, boolean byOperator) {
    becomeReplicaOf(master, byOperator);
    unmanaged.liftFence();
  }

  private void becomeReplicaOf(Master master, boolean byOperator) {
    boolean wasMaster = !engine.isReplica();
    closeLinks();
    if (parts.participant().state().leading()) {
      parts.participant().stepDown();
      parts.replicas().disconnectAll();
    }
    if (wasMaster) {
      unmanaged.onDemotion();
    } else if (!master.sameAs(replicaOf.master())) {
      unmanaged.onOtherMaster();
    } else if (byOperator && hasRefusedMaster()) {
      parts.participant().leave();
      unmanaged.onOverride();
    }
    for (ServerClient client : engine.blocking().all()) {
      if (!engine.shutdown().isAwaitedBy(client)) {
        engine.blocking().unblock(client, UNBLOCKED);
        client.closeAfterReply();
      }
    }
    engine.replica(true);
    if (wasMaster) {
      psyncState.onDemotion();
    }
    replicaOf.master(master);
    retries.reset();
    emptyMasterGuard.onReplicaOf(byOperator);
    connectSoon();
  }

  /** Makes this replica a master, under a new replication ID. */
  public void promote() {
    if (!engine.isReplica()) {
      return;
    }
    closeLinks();
    unmanaged.onPromotion();
    replicaOf.master(null);
    handsOver = false;
    downSinceMillis = 0;
    emptyMasterGuard.reset();

    psyncState.onPromotion(isExact());
    missedCommand.clear();
    if (parts.settings().syncReplicas.value() > 0 && !parts.stream().exists()) {
      parts.stream().create(); // Offsets advance only while there is a backlog.
    }
    parts.replicas().disconnectAll();
    // Otherwise the backlog could expire before replicas connect.
    parts.replicas().restartBacklogTtl();
    parts.masterStream().selectAgain();
    engine.replica(false);
  }

  /** Becomes a replica of the target, and promotes it with PSYNC FAILOVER. */
  void failOverTo(String host, int port) {
    replicateFrom(new Master(host, port), false);
    handsOver = true;
  }

  /**
   * Fences this replica durably and disconnects from the master.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void fence(long epoch) throws IOException {
    unmanaged.raiseFence(epoch);
    closeMasterLink(); // Keep a running fetch: it may outlast one leader's attempt.
    log.warn(
        "fenced in epoch {} at offset {}: replication is stopped until the next REPLICAOF",
        epoch,
        parts.history().offset());
  }

  /**
   * Turns this master into a fenced replica.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void demote(long epoch, Master master) throws IOException {
    unmanaged.raiseFence(epoch);
    becomeReplicaOf(master, false);
    log.warn("demoted and fenced in epoch {} at offset {}", epoch, parts.history().offset());
  }

  /** Lifts the fence and reconnects to the configured master. */
  void unfence() {
    unmanaged.liftFence();
    reconnect();
  }

  /** Closes the links to the master and to the source of a fetch. */
  private void closeLinks() {
    fetch.end();
    closeMasterLink();
  }

  /** Closes the link to the master; the next retry opens it again if that is allowed. */
  public void closeMasterLink() {
    MasterLink current = link;
    if (current != null) {
      current.end();
    }
  }

  // --- Timers ---

  private void cron() {
    if (!engine.isReplica() || engine.keys().isLoading()) {
      return;
    }
    MasterLink current = link;
    if (current != null) {
      current.tick(MasterReconnectBackoff.SECOND * parts.settings().timeout.value());
    } else if (retries.isDue()) {
      connect();
    }
    fetch.tick();
    relink();
    if (owesAck) {
      acknowledge();
    }
    if (engine.now() - lastSecondMillis >= MasterReconnectBackoff.SECOND) {
      lastSecondMillis = engine.now();
      fetch.everySecond();
      MasterLink still = link;
      if (still != null) {
        still.everySecond();
      }
    }
  }

  private void connectSoon() {
    retries.now();
    engine.scheduler().after(1, this::connect);
  }

  private void connect() {
    Master master = replicaOf.master();
    if (master == null
        || !connector.isOpen()
        || link != null
        || (fetch.link() != null && parts.participant().isManaged())
        || !unmanaged.mayConnect()
        || engine.keys().isLoading()
        || !retries.isDue()) {
      return;
    }
    retries.began();
    log.info("Connecting to MASTER {}:{}", master.host(), master.port());
    link = connector.dial(master, this, handsOver && psyncState.canResume());
    log.info("MASTER <-> REPLICA sync started");
  }

  // --- Link callbacks ---

  @Override
  public void introduce(ReplicationHandshake handshake) {
    connector.introduce(handshake);
    LosslessParticipant participant = parts.participant();
    ViewFollower next =
        parts.settings().syncReplicas.value() > 0 ? new ViewFollower(participant) : null;
    follower = next;
    if (next != null) {
      ReplicationHandshake.ReplyCheck replyCheck =
          handsOver ? next::checkFailoverTargetReply : next::checkReply;
      handshake.send(replyCheck, "REPLCONF", ViewFollower.OPTION, participant.state().id());
    }
    unmanaged.introduce(handshake);
  }

  @Override
  public FullSyncLoad load(IncomingRdb payload, FullSyncLoad.Listener listener) {
    Executor other = helper;
    if (other == null) {
      throw new IllegalStateException("no helper");
    }
    String how = parts.settings().disklessLoad.value();
    boolean fromSocket =
        how.equals("swapdb")
            || (how.equals("on-empty-db") && EmptyMasterGuard.keyCount(engine) == 0);
    handedOver();
    return parts
        .persistence()
        .loadFullSync(payload.pipe(), payload.size(), !fromSocket, other, listener);
  }

  private void handedOver() {
    if (handsOver) {
      handsOver = false;
      failover.succeeded();
    }
  }

  @Override
  public @Nullable String install(MasterLink from, FullSyncLoad load) {
    String refusal =
        load.keys() > 0 || parts.participant().isManaged()
            ? null
            : emptyMasterGuard.refusal(from, parts.history(), replicaOf.get());
    if (refusal != null) {
      return refusal;
    }
    parts.fullSyncs().close();
    parts.replicas().disconnectAll();
    Runnable adoptHistory =
        () -> {
          psyncState.begin(from.snapshotId(), from.snapshotOffset());
          missedCommand.clear();
        };
    parts.persistence().install(load, parts.settings().deleteSynced.value(), adoptHistory);
    unmanaged.onFullSync(load.keys());
    retries.synced();
    log.info("MASTER <-> REPLICA sync: Finished with success, {} keys", load.keys());
    return null;
  }

  @Override
  public int resume(@Nullable String id) {
    handedOver();
    psyncState.onPartialResync(id);
    return psyncState.database();
  }

  /** With sync-replicas, acknowledges only what would survive a kill of this process. */
  @Override
  public long acknowledgeable() {
    ViewFollower views = follower;
    long offset = parts.history().offset();
    owesAck = views != null && !(parts.persistence().catchUp(offset) && views.mayAcknowledge());
    acknowledged = owesAck ? acknowledged : offset;
    return acknowledged;
  }

  @Override
  public long fsynced(FsyncedOffset tracker, long offset) {
    return tracker.update(
        offset, parts.persistence().aofSequence(), parts.persistence().fsyncedSequence());
  }

  @Override
  public void onTermAnnounced(String term) {
    ViewFollower views = follower;
    if (views == null || !views.announced(term)) {
      unmanaged.onTermAnnounced(term);
    }
  }

  @Override
  public void onLinkUp(MasterLink from) {
    psyncState.onLinkUp(from);
    acknowledged = 0;
    downSinceMillis = 0;
    emptyMasterGuard.reset();
    unmanaged.onLinkUp();
  }

  @Override
  public void onLinkClosed(MasterLink from, CloseReason loss, String why) {
    boolean wasUp = from.isUp();
    link = null;
    follower = null;
    if (wasUp) {
      downSinceMillis = engine.now();
      psyncState.onLinkDown(
          from, loss != CloseReason.UNUSABLE && loss != CloseReason.COMMAND_FAILED);
    }
    if (loss == CloseReason.CLOSED_LOCALLY) {
      return;
    }
    String master = replicaOf.get();
    String what = wasUp ? "Connection with master lost" : "MASTER <-> REPLICA sync failed";
    log.warn("{}: {}: {}", what, master, why);
    unmanaged.onLinkClosed(loss, master);
    if (loss == CloseReason.UNAVAILABLE && parts.participant().isManaged()) {
      handedOver();
    }
    FailedMasterCommand refusal = from.refusal();
    if (refusal != null) {
      missedCommand.onFailure(refusal, master);
    }
    if (retries.lost(from, loss, master)) {
      connectSoon();
    }
    if (handsOver && loss == CloseReason.REJECTED) {
      handsOver = false;
      failover.failed(why);
    }
  }
}
