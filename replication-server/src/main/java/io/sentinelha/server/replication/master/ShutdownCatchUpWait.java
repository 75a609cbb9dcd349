package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownDelay;
import io.sentinelha.server.replication.stream.MasterStreamWriter;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a master's shutdown until its replicas have caught up or {@code shutdown-timeout} expires.
 */
public final class ShutdownCatchUpWait {

  private static final Logger log = LoggerFactory.getLogger(ShutdownCatchUpWait.class);

  private final DataEngine engine;
  private final ReplicationSettings settings;
  private final ReplicationHistory history;
  private final MasterStreamWriter own;
  private final ConnectedReplicas replicas;
  private @Nullable Runnable whenReady;
  private long endMillis;
  private long wantedOffset;

  public ShutdownCatchUpWait(ReplicationContext parts) {
    this.engine = parts.engine();
    this.settings = parts.settings();
    this.history = parts.history();
    this.own = parts.masterStream();
    this.replicas = parts.replicas();
  }

  /** See {@link ShutdownDelay#begin}. */
  boolean begin(Runnable ready) {
    wantedOffset = history.offset();
    if (engine.isReplica() || settings.shutdownTimeout.value() == 0 || lagging().isEmpty()) {
      return false;
    }
    own.requestAcks(); // The GETACK lies beyond wantedOffset, so it need not be acknowledged.
    replicas.pumpNow();
    engine.pause().hold(this);
    whenReady = ready;
    endMillis = engine.now() + 1000 * settings.shutdownTimeout.value();
    log.info(
        "{} of {} replicas are lagging: waiting up to shutdown-timeout for them before"
            + " shutting down",
        lagging().size(),
        replicas.all().size());
    return true;
  }

  private List<ConnectedReplica> lagging() {
    return replicas.all().stream()
        .filter(replica -> !replica.isLegacySync() && !replica.announced().snapshotOnly)
        .filter(replica -> replica.acknowledged() < wantedOffset || !replica.isOnline())
        .toList();
  }

  /** Ends the wait if possible. Runs every 100 ms and after each acknowledgement. */
  public void check() {
    Runnable ready = whenReady;
    if (ready == null) {
      return;
    }
    List<ConnectedReplica> late = lagging();
    if (!late.isEmpty() && engine.now() < endMillis) {
      return;
    }
    for (ConnectedReplica replica : late) {
      log.warn(
          "Lagging replica {} reported offset {} behind master, lag={}, state={}.",
          replica.name(),
          wantedOffset - replica.acknowledged(),
          replica.lagSeconds(),
          replica.state().infoName());
    }
    int all = replicas.all().size();
    log.info("{} of {} replicas are in sync when shutting down.", all - late.size(), all);
    whenReady = null;
    // Not inside the current command. Writes stay paused, because no replica would get them.
    engine.scheduler().after(0, ready);
  }

  void cancel() {
    whenReady = null;
    engine.pause().release(this);
  }

  long millisLeft() {
    return Math.max(0, endMillis - engine.now());
  }
}
