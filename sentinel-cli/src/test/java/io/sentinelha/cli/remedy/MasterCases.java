package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.BUSY;
import static io.sentinelha.core.status.FindingCode.GROUP_VANISHED;
import static io.sentinelha.core.status.FindingCode.LOADING;
import static io.sentinelha.core.status.FindingCode.LOGIN_REFUSED;
import static io.sentinelha.core.status.FindingCode.MASTER_IS_REPLICA;
import static io.sentinelha.core.status.FindingCode.MASTER_UNREACHABLE;
import static io.sentinelha.core.status.FindingCode.MAX_CLIENTS;
import static io.sentinelha.core.status.FindingCode.MEMORY_HIGH;
import static io.sentinelha.core.status.FindingCode.OUTAGE;
import static io.sentinelha.core.status.FindingCode.OUT_OF_MEMORY;
import static io.sentinelha.core.status.FindingCode.PAUSED;
import static io.sentinelha.core.status.FindingCode.REPLICATION_LOGIN;
import static io.sentinelha.core.status.FindingCode.REPLICA_DOWN;
import static io.sentinelha.core.status.FindingCode.REPLICA_UNLINKED;
import static io.sentinelha.core.status.FindingCode.REPOINTING;
import static io.sentinelha.core.status.FindingCode.SAVE_FAILED;
import static io.sentinelha.core.status.FindingCode.SETTING_DRIFT;
import static io.sentinelha.core.status.FindingCode.START_WAITS;
import static io.sentinelha.core.status.FindingCode.WRITES_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.Daemon;
import io.sentinelha.resp.client.RespClient;

/** A master that refuses writes, refuses the supervisors, or is down. */
final class MasterCases {

  private MasterCases() {}

  @Ends(
      value = {WRITES_REFUSED, OUT_OF_MEMORY, SETTING_DRIFT, BUSY, PAUSED, MASTER_IS_REPLICA},
      slow = true)
  static void refusedWrites(RemedyGroup group) throws Exception {
    group.start();
    Daemon master = group.server(0);
    master.send("CONFIG SET min-replicas-to-write 3");
    group.see(WRITES_REFUSED).leaving(SETTING_DRIFT).paste();
    master.send("CONFIG SET min-replicas-to-write 0", "CONFIG SET maxmemory 500kb");
    group.see(OUT_OF_MEMORY).leaving(SETTING_DRIFT).paste();
    master.send("CONFIG SET maxmemory 1gb");
    group.server(2).send("CONFIG SET maxmemory 500mb"); // Two that agree would outweigh the master.
    group.see(SETTING_DRIFT, "--to " + group.server(1).address()).paste("copy-config");
    group.see(SETTING_DRIFT, "deliberate").paste("accepted-differences");

    group.onServers("CONFIG SET lua-time-limit 10");
    try (RespClient client = master.connect()) {
      client.send("EVAL", "while true do end", "0");
      group.see(BUSY).paste();
    }

    group.pause();
    master.send("REPLICAOF 127.0.0.1 " + group.newLoneServer().port);
    group.see(MASTER_IS_REPLICA).paste();
    group.see(PAUSED).paste();
  }

  /** With TLS, the remedies reach the servers through {@code sentinel call}. */
  @Ends({WRITES_REFUSED, OUT_OF_MEMORY, SETTING_DRIFT, BUSY, PAUSED, MASTER_IS_REPLICA})
  static void refusedWritesWithTls(RemedyGroup group) throws Exception {
    group.useTls();
    group.useSupervisorUser();
    refusedWrites(group);
  }

  @Ends(MEMORY_HIGH)
  static void nearlyFullMaster(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.onServers("CONFIG SET repl-backlog-size 16kb");
    for (int i = 0; i < 60; i++) {
      group.server(0).send("SETRANGE key" + i + " 900000 x");
    }
    long used = Long.parseLong(group.server(0).info().get("used_memory"));
    group.onServers("CONFIG SET maxmemory " + used * 105 / 100);
    group.see(MEMORY_HIGH).paste("set-server");
  }

  @Ends(SETTING_DRIFT)
  static void masterWithASmallLimit(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.server(0).send("CONFIG SET maxmemory 20mb maxmemory-policy allkeys-lru");
    group.see(SETTING_DRIFT).paste("copy-config");
    group.server(0).awaitInfo("maxmemory:0");
  }

