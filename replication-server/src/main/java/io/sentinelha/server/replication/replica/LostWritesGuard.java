package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.PubSub;
import io.sentinelha.server.keyspace.Databases;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.view.LosslessParticipant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica from discarding confirmed writes when its master has restarted without them. With
 * sync-replicas, the replica reports its position in the handshake; a master that lacks it replies
 * LOSTWRITES, and the replica does not sync. An operator overrides this by repeating REPLICAOF.
 *
 * @see EmptyMasterGuard the weaker protection for asynchronous replication
 */
public final class LostWritesGuard {

  /** The REPLCONF option for the position that was replicated from this same master. */
  public static final String OPTION = "history";

  /** The REPLCONF option for the position that a new master must have from its predecessor. */
  public static final String INHERITED = "inherited";

  /**
   * The REPLCONF option for position and rank. A master checks it only until it confirms a write.
   */
  public static final String HOLDS = "holds";

  public static final String CODE = "LOSTWRITES";

  private static final Logger log = LoggerFactory.getLogger(LostWritesGuard.class);
  private static final Bytes EVENT = Bytes.of("+master-lost-writes".getBytes(UTF_8));

  private final Databases databases;
  private final PubSub pubSub;
  private final ReplicationSettings settings;
  private final RankTracker ranking;
  private final LosslessParticipant participant;

  /** Whether this replica has synced with the current master since REPLICAOF. */
  private boolean hasSynced;

  /** The position that the new master must have had when it was promoted, or null if unknown. */
  private @Nullable String inherited;

  /** Whether all data came from a master. This server's own writes may be unconfirmed. */
  private boolean isCopy;

  private boolean refused;

  LostWritesGuard(ReplicationContext parts) {
    this.databases = parts.engine().databases();
    this.pubSub = parts.engine().pubSub();
    this.settings = parts.settings();
    this.ranking = parts.ranking();
    this.participant = parts.participant();
  }

  /** Whether the last handshake ended because the master lacks writes that this replica has. */
  boolean hasRefused() {
    return refused;
  }

  /**
   * This master becomes a replica. The new master must have all confirmed writes, which it could
   * lose by restarting before the first connection.
   */
  void demoted(ReplicationHistory history, long confirmed) {
    reset();
    inherit(history, confirmed);
  }

  /**
   * This replica gets another master. If it was fenced, the leader has promoted a server with at
   * least the same data.
   */
  void redirected(ReplicationHistory history, boolean wasFenced) {
    if (!wasFenced) {
      inherited = null;
    } else if (isCopy) {
      inherit(history, history.offset());
    }
    hasSynced = false;
    refused = false;
  }

  private void inherit(ReplicationHistory history, long offset) {
    inherited = offset > 0 ? history.id() + ":" + offset : null;
  }

  /** An operator has chosen to sync with the refused master. */
  void override() {
    reset();
    ranking.reset();
  }

  void reset() {
    inherited = null;
    hasSynced = false;
    isCopy = false;
    refused = false;
  }

  void onLinkUp() {
    reset();
    hasSynced = true;
    isCopy = true;
  }

  /** Reports the positions that the master must have. */
  void sendPositions(
      ReplicationHandshake handshake, PsyncState psyncState, ReplicationHistory history) {
    boolean isOn = settings.syncReplicas.value() > 0;
    String all = history.id() + ":" + history.offset();
    if (isOn && hasSynced && psyncState.canResume()) {
      handshake.send(false, "REPLCONF", OPTION, all);
    } else if (inherited != null) {
      handshake.send(false, "REPLCONF", INHERITED, inherited);
    }
    Rank rank = ranking.rank();
    if (isOn && rank != null && !rank.equals(Rank.NONE) && databases.keyCount() > 0) {
      handshake.send(false, "REPLCONF", HOLDS, all + ":" + rank);
    }
  }

  /** The master did not object, although no sync followed. */
  void accepted() {
    refused = false;
  }

  /** The master has replied LOSTWRITES. Logs and publishes that once. */
  void onLostWrites(String master, ReplicationHistory history) {
    if (!refused) {
      log.warn(
          "+master-lost-writes {}: the master restarted without writes that this replica"
              + " has, up to offset {} of {}. The replica keeps its data; {}",
          master,
          history.offset(),
          history.id(),
          participant.isManaged()
              ? "leave it running until the supervisors have elected a master that has them"
              : "repeat REPLICAOF to discard it and sync anyway");
      pubSub.publish(EVENT, (master + " " + history.offset()).getBytes(UTF_8));
    }
    refused = true;
  }
}
