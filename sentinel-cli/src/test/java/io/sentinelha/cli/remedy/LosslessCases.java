package io.sentinelha.cli.remedy;

import static io.sentinelha.core.status.FindingCode.LONG_SYNC_TIMEOUT;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_BYPASSED;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_INACTIVE;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_NO_WAIT;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_OFF;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_START_ROLE;
import static io.sentinelha.core.status.FindingCode.LOSSLESS_UNVERIFIED;
import static io.sentinelha.core.status.FindingCode.NO_REPLICA;
import static io.sentinelha.core.status.FindingCode.NO_TERM;
import static io.sentinelha.core.status.FindingCode.OUTAGE;
import static io.sentinelha.core.status.FindingCode.PERSISTENCE_WEAK;
import static io.sentinelha.core.status.FindingCode.PRIORITY_0_CONFIRMS;
import static io.sentinelha.core.status.FindingCode.PROXY_REFUSED;
import static io.sentinelha.core.status.FindingCode.PROXY_UNCONFIRMED;
import static io.sentinelha.core.status.FindingCode.PROXY_UNREACHABLE_MASTER;
import static io.sentinelha.core.status.FindingCode.REPLICA_DOWN;
import static io.sentinelha.core.status.FindingCode.TOO_FEW_SERVERS;
import static io.sentinelha.core.status.FindingCode.VIEW_UNSAVED;
import static io.sentinelha.core.status.FindingCode.WRITES_LOST;
import static io.sentinelha.core.status.FindingCode.WRITES_REFUSED;
import static io.sentinelha.core.status.FindingCode.WRITES_UNCONFIRMED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.CliResult;
import io.sentinelha.cli.Daemon;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.resp.client.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lossless groups, synchronous replication and proxies. */
final class LosslessCases {

  private LosslessCases() {}

  private static void useBundledServers(RemedyGroup group, String... lines) {
    group.serverProgram = Daemon.BUNDLED;
    group.serverLines.add("sync-replicas 1");
    group.serverLines.addAll(List.of(lines));
  }

  @Ends({NO_TERM, LOSSLESS_OFF, LOSSLESS_INACTIVE, LONG_SYNC_TIMEOUT})
  static void bundledGroup(RemedyGroup group) throws Exception {
    useBundledServers(group, "sync-requires-term yes", "sync-replicas-timeout 10000");
    group.start();
    Shown noTerm = group.see(NO_TERM);
    group
        .see(LOSSLESS_OFF)
        .follow("set write-safety lossless", () -> group.set("write-safety lossless"));
    noTerm.awaitEnd();
    group.awaitHealthy();
    group.server(0).send("CONFIG SET sync-requires-term no");
    Shown inactive = group.see(LOSSLESS_INACTIVE, "sync-requires-term");
    assertThat(group.attempt("status").out()).contains("lossless: NOT in effect");
    inactive.paste();
    group.see(LONG_SYNC_TIMEOUT).paste();
  }

  @Ends(
      value = {PERSISTENCE_WEAK, TOO_FEW_SERVERS},
      slow = true)
  static void missingMember(RemedyGroup group) throws Exception {
    useBundledServers(group);
    group.settings.add("write-safety lossless");
    group.start();
    group
        .see(PERSISTENCE_WEAK)
        .follow(
            "appendonly yes and appendfsync always",
            () ->
                group.onServers("CONFIG SET appendonly yes appendfsync always", "CONFIG REWRITE"));
    group.pause();
    group.set("down-after-milliseconds 5000");
    group.server(1).stop();
    group
        .see(TOO_FEW_SERVERS)
        .follow("start or repair " + group.server(1).address(), group.server(1)::start);
  }

