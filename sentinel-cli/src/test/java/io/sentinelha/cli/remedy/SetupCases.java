package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.EARLY_FULL_SYNC;
import static io.sentinelha.core.status.FindingCode.FAILBACK_ZONE_EMPTY;
import static io.sentinelha.core.status.FindingCode.GUARD_TIGHT;
import static io.sentinelha.core.status.FindingCode.GUARD_WINDOW;
import static io.sentinelha.core.status.FindingCode.NO_GUARD;
import static io.sentinelha.core.status.FindingCode.NO_REPLICA;
import static io.sentinelha.core.status.FindingCode.ONE_HOST;
import static io.sentinelha.core.status.FindingCode.ONE_ZONE;
import static io.sentinelha.core.status.FindingCode.PRIORITIES_DIFFER;
import static io.sentinelha.core.status.FindingCode.PRIORITIES_ZERO;
import static io.sentinelha.core.status.FindingCode.RESTART_LOSES_DATA;
import static io.sentinelha.core.status.FindingCode.STALE_REPLICA_WINS;
import static io.sentinelha.core.status.FindingCode.ZONE_UNKNOWN;
import static io.sentinelha.core.status.FindingCode.ZONE_WITHOUT_REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.Daemon;
import java.util.List;

/** Weak points of a group's priorities, guard and zones. */
final class SetupCases {

  private SetupCases() {}

  @Ends(
      value = {NO_REPLICA, PRIORITIES_ZERO, EARLY_FULL_SYNC},
      slow = true)
  static void priorities(RemedyGroup group) throws Exception {
    group.start();
    group.onServers("CONFIG SET replica-priority 0");
    group.see(NO_REPLICA, "replica-priority").paste();
    group.onServers("CONFIG SET replica-priority 0");
    group.see(PRIORITIES_ZERO).paste();
    group.server(1).send("CONFIG SET replica-priority 10");
    group.server(2).send("CONFIG SET replica-priority 20");

    group.see(EARLY_FULL_SYNC).paste();
  }

  /** The other cases read the JSON, so this one checks that the text has the same commands. */
  @Ends(NO_GUARD)
  static void oddNames(RemedyGroup group) throws Exception {
    group.start();
    for (String name :
        List.of("--odd", "@" + group.server(0).file, "a*[b]?", "`id`\\\"#", "~right\u202eleft")) {
      group.supervisor(0).call("SENTINEL", "REMOVE", group.name);
      group.name = name;
      group
          .supervisor(0)
          .call("SENTINEL", "MONITOR", name, "127.0.0.1", "" + group.server(0).port, "1");
      group.set("auth-pass " + RemedyGroup.PASSWORD);
      RemedyGroup.eventually(() -> {
        group.onServers("CONFIG SET min-replicas-to-write 0");
        assertThat(group.doctor().out()).contains("write-safety guarded");
      });
      Shown unguarded = group.see(NO_GUARD);
      assertThat(group.doctor().out()).contains(unguarded.command(""));
      unguarded.paste();
    }
  }

  @Ends(
      value = {GUARD_TIGHT, GUARD_WINDOW, ONE_HOST},
      slow = true)
  static void guard(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.set("write-safety guarded min-replicas-max-lag 700");
    group
        .see(GUARD_WINDOW)
        .follow("lower min-replicas-max-lag", () -> group.set("min-replicas-max-lag 60"));
    group.see(GUARD_TIGHT).follow("add a replica", () -> group.newServer().start());
    group
        .see(ONE_HOST)
        .follow(
            "move a replica",
            () -> {
              group
                  .newServer()
                  .with("bind 127.0.0.1 127.0.0.2", "replica-announce-ip 127.0.0.2")
                  .start();
            });
  }

  @Ends(
      value = {ZONE_UNKNOWN, ZONE_WITHOUT_REPLICA, FAILBACK_ZONE_EMPTY, ONE_ZONE},
      slow = true)
  static void zones(RemedyGroup group) throws Exception {
    group.start(2, 1);
    group.set("zone-policy require");
    group
        .see(ZONE_UNKNOWN, "zone of " + group.server(0).address())
        .leaving(NO_REPLICA)
        .fillIn("ZONE", "a");
    group.see(ZONE_UNKNOWN).leaving(NO_REPLICA).fillIn("ZONE", "b");
    group.see(ZONE_WITHOUT_REPLICA).paste();
    group.set("failback-zone c");
    group.see(FAILBACK_ZONE_EMPTY).fillIn("ZONE", "a");
    String zones = "node-zones " + group.server(0).address() + "=a," + group.server(1).address();
    group.set(zones + "=a");
    group.see(ONE_ZONE).follow("move a replica to another zone", () -> group.set(zones + "=b"));
  }

  @Ends(
      value = {RESTART_LOSES_DATA, STALE_REPLICA_WINS, PRIORITIES_DIFFER},
      slow = true)
  static void redisSentinel(RemedyGroup group) throws Exception {
    group.settings.removeIf(setting -> setting.startsWith("connection-refused"));
    group.name = "-m;$HOME"; // Redis Sentinel saves a name without quotes.
    group.start(3, 0);
    Daemon sentinel = group.newSupervisor();
    sentinel.program = Daemon.REDIS;
    sentinel.options.add("--sentinel");
    sentinel.start();
    group.awaitDiscovery();
    group
        .see(RESTART_LOSES_DATA)
        .follow(
            "turn appendonly on",
            () -> group.onServers("CONFIG SET appendonly yes", "CONFIG REWRITE"));
    group.server(1).send("CONFIG SET replica-priority 1");
    group
        .see(PRIORITIES_DIFFER)
        .follow("one priority", () -> group.onServers("CONFIG SET replica-priority 100"));
    group.server(1).send("CONFIG SET replica-priority 1");
    group.server(1).unlink();
    group
        .see(STALE_REPLICA_WINS)
        .follow("replica-priority 0", () -> group.server(1).send("CONFIG SET replica-priority 0"));
  }
}
