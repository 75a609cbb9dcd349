package io.sentinelha.server.replication;

import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.persist.Persistence;
import io.sentinelha.server.persist.file.SavedReplicationPosition;
import io.sentinelha.server.persist.load.LoadListener;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.master.SynchronousWrites;
import io.sentinelha.server.replication.replica.RoleManager;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the replication ID and offset across a restart by storing them in the RDB file and the
 * AOF, so that both masters and replicas can resume with a partial resync.
 */
record ReplicationRestorer(
    ReplicationContext parts,
    RoleManager upstream,
    SynchronousWrites synced,
    MasterDataLossDetector claims)
    implements LoadListener {

  private static final Logger log = LoggerFactory.getLogger(ReplicationRestorer.class);

  void register(Persistence persistence) {
    parts.participant().open();
    persistence.position(this::position);
    persistence.onLoad(this);
  }

  /** The current position, or null if there is no backlog or the data does not match it exactly. */
  private @Nullable SavedReplicationPosition position() {
    if (!parts.stream().exists() || !upstream.psyncState().isExact()) {
      return null;
    }
    boolean isReplica = parts.engine().isReplica();
    int database = isReplica ? upstream.links().database() : parts.masterStream().database();
    ReplicationHistory history = parts.history();
    return new SavedReplicationPosition(
        history.id(), history.offset(), Math.max(0, database), history.offset());
  }

  /** Propagates a DEL, because replicas that resume with a partial resync still have the key. */
  @Override
  public void expired(int database, byte[] key) {
    if (parts.engine().isReplica()) {
      return;
    }
    parts.stream().createIfAbsent();
    byte[] removal = OutgoingCommand.of("DEL", key).toBytes();
    parts.masterStream().write(database, database, removal, 0, removal.length);
  }

  @Override
  public void foundNothing() {
    started(null);
  }

  @Override
  public void loaded(@Nullable SavedReplicationPosition position) {
    resumeFrom(position);
    started(position);
  }

  private void started(@Nullable SavedReplicationPosition position) {
    parts.ranking().start(position, parts.engine().databases().keyCount() == 0);
    parts.participant().restarted(position);
    synced.started();
    claims.start(upstream.unmanaged().fencedIn());
  }

  private void resumeFrom(@Nullable SavedReplicationPosition position) {
    ReplicationHistory history = parts.history();
    if (position == null) {
      if (parts.settings().syncReplicas.value() == 0) {
        parts.stream().free();
        history.adopt(history.id(), 0);
      }
      return;
    }
    if (parts.engine().isReplica()) {
      upstream.psyncState().restored(position);
      return;
    }
    parts.stream().createIfAbsent();
    if (position.isExact()) {
      history.resumeFrom(position.id(), position.offset());
    }
    parts.stream().rebase(position.offset());
    parts.replicas().restartBacklogTtl();
    log.info(
        "Loaded data of replication ID {} at offset {}: {}",
        position.id(),
        position.offset(),
        position.isExact()
            ? "replicas can resync partially; the new replication ID is " + history.id()
            : "the offset is an estimate, so replicas need a full sync; the new replication ID is "
                + history.id());
  }
}