  @Ends({SAVE_FAILED, MAX_CLIENTS})
  static void exhaustedMaster(RemedyGroup group) throws Exception {
    group.serverLines.add("save 3600 1");
    group.start();
    try (RespClient open = group.server(0).connect()) {
      String before =
          RespClient.toMap(open.call("CONFIG", "GET", "maxclients")).getOrDefault("maxclients", "");
      open.call("CONFIG", "SET", "maxclients", "1");
      group
          .see(MAX_CLIENTS)
          .follow(
              "raise maxclients on a connection that is open",
              () -> open.call("CONFIG", "SET", "maxclients", before));
    }
    failSnapshot(group.server(0));
    group
        .see(SAVE_FAILED)
        .step("free space", () -> group.server(0).limitFiles(false))
        .paste("BGSAVE");
    failSnapshot(group.server(0));
    group.see(SAVE_FAILED).leaving(SETTING_DRIFT).paste();
  }

  private static void failSnapshot(Daemon server) throws Exception {
    server.limitFiles(true);
    server.awaitInfo("rdb_bgsave_in_progress:0");
    server.send("BGSAVE");
  }

  @Ends(value = LOADING, slow = true)
  static void loadingMaster(RemedyGroup group) throws Exception {
    group.serverLines.add("rdbcompression no");
    group.start();
    group.pause();
    group
        .server(0)
        .send(
            "DEBUG POPULATE 3000 key 2000",
            "CONFIG SET key-load-delay 50000 loading-process-events-interval-bytes 1024");
    try (RespClient client = group.server(0).connect()) {
      client.send("DEBUG", "RELOAD");
      group.see(LOADING).follow("wait", () -> group.server(0).send("CONFIG SET key-load-delay 0"));
    }
  }

  @Ends(LOGIN_REFUSED)
  static void wrongPassword(RemedyGroup group) throws Exception {
    group.start();
    group.set("auth-pass outdated");
    group.see(LOGIN_REFUSED).paste();
    group.awaitHealthy();
  }

  @Ends(
      value = {OUTAGE, REPLICA_DOWN},
      slow = true)
  static void deadMasterDuringAPause(RemedyGroup group) throws Exception {
    group.start();
    group.pause();
    group.server(0).stop();
    group.see(OUTAGE, "end the pause").leaving(REPLICA_DOWN).paste();
    group.see(REPLICA_DOWN).paste();
    group.awaitHealthy();
  }

  @Ends(
      value = {MASTER_UNREACHABLE, REPOINTING},
      slow = true)
  static void forcedFailover(RemedyGroup group) throws Exception {
    group.settings.removeIf(setting -> setting.startsWith("connection-refused"));
    group.start();
    group.server(2).send("CONFIG SET replica-priority 0 masterauth outdated");
    group.awaitHealthy();
    group.server(0).stop();
    group.see(MASTER_UNREACHABLE).leaving(REPOINTING, REPLICA_DOWN, REPLICATION_LOGIN).paste();
    group.server(2).send("CONFIG SET replica-priority 100");
    group
        .see(REPOINTING)
        .leaving(REPLICA_DOWN, MASTER_UNREACHABLE, REPLICA_UNLINKED)
        .follow("wait", group.server(2)::relink);
  }

  @Ends(value = GROUP_VANISHED, slow = true)
  static void vanishedGroup(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.pause();
    group.servers.forEach(Daemon::stop);
    group.set("down-after-milliseconds 1000");
    group.awaitSlowly(GROUP_VANISHED, true);
    group.see(GROUP_VANISHED).paste();
  }

  @Ends(value = START_WAITS, slow = true)
  static void emptyMasterDuringAPause(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.server(0).send("SET key value", "WAIT 1 0");
    group.pause();
    group.server(0).stop();
    RemedyGroup.eventually(() -> {
      try (RespClient hook = group.supervisor(0).connect()) {
        hook.call("SENTINEL", "START-ROLE", group.name, group.server(0).address(), "EMPTY");
      }
      assertThat(group.attempt("status").out()).contains("may not start yet");
    });
    group
        .see(START_WAITS, "run 'sentinel resume'")
        .follow(
            "remove that cause",
            () -> {
              group.run("resume");
              group.server(1).awaitInfo("role:master");
              group.server(0).start();
            });
  }
}