  @Ends(value = OUTAGE, slow = true)
  static void unorderedCopies(RemedyGroup group) throws Exception {
    group.serverLines.addAll(List.of("appendonly yes", "appendfsync always"));
    group.settings.add("write-safety lossless");
    group.start();
    group.set("down-after-milliseconds 5000");
    RemedyGroup.eventually(() -> group.server(0).send("SET a 1"));
    for (Daemon replica : List.of(group.server(1), group.server(2))) {
      replica.awaitInfo("db0:keys=1");
      replica.awaitInfo("aof_rewrite_in_progress:0");
    }
    group.supervisor(0).stop();
    group.servers.forEach(Daemon::stop);
    Shell.run("rm -rf appendonlydir dump.rdb", group.server(0).home);
    for (Daemon server : group.servers) {
      server.restartWith("replicaof", "127.0.0.1 0");
    }
    group.supervisor(0).start();
    String keep = "--keep " + group.server(2).address();
    Shown outage = group.see(OUTAGE, keep).leaving(LOSSLESS_NO_WAIT);

    CliResult guess = group.attempt("failover --yes");
    assertThat(guess.status()).isEqualTo(1);
    assertThat(guess.err()).contains(keep, "--keep " + group.server(1).address());

    outage.type(outage.command(keep) + " --yes").awaitEnd();
    group.server(0).awaitInfo("db0:keys=1");
  }

  /** Needs the right to mount, because only that makes a file read-only for root. */
  @Ends(value = VIEW_UNSAVED, slow = true)
  static void readOnlyState(RemedyGroup group) throws Exception {
    useBundledServers(group);
    group.settings.add("write-safety lossless");
    group.start();
    Daemon supervisor = group.supervisor(0);
    Path state = Path.of(supervisor.file + ".state.json");
    RemedyGroup.eventually(() -> assertThat(state).content(UTF_8).contains("views"));
    Shell.run("mount --bind -o ro " + state + " " + state, group.directory);
    Shown unsaved;
    try {
      group.newServer().start();
      unsaved = group.see(VIEW_UNSAVED);
    } finally {
      Shell.run("umount " + state, group.directory);
    }
    unsaved.follow(
        "writable, and send it SENTINEL FLUSHCONFIG",
        () -> supervisor.send("SENTINEL FLUSHCONFIG"));
  }

  @Ends(value = WRITES_LOST, slow = true)
  static void emptyMaster(RemedyGroup group) throws Exception {
    useBundledServers(group);
    group.start(2, 0);
    group.server(0).send("SET key value");
    group.server(0).start().awaitInfo("master_awaits_replicas:" + group.server(1).address());
    group.server(1).stop();
    group.newSupervisor().start();
    group.see(WRITES_LOST).leaving(NO_REPLICA, WRITES_REFUSED, REPLICA_DOWN).paste();
  }

  @Ends(value = WRITES_UNCONFIRMED, slow = true)
  static void stalledConfirmations(RemedyGroup group) throws Exception {
    Daemon master = group.newServer().with("sync-replicas 1");
    master.program = Daemon.BUNDLED;
    master.start();
    group.start(2, 1);
    group.server(1).send("CLIENT PAUSE 600000 WRITE");
    try (RespClient client = master.connect()) {
      client.send("SET", "key", "value");
      group
          .see(WRITES_UNCONFIRMED)
          .follow("repair those replicas", () -> group.server(1).send("CLIENT UNPAUSE"));
    }
  }

