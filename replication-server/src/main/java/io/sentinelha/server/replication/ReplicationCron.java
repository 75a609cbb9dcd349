package io.sentinelha.server.replication;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.replica.CoordinatedFailover;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodic replication work, once a second: pings replicas, disconnects those that time out, starts
 * pending full syncs, syncs {@code replication.acked} and frees an unused backlog.
 */
final class ReplicationCron {

  private static final Logger log = LoggerFactory.getLogger(ReplicationCron.class);
  private static final long SECOND_MILLIS = 1000;

  private final ReplicationContext parts;
  private final CoordinatedFailover failover;
  private long lastMillis;
  private long seconds;

  ReplicationCron(ReplicationContext parts, CoordinatedFailover failover) {
    this.parts = parts;
    this.failover = failover;
  }

  /** Called every 100 ms. */
  void cron() {
    DataEngine engine = parts.engine();
    if (engine.now() - lastMillis < SECOND_MILLIS && engine.now() >= lastMillis) {
      return;
    }
    lastMillis = engine.now();
    seconds++;
    if (!engine.isReplica()
        && !parts.replicas().all().isEmpty()
        && !failover.isActive()
        && seconds % parts.settings().pingPeriod.value() == 0) {
      parts.masterStream().ping();
      parts.replicas().pumpNow();
    }
    parts.fullSyncs().sendKeepAlives();
    parts.replicas().disconnectTimedOut();
    parts.fullSyncs().beginIfDue();
    parts.participant().syncAcknowledged();
    freeUnusedBacklog();
  }

  /** Frees the backlog after {@code repl-backlog-ttl} without replicas. */
  private void freeUnusedBacklog() {
    long seconds = parts.settings().backlogTtl.value();
    long idle = parts.engine().now() - parts.replicas().noneSinceMillis();
    if (seconds == 0
        || parts.engine().isReplica()
        || !parts.stream().exists()
        || !parts.replicas().all().isEmpty()
        || parts.settings().syncReplicas.value() > 0
        || idle <= TimeUnit.SECONDS.toMillis(seconds)) {
      return;
    }
    // Further writes do not advance the offset, so the old ID must not allow a partial resync.
    parts.history().renew(parts.engine().newId());
    parts.stream().free();
    log.info("Replication backlog freed after {} seconds without connected replicas.", seconds);
  }
}
