package io.sentinelha.it.metrics;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.group.LocalGroup.NODES;
import static io.sentinelha.it.metrics.OperatorConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The ways in which {@link BrokenGroupTest} breaks a group, and what the operator must see. */
enum GroupFault {
  OWN_MIN_REPLICAS(
      Harm.WRITES_FAIL,
      "writes-refused",
      "min-replicas-to-write is 3",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.configure(group.master(), "min-replicas-to-write", 3);
    }
  },
  GUARD_LACKS_ONE_REPLICA(
      Harm.WRITES_FAIL,
      "writes-refused",
      "(1, and min-replicas-to-write is 2)",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      guard(group, "min-replicas-to-write", "2", "0");
      unlink(group, group.replica(0));
    }
  },
  GUARD_LACKS_ALL_REPLICAS(
      Harm.WRITES_FAIL,
      "writes-refused",
      "(0, and min-replicas-to-write is 1)",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      guard(group, "write-safety", "guarded", "none");
      group.kill(group.replica(0), group.replica(1));
    }
  },
  MAXMEMORY(
      Harm.WRITES_FAIL,
      "out-of-memory",
      "noeviction evicts nothing",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      for (ServerProcess replica : group.replicas()) {
        group.configure(
            replica, "maxmemory", 0); // The remedy changes it, and the repair undoes that.
      }
      group.configure(group.master(), "maxmemory", "500kb");
    }
  },
  MAXMEMORY_WITHOUT_EXPIRING_KEYS(
      Harm.WRITES_FAIL,
      "out-of-memory",
      "volatile-lru evicts nothing",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.configure(group.master(), "maxmemory-policy", "volatile-lru");
      MAXMEMORY.inject(group);
    }
  },
  SNAPSHOT_FAILS(
      Harm.WRITES_FAIL,
      "save-failed",
      "cannot save its snapshot",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      Path snapshot = group.home(group.master()).resolve("dump.rdb");
      Files.deleteIfExists(snapshot);
      Files.createDirectory(snapshot);
      group.onRepair(() -> Files.delete(snapshot));
      group.configure(group.master(), "stop-writes-on-bgsave-error", "yes");
      group.connect(group.master()).call("CONFIG", "SET", "save", "3600 1");
      group.onRepair(() -> group.send(group.master(), "CONFIG SET save "));
      group.send(group.master(), "BGSAVE");
    }
  },
  ENDLESS_SCRIPT(
      Harm.WRITES_FAIL, "busy", "a script blocks it", "SentinelWritesRefused", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.configure(group.master(), "lua-time-limit", 10);
      group.connect(group.master()).send("EVAL", "while true do end", "0");
    }
  },
  MAXCLIENTS(
      Harm.WRITES_FAIL,
      "max-clients",
      "reached maxclients",
      "SentinelWritesRefused",
      Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      RespClient open = group.connect(group.master());
      String before =
          RespClient.toMap(open.call("CONFIG", "GET", "maxclients")).getOrDefault("maxclients", "");
      open.call("CONFIG", "SET", "maxclients", "1");
      group.onRepair(() -> open.call("CONFIG", "SET", "maxclients", before));
    }
  },
  MASTER_MADE_A_REPLICA(
      Harm.WRITES_FAIL,
      "master-is-replica",
      "is a replica of",
      "SentinelWritesRefused",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.pauseFailovers();
      group.send(group.master(), "REPLICAOF 127.0.0.1 " + Ports.free(1).get(0));
    }
  },
  QUORUM_TOO_HIGH(
      Harm.NO_FAILOVER, "no-quorum", "the quorum is 5", "SentinelNoQuorum", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.set("quorum", 5, 2);
    }
  },
  QUORUM_TOO_HIGH_DURING_A_PAUSE(
      Harm.NO_FAILOVER,
      "no-quorum",
      "the quorum is 5",
      "SentinelFailoverImpossible",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.pauseFailovers();
      QUORUM_TOO_HIGH.inject(group);
    }
  },
  ALL_PRIORITIES_ZERO(
      Harm.NO_FAILOVER, "no-replica", "priority", "SentinelNoPromotableReplica", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      for (ServerProcess replica : group.replicas()) {
        group.configure(replica, "replica-priority", 0);
      }
    }
  },
  PROMOTION_NOT_PERMITTED(
      Harm.NO_FAILOVER,
      "promotion-refused",
      "NOPERM",
      "SentinelFailoverImpossible",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      for (ServerProcess replica : group.replicas()) {
        group.restrict(replica, "-slaveof -client|kill");
      }
    }
  },
  TWO_SUPERVISORS_CANNOT_SAVE(
      Harm.NO_FAILOVER, "no-majority", "cannot save its state", "SentinelNoQuorum", Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      breakDisk(group, group.supervisor(1));
      breakDisk(group, group.supervisor(2));
      eventually(() ->
          assertThat(
                  RespClient.text(group.attempt(group.supervisor(0), "SENTINEL CKQUORUM " + NAME)))
              .contains("NOQUORUM 1 usable"));
    }
  },
  DIFFERENT_MASTERS_CONFIGURED(
      Harm.NO_FAILOVER,
      "disagreement",
      "configured with different masters",
      "SentinelSupervisorsDisagree",
      Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      for (int i = 0; i < NODES; i++) {
        ServerProcess supervisor = group.supervisor(i);
        int port = group.processes.servers().get(i).port;
        group.send(supervisor, "SENTINEL MONITOR other 127.0.0.1 " + port + " 2");
        group.onRepair(() -> group.send(supervisor, "SENTINEL REMOVE other"));
      }
    }
  },
  WRONG_PASSWORD(
      Harm.NO_FAILOVER,
      "outage",
      "refuses the supervisors' login (WRONGPASS",
      "SentinelMasterDown",
      Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.pauseFailovers();
      group.detectQuickly();
      group.set("auth-pass", "outdated", OperatorConsole.NODE_PASSWORD);
    }
  },
  PAUSE_FORGOTTEN(
      Harm.DEGRADED, "paused", "paused by an operator", "SentinelFailoversPaused", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.pauseFailovers();
    }
  },
  REPLICA_DEAD(Harm.DEGRADED, "replica-down", "is down", "SentinelReplicaDown", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.kill(group.replica(0));
    }
  },
  REPLICA_HAS_WRONG_MASTERAUTH(
      Harm.DEGRADED, "replica-unlinked", "does not replicate", "SentinelDegraded", Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      unlink(group, group.replica(0));
    }
  },
  REPLICA_OF_ANOTHER_SERVER(
      Harm.DEGRADED, "replica-unlinked", "does not replicate", "SentinelDegraded", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      // The supervisors wait this long before they correct it.
      group.set("failover-timeout", 300_000, 10_000);
      group.send(group.replica(0), "REPLICAOF 127.0.0.1 " + Ports.free(1).get(0));
    }
  },
  REPLICA_REJECTS_SUPERVISORS(
      Harm.DEGRADED,
      "replica-down",
      "rejects the supervisors (WRONGPASS",
      "SentinelReplicaDown",
      Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.detectQuickly();
      group.restrict(group.replica(0), "off");
    }
  },
  REPLICA_ANNOUNCES_WRONG_PORT(
      Harm.DEGRADED,
      "replica-down",
      "the address that it announces",
      "SentinelReplicaDown",
      Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      int port = Ports.free(1).get(0);
      group.detectQuickly();
      group.onRepair(() -> {
        group.send(group.replica(0), "CLIENT KILL TYPE master");
        eventually(() -> {
          group.attempt(
              group.supervisor(0), "SENTINEL REMOVE-REPLICA " + NAME + " 127.0.0.1:" + port);
          assertThat(group.console.status().findings()).isEmpty();
        });
      });
      group.configure(group.replica(0), "replica-announce-port", port);
      group.send(group.replica(0), "CLIENT KILL TYPE master");
    }
  },
  HELLOS_NOT_PERMITTED(
      Harm.DEGRADED, "refused", "'publish'", "SentinelSupervisorProblem", Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.restrict(group.replica(0), "-publish");
    }
  },
  SUPERVISOR_CANNOT_SAVE(
      Harm.DEGRADED, "unsaved", "cannot save its state", "SentinelCannotVote", Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      breakDisk(group, group.supervisor(1));
    }
  },
  SUPERVISOR_STALLED(Harm.DEGRADED, "tilt", "in tilt mode", "SentinelCannotVote", Remedy.MANUAL) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      ServerProcess stalled = group.supervisor(1);
      group.detectQuickly();
      group.send(stalled, "SENTINEL DEBUG tilt-trigger 500 tilt-period 300000");
      group.onRepair(() -> group.tune(stalled));
      // A stall in the first ten seconds of a process does not count.
      eventually(
          () -> assertThat(infoField(group, stalled, "uptime_in_seconds")).isGreaterThan(15));
      awaitUsable(group, 3);
      stalled.pause();
      awaitUsable(group, 2);
      stalled.resume();
      eventually(() -> assertThat(infoField(group, stalled, "sentinel_tilt")).isOne());
    }

    private void awaitUsable(BreakableGroup group, int supervisors) {
      eventually(() ->
          assertThat(
                  RespClient.text(group.attempt(group.supervisor(0), "SENTINEL CKQUORUM " + NAME)))
              .contains(supervisors + " usable"));
    }

    private long infoField(BreakableGroup group, ServerProcess process, String name)
        throws IOException {
      return Long.parseLong(RespClient.info(group.send(process, "INFO")).getOrDefault(name, ""));
    }
  },
  SUPERVISOR_DEAD(
      Harm.DEGRADED, "supervisor-down", "is down", "SentinelSupervisorDown", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.kill(group.supervisor(2));
    }
  },
  MASTER_FAILED_OVER(
      Harm.DEGRADED, "replica-down", "the former master", "SentinelReplicaDown", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      ServerProcess former = group.master();
      // Once it is removed, the supervisors no longer reconfigure it.
      group.onRepair(() -> {
        group.send(former, "REPLICAOF 127.0.0.1 " + group.processes.master().port);
        group.send(former, "CONFIG REWRITE");
      });
      group.kill(former);
    }
  },
  MASTER_DEAD_DURING_A_PAUSE(
      Harm.WRITES_FAIL, "outage", "paused by an operator", "SentinelMasterDown", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.pauseFailovers();
      group.kill(group.master());
    }
  },
  MASTER_AND_TWO_SUPERVISORS_DEAD(
      Harm.WRITES_FAIL, "outage", "not a majority", "SentinelMasterDown", Remedy.COMMAND) {
    @Override
    void inject(BreakableGroup group) throws Exception {
      group.kill(group.supervisor(1), group.supervisor(2), group.master());
    }
  };

  enum Harm {
    WRITES_FAIL,
    NO_FAILOVER,
    DEGRADED
  }

  enum Remedy {
    COMMAND,
    MANUAL
  }

  final Harm harm;
  final String code;
  final String text;
  final String alert;
  final Remedy remedy;

  /** The code, and a part of the text, are those of the first finding. */
  GroupFault(Harm harm, String code, String text, String alert, Remedy remedy) {
    this.harm = harm;
    this.code = code;
    this.text = text;
    this.alert = alert;
    this.remedy = remedy;
  }

  abstract void inject(BreakableGroup group) throws Exception;

  private static void guard(BreakableGroup group, String setting, String on, String off)
      throws IOException {
    // Turning the guard off leaves the master's own setting as it is.
    group.configure(group.master(), "min-replicas-to-write", 0);
    group.set(setting, on, off);
  }

  private static void unlink(BreakableGroup group, ServerProcess replica) throws IOException {
    group.configure(replica, "masterauth", "outdated");
    group.send(replica, "CLIENT KILL TYPE master");
  }

  /** Moves the directory away, because file permissions do not stop root. */
  private static void breakDisk(BreakableGroup group, ServerProcess supervisor) throws IOException {
    Path home = group.home(supervisor);
    Path away = Files.move(home, home.resolveSibling(supervisor.name() + "-away"));
    group.onRepair(() -> Files.move(away, home));
    group.attempt(supervisor, "SENTINEL FLUSHCONFIG");
  }
}