  @Ends(
      value = {
        LOSSLESS_NO_WAIT,
        PRIORITY_0_CONFIRMS,
        LOSSLESS_BYPASSED,
        LOSSLESS_START_ROLE,
        LOSSLESS_UNVERIFIED
      },
      slow = true)
  static void stockGroup(RemedyGroup group) throws Exception {
    group.settings.add("write-safety lossless");
    group.serverLines.add(
        "user proxy on >"
            + RemedyGroup.PASSWORD
            + " "
            + StandardUser.PROXY.rulesOnDataNodes(false));
    group.start();
    Daemon proxy = group.newProxy().with("masteruser proxy");
    group.see(LOSSLESS_NO_WAIT).follow("start a proxy", proxy::start);
    group.server(1).send("CONFIG SET replica-priority 0");
    group.see(PRIORITY_0_CONFIRMS).paste();
    try (RespClient direct = group.server(0).connect()) {
      direct.call("SET", "key", "value");
      group
          .see(LOSSLESS_BYPASSED)
          .follow(
              "connect them to a proxy",
              () -> {
                direct.call("QUIT");
                proxy.send("SET key value");
              });
    }
    String noRole = "--replicaof 127.0.0.1 0";
    group.server(1).start();
    group.servers.forEach(server -> server.options.addAll(List.of(noRole.split(" "))));
    group.see(LOSSLESS_START_ROLE).follow(noRole, group.server(1)::start);
    group.awaitHealthy();
    group
        .see(LOSSLESS_UNVERIFIED, group.server(2).address())
        .follow(noRole, group.server(2)::start);
  }

  @Ends(
      value = {PROXY_UNREACHABLE_MASTER, PROXY_REFUSED, PROXY_UNCONFIRMED},
      slow = true)
  static void proxy(RemedyGroup group) throws Exception {
    group.serverLines.add(
        "user proxy on >"
            + RemedyGroup.PASSWORD
            + " "
            + StandardUser.PROXY.rulesOnDataNodes(false));
    group.start(2, 1);
    Daemon proxy = group.newProxy().with("masteruser proxy", "wait-replicas 2");
    try (RespClient open = group.server(0).connect()) {
      // Like a firewall, this leaves the supervisor's connections open.
      open.call("CONFIG", "SET", "bind", "127.0.0.2");
      proxy.start();
      group
          .see(PROXY_UNREACHABLE_MASTER)
          .leaving(PROXY_UNCONFIRMED)
          .follow("check the network", () -> open.call("CONFIG", "SET", "bind", "127.0.0.1"));
    }
    try (RespClient client = proxy.connect()) {
      client.call("SET", "key", "value");
      group
          .see(PROXY_UNCONFIRMED)
          .follow("lower that number and reload", () -> proxy.reloadWith("wait-replicas", "1"));
      group.onServers("ACL SETUSER proxy resetchannels");
      client.call("SET", "key", "value");
      group.see(PROXY_REFUSED).paste();
    }
  }

  @Ends(LOSSLESS_INACTIVE)
  static void untrustedAppendOnlyFile(RemedyGroup group) throws Exception {
    group.useSupervisorUser();
    group.serverLines.addAll(
        List.of("appendonly yes", "appendfsync always", "no-appendfsync-on-rewrite yes"));
    group.start();
    group.onServers("ACL SETUSER supervisor -config|set");
    group.set("write-safety lossless");
    group.see(LOSSLESS_INACTIVE, "cannot run CONFIG SET").paste();
  }

  @Ends(PROXY_REFUSED)
  static void masterWithAnOldProxyPassword(RemedyGroup group) throws Exception {
    group.serverLines.add(
        "user proxy on >%s %s"
            .formatted(RemedyGroup.PASSWORD, StandardUser.PROXY.rulesOnDataNodes(false)));
    group.start(2, 1);
    group.server(0).send("ACL SETUSER proxy resetpass >old");
    Daemon proxy = group.newProxy().with("masteruser proxy").start();
    Shown refused = group.see(PROXY_REFUSED, "WRONGPASS");
    assertThat(group.attempt("status").out()).doesNotContain("can confirm no write");
    proxy.reloadWith("wait-replicas", "1");
    group.see(PROXY_REFUSED, "can confirm no write");

    assertThat(group.attempt("copy-config --only users --yes").err())
        .contains("the password of the proxy");
    refused.fillIn("NODE", group.server(1).address() + " --yes");

    Path password = Files.writeString(group.directory.resolve("password"), "another-password");
    CliResult change =
        group.attempt("change-password proxy --dry-run --new-password-file " + password);
    assertThat(change.out() + change.err())
        .contains("nor check their password: " + proxy.address());
  }
}
