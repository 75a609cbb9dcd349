package io.sentinelha.server.replication.stream;

import io.sentinelha.resp.config.BoolSetting;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.config.Setting;
import io.sentinelha.resp.config.TextSetting;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.server.engine.DataCommandRegistry;
import java.util.ArrayList;
import java.util.List;

/** The replication configuration directives. */
public final class ReplicationSettings {

  private static final long MAX = Integer.MAX_VALUE;

  private static final long MAX_DEFAULT_BACKLOG_MB = 128;

  private final List<Setting> all = new ArrayList<>();

  // --- As a master ---

  public final LongSetting backlogSize =
      add(
          LongSetting.memory(
              "repl-backlog-size",
              defaultBacklogBytes(MemoryShares.ofProcess()),
              1,
              Long.MAX_VALUE));

  /** In seconds; 0 keeps the backlog forever. */
  public final LongSetting backlogTtl =
      add(LongSetting.of("repl-backlog-ttl", 3600, 0, Long.MAX_VALUE));

  public final LongSetting pingPeriod = add(LongSetting.of("repl-ping-replica-period", 10, 1, MAX));
  public final BoolSetting diskless = add(new BoolSetting("repl-diskless-sync", true));
  public final LongSetting disklessDelay =
      add(LongSetting.of("repl-diskless-sync-delay", 5, 0, MAX));
  public final LongSetting disklessMaxReplicas =
      add(LongSetting.of("repl-diskless-sync-max-replicas", 0, 0, MAX));
  public final LongSetting minReplicas = add(LongSetting.of("min-replicas-to-write", 0, 0, MAX));
  public final LongSetting maxLag = add(LongSetting.of("min-replicas-max-lag", 10, 0, MAX));
  public final LongSetting shutdownTimeout = add(LongSetting.of("shutdown-timeout", 10, 0, MAX));

  /** Whether a master asks its supervisors to promote a replica before it shuts down. */
  public final BoolSetting handOverOnShutdown = add(new BoolSetting("hand-over-on-shutdown", true));

  /** How many replicas must acknowledge a write before the client gets the reply; 0 = none. */
  public final LongSetting syncReplicas = add(LongSetting.of("sync-replicas", 0, 0, MAX));

  /**
   * Milliseconds after which a held reply becomes an UNCONFIRMED error. Common libraries give up
   * after 3 s, and send the write again.
   */
  public final LongSetting syncTimeout =
      add(LongSetting.of("sync-replicas-timeout", 2_000, 1, MAX));

  /** A longer wait for the replies to reads and blocking commands, in milliseconds; 0 = none. */
  public final LongSetting syncReadsTimeout =
      add(LongSetting.of("sync-reads-timeout", 10_000, 0, MAX));

  /** With sync-replicas, what a client gets for an EXEC that is unconfirmed or refused. */
  public final TextSetting onExecFailure =
      add(TextSetting.oneOf("on-exec-failure", "auto", "auto", "disconnect", "error"));

  /** Seconds after which an absent replica leaves the replica set; 0 = never. */
  public final LongSetting memberTimeout = add(LongSetting.of("sync-member-timeout", 60, 0, MAX));

  /** Whether, with sync-replicas, replies that reveal data wait for replicas too. */
  public final BoolSetting syncReads = add(new BoolSetting("sync-reads", false));

  /** Whether, with sync-replicas, only the elected master of a lossless group confirms writes. */
  public final BoolSetting requiresTerm = add(new BoolSetting("sync-requires-term", false));

  // --- On both sides ---

  /** Seconds of silence after which a link is closed. */
  public final LongSetting timeout = add(LongSetting.of("repl-timeout", 60, 1, MAX));

  // --- As a replica ---

  public final TextSetting masterUser = add(TextSetting.of("masteruser", ""));
  public final TextSetting masterAuth = add(TextSetting.of("masterauth", ""));
  public final TextSetting disklessLoad =
      add(TextSetting.oneOf("repl-diskless-load", "disabled", "disabled", "on-empty-db", "swapdb"));
  public final LongSetting priority = add(LongSetting.of("replica-priority", 100, 0, MAX));
  public final TextSetting sourceAddress = add(TextSetting.of("bind-source-addr", ""));
  public final TextSetting announceIp = add(TextSetting.of("replica-announce-ip", ""));
  public final LongSetting announcePort =
      add(LongSetting.of("replica-announce-port", 0, 0, 65_535));
  public final BoolSetting announced = add(new BoolSetting("replica-announced", true));
  public final BoolSetting readOnly = add(new BoolSetting("replica-read-only", true));
  public final BoolSetting serveStale = add(new BoolSetting("replica-serve-stale-data", true));
  final BoolSetting ignoreDiskErrors =
      add(new BoolSetting("replica-ignore-disk-write-errors", false));

  /** Whether a replica with data refuses a full sync from an empty master. */
  public final BoolSetting refuseEmptyMaster =
      add(new BoolSetting("replica-refuse-empty-master", true));

  /** Whether to delete the RDB file of a full sync if persistence is disabled. */
  public final BoolSetting deleteSynced = add(new BoolSetting("rdb-del-sync-files", false));

  public final BoolSetting tls = add(new BoolSetting("tls-replication", false));

  public ReplicationSettings() {
    pingPeriod.alias("repl-ping-slave-period");
    minReplicas.alias("min-slaves-to-write");
    maxLag.alias("min-slaves-max-lag");
    masterUser.alias("primaryuser").secret();
    masterAuth.alias("primaryauth").secret();
    priority.alias("slave-priority");
    announceIp.alias("slave-announce-ip");
    announcePort.alias("slave-announce-port");
    readOnly.alias("slave-read-only");
    serveStale.alias("slave-serve-stale-data");
  }

  /**
   * Redis's 1 MB lasts a fraction of a second under load, so nearly every restart would need a full
   * sync. The backlog takes its memory only as writes arrive, and gives way to the data.
   */
  private static long defaultBacklogBytes(MemoryShares shares) {
    return Math.max(1, Math.min((shares.dataset() / 8) >> 20, MAX_DEFAULT_BACKLOG_MB)) << 20;
  }

  private <S extends Setting> S add(S setting) {
    all.add(setting);
    return setting;
  }

  public void register(DataCommandRegistry registry) {
    all.forEach(registry::setting);
    // Accepted for compatibility: here a flush is always immediate, and TCP_NODELAY is always on.
    registry.setting(new BoolSetting("replica-lazy-flush", false).alias("slave-lazy-flush"));
    registry.setting(new BoolSetting("repl-disable-tcp-nodelay", false));
    registry.setting(
        TextSetting.oneOf(
            "propagation-error-behavior", "ignore", "ignore", "panic", "panic-on-replicas"));
  }
}
