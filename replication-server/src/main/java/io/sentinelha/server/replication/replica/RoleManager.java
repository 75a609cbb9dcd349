package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.stream.ReplicaOfSetting;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes this server's role: promotion, demotion and fencing. The server is a replica exactly
 * while {@link ReplicaOfSetting} holds an address. {@link MasterLinkManager} connects to it.
 */
public final class RoleManager {

  private static final Logger log = LoggerFactory.getLogger(RoleManager.class);
  private static final String UNBLOCKED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private final ReplicationContext parts;
  private final CoordinatedFailover failover;
  private final DataEngine engine;
  private final ReplicaOfSetting replicaOf = new ReplicaOfSetting();
  private final PsyncState psyncState;
  private final UnmanagedProtocol unmanaged;
  private final MasterLinkManager links;

  public RoleManager(ReplicationContext parts) {
    this.parts = parts;
    this.engine = parts.engine();
    this.psyncState = new PsyncState(parts);
    this.unmanaged = new UnmanagedProtocol(parts, psyncState);
    this.failover = new CoordinatedFailover(engine, parts.history(), parts.replicas(), this);
    this.links = new MasterLinkManager(parts, replicaOf, psyncState, unmanaged, failover);
  }

  public CoordinatedFailover failover() {
    return failover;
  }

  public MasterLinkManager links() {
    return links;
  }

  public void register(DataCommandRegistry registry) {
    registry.setting(replicaOf);
    new ReplicaCommands(parts, this).register(registry);
    registry.beforeStart(this::start);
    registry.cron(links::cron);
    parts.settings().syncReplicas.onChange(links::relink);
  }

  private void start() {
    engine.replica(replicaOf.master() != null);
    unmanaged.open();
  }

  @Nullable Master master() {
    return replicaOf.master();
  }

  public PsyncState psyncState() {
    return psyncState;
  }

  public UnmanagedProtocol unmanaged() {
    return unmanaged;
  }

  /** Whether this replica keeps its data, because its master lacks them. */
  boolean hasRefusedMaster() {
    return unmanaged.hasRefusedMaster() || links.hasRefusedEmptyMaster();
  }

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
    links.closeLinks();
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
    links.onReplicaOf(byOperator);
  }

  /** Makes this replica a master, under a new replication ID. */
  public void promote() {
    if (!engine.isReplica()) {
      return;
    }
    links.closeLinks();
    unmanaged.onPromotion();
    replicaOf.master(null);
    failover.onPromotion();
    links.onPromotion();
    psyncState.onPromotion();
    if (parts.settings().syncReplicas.value() > 0) {
      parts.stream().createIfAbsent(); // Offsets advance only while there is a backlog.
    }
    parts.replicas().disconnectAll();
    // Otherwise the backlog could expire before replicas connect.
    parts.replicas().restartBacklogTtl();
    parts.masterStream().selectAgain();
    engine.replica(false);
  }

  /**
   * Fences this replica durably and disconnects from the master.
   *
   * @throws IOException if the fence cannot be written; the state is then unchanged
   */
  void fence(long epoch) throws IOException {
    unmanaged.raiseFence(epoch);
    links.closeMasterLink(); // Keep a running fetch: it may outlast one leader's attempt.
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
    links.reconnect();
  }
}
