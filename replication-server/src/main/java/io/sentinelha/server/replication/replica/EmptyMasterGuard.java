package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.PubSub;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code replica-refuse-empty-master}: keeps a replica's data when its master has
 * restarted empty, with an unknown replication ID. An operator overrides this by repeating
 * REPLICAOF.
 */
final class EmptyMasterGuard {

  private static final Logger log = LoggerFactory.getLogger(EmptyMasterGuard.class);
  private static final Bytes EVENT = Bytes.of("+refused-empty-master".getBytes(UTF_8));

  private final Databases databases;
  private final PubSub pubSub;
  private final ReplicationSettings settings;
  private boolean refused;
  private boolean allowed;

  EmptyMasterGuard(Databases databases, PubSub pubSub, ReplicationSettings settings) {
    this.databases = databases;
    this.pubSub = pubSub;
    this.settings = settings;
  }

  /** Whether the last sync was refused. */
  boolean hasRefused() {
    return refused;
  }

  /** Handles REPLICAOF. After a refusal, an operator's REPLICAOF permits the empty sync. */
  void onReplicaOf(boolean byOperator) {
    allowed = refused && byOperator;
    refused = false;
  }

  /** Resets the state after a successful sync or a promotion. */
  void reset() {
    allowed = false;
    refused = false;
  }

  /** Checks a full sync without keys. Returns the reason to refuse it, or null to accept it. */
  @Nullable String refusal(MasterLink from, ReplicationHistory history, String master) {
    boolean isSameHistory =
        from.snapshotId().equalsIgnoreCase(history.id())
            && from.snapshotOffset() >= history.offset();
    long keys = databases.keyCount();
    if (!settings.refuseEmptyMaster.value() || keys == 0 || allowed || isSameHistory) {
      return null;
    }
    refused = true;
    log.warn(
        "+refused-empty-master {}: the master is empty, and this replica has {} keys",
        master,
        keys);
    pubSub.publish(EVENT, (master + " " + keys).getBytes(UTF_8));
    return "the master is empty and has an unknown replication ID, so this replica keeps"
        + " its data. Repeat REPLICAOF to discard the data and sync anyway";
  }
}
