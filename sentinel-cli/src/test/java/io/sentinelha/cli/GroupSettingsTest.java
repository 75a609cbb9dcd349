package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests drift, and the commands that change the settings and users of all nodes. */
final class GroupSettingsTest {

  private static final List<String> USERS =
      List.of(
          "user default on nopass ~* &* +@all",
          "user replication on >r-secret +ping +psync +replconf",
          "user supervisor on >s-secret &__sentinel__:hello +@all");

  @Nested
  @NeedsRedis
  final class OnRedisWithUserLines extends Cases {
    OnRedisWithUserLines() {
      super(Optional.of(ServerBinary.REDIS), false);
    }
  }

  @Nested
  @NeedsRedis
  final class OnValkeyWithAnAclFile extends Cases {
    OnValkeyWithAnAclFile() {
      super(Optional.of(ServerBinary.VALKEY_9), true);
    }
  }

  @Nested
  @Slow
  final class OnBundledServers extends Cases {
    OnBundledServers() {
      super(Optional.empty(), true);
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Cases {
    private final Optional<ServerBinary> binary;
    private final boolean hasAclFile;
    private SupervisedGroup group;
    private Daemon master;
    private Daemon replica;

    Cases(Optional<ServerBinary> binary, boolean hasAclFile) {
      this.binary = binary;
      this.hasAclFile = hasAclFile;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
      group = new SupervisedGroup(folder);
      group.serverProgram = binary.map(Daemon::stock).orElse(Daemon.BUNDLED);
      group.serverLines.addAll(List.of("masteruser replication", "masterauth r-secret"));
      group.serverLines.addAll(hasAclFile ? List.of("aclfile {dir}/users.acl") : USERS);
      group.settings.addAll(List.of("auth-user supervisor", "auth-pass s-secret"));
      for (int i = 0; i < 3; i++) {
        Daemon server = group.newServer();
        Files.write(server.home.resolve("users.acl"), USERS);
        server.start();
      }
      group.start(3, 1);
      master = group.master();
      replica = group.replica();
    }

    @AfterAll
    void stop() {
      group.close();
    }

    @Test
    void aSettingOfTheMasterAloneIsReportedUntilItIsCopied() throws IOException {
      master.run("CONFIG SET notify-keyspace-events Egx");

      until(() -> group.cli("status").out().contains("notify-keyspace-events"));
      assertThat(group.cli("what-if").out()).contains("notify-keyspace-events");
      assertThat(group.cli("doctor", "--json").out().split("\"setting-drift\"", -1)).hasSize(3);

      succeeds("copy-config");
      assertThat(replica.file).content().contains("notify-keyspace-events");
      until(() -> group.cli("status").status() == 0);
    }

    @Test
    void aSwitchoverRefusesAReplicaThatWouldEvictKeys() throws IOException {
      // The supervisor's last INFO then shows a replica that needs no check.
      replica.run("CONFIG SET replica-priority 0");
      until(() -> group.cli("what-if").out().contains("priority 0"));
      replica.run("CONFIG SET replica-priority 100 maxmemory 100mb maxmemory-policy allkeys-lru");

      CliResult refused = group.cli("switchover", "--to", replica.address(), "--yes");

      succeeds("copy-config");
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.err()).contains("would evict keys", "sentinel copy-config m");
    }

    @Test
    void usersAreCopiedAndReplacedOnlyWithConsent() throws IOException {
      master.run("ACL SETUSER copied on >c-secret ~c:* +get");
      replica.run("ACL SETUSER stray on nopass");
      until(() -> group.cli("status").out().contains("'stray'"));

      assertThat(group.cli("copy-config").err()).contains("deletes the user 'stray'", "--yes");
      assertThat(replica.run("ACL USERS")).doesNotContain("copied");
      succeeds("copy-config", "--yes");

      assertThat(group.onAll("AUTH copied c-secret", "GET c:1")).containsOnly("");
      assertThat(group.onAll("AUTH copied c-secret", "GET d"))
          .allMatch(r -> r.startsWith("NOPERM"));
      assertThat(savedUsers(replica)).contains("user copied on").doesNotContain("stray");
    }

    @Test
    void aSettingIsAppliedAndSavedEverywhere() throws IOException {
      succeeds("set-server", "slowlog-log-slower-than", "-1", "--dry-run");
      assertThat(master.run("CONFIG GET slowlog-log-slower-than")).endsWith(" 10000");

      succeeds("set-server", "slowlog-log-slower-than", "-1");

      assertThat(group.onAll("CONFIG GET slowlog-log-slower-than")).allMatch(r -> r.endsWith("-1"));
      for (Daemon server : group.servers) {
        assertThat(server.file).content().contains("-slower-than -1");
      }
    }

    @Test
    void eachChangeOfPersistenceLeavesTheFileThatARestartWouldLoad() throws IOException {
      succeeds("set-server", "appendonly", "yes");
      succeeds("set-server", "save", "3600", "1");
      for (Daemon server : group.servers) {
        assertThat(server.file.resolveSibling("appendonlydir/appendonly.aof.manifest"))
            .content()
            .contains("type b");
      }
      master.run("SET newest-key v");
      group.awaitReplication();

      succeeds("set-server", "appendonly", "no", "--yes");

      for (Daemon server : group.servers) {
        assertThat(server.file.resolveSibling("dump.rdb"))
            .content(ISO_8859_1)
            .contains("newest-key");
      }
      succeeds("set-server", "save", "", "--yes");
    }

    @Test
    void aValueThatOneNodeRejectsIsTakenBackFromTheOthers() throws IOException {
      master.run("ACL SETUSER default -config|set");
      CliResult result = group.cli("set-server", "timeout", "500");
      master.run("ACL SETUSER default +@all");

      assertThat(result.err()).contains("nothing was changed", master.address());
      assertThat(group.onAll("CONFIG GET timeout")).containsOnly("timeout 0");
    }

    @Test
    void differentPrioritiesAreShownAndReplacedOnlyWithConsent() throws IOException {
      replica.run("CONFIG SET replica-priority 0");

      refused("'0' on " + replica.address(), "set-server", "replica-priority", "100");
      succeeds("set-server", "replica-priority", "100", "--yes");
    }

    @Test
    void harmfulSettingsAreRefused() throws IOException {
      refused("has no setting", "set-server", "max-memory", "1gb");
      refused("rejected the value", "set-server", "maxmemory-policy", "lru");
      refused("change-password", "set-server", "requirepass", "x-secret");
      refused("describes one node", "set-server", "replica-announce-port", "1");
      refused("no replica could be promoted", "set-server", "replica-priority", "0");
      refused("every write would fail", "set-server", "min-replicas-to-write", "3");
      refused("data files", "set-server", "dir", "/");
      refused("must exceed repl-ping", "set-server", "repl-timeout", "10");
      refused("exceeds maxmemory", "set-server", "maxmemory", "4");
    }

    @Test
    void aUserIsCreatedChangedAndRemovedEverywhere() throws IOException {
      succeeds("set-user", "app", "on", ">a-secret", "~*", "+@all");
      // These rules begin like the options -h, -p, -a and -m.
      succeeds("set-user", "app", "-hset", "-ping", "-append", "-mset", "-@admin");

      assertThat(group.onAll("AUTH app a-secret", "SET k v")).contains("OK");
      assertThat(group.onAll("AUTH app a-secret", "PING")).allMatch(r -> r.startsWith("NOPERM"));
      assertThat(savedUsers(replica)).contains("user app on");

      refused("no user 'ap'", "set-user", "ap", "-flushall");
      refused("locks out clients", "set-user", "app", "off");
      refused("locks out clients", "set-user", "app", "reset", "on", "~*", "+@read");
      refused("deletes a password", "set-user", "app", "nopass");
      succeeds("set-user", "app", "resetpass", ">b-secret", "--yes");

      refused("--yes", "remove-user", "app");
      succeeds("remove-user", "app", "--yes");
      assertThat(group.onAll("ACL USERS")).noneMatch(users -> users.contains("app"));
      assertThat(savedUsers(replica)).doesNotContain("user app");
    }

    @Test
    void changesThatLockTheGroupOutAreRefused() throws IOException {
      refused("log in to replicate", "remove-user", "replication", "--yes");
      refused("log in to replicate", "set-user", "replication", "resetpass", ">x-secret");
      refused("could no longer run", "set-user", "replication", "-@dangerous");
      refused("the supervisors could no longer log in", "set-user", "supervisor", "off");
      refused("could no longer run slaveof", "set-user", "supervisor", "-@admin");
      refused("__sentinel__:hello", "set-user", "supervisor", "resetchannels");
      refused("change-password", "set-user", "supervisor", "<s-secret", ">x-secret");
      refused("your own user", "set-user", "default", "off");
      refused("your own user", "set-user", "default", ">x-secret", "--yes");
      refused("rejects the rules", "set-user", "typo", "on", "x-secret");
      succeeds("set-user", "supervisor", "-flushall");
    }

    @Test
    void aNodeThatWasDownIsNamedAndReportedWhenItReturns() throws Exception {
      replica.stop();
      CliResult result = group.cli("set-server", "tracking-table-max-keys", "5");
      replica.start();
      group.awaitReplication();
      group.awaitDiscovery();

      assertThat(result.status()).isEqualTo(6);
      assertThat(result.err()).contains("again when " + replica.address());
      until(() -> group.cli("status").out().contains("tracking-table-max-keys"));
      succeeds("set-server", "tracking-table-max-keys", "5");
    }

    private String savedUsers(Daemon server) throws IOException {
      return Files.readString(hasAclFile ? server.file.resolveSibling("users.acl") : server.file);
    }

    private void succeeds(String command, String... arguments) {
      CliResult result = group.cli(command, arguments);
      assertThat(result.status()).as(result.toString()).isZero();
      assertThat(result.toString()).doesNotContain("-secret");
    }

    private void refused(String reason, String command, String... arguments) throws IOException {
      List<String> users = group.onAll("ACL LIST");
      List<String> settings = group.onAll("CONFIG GET *");
      CliResult result = group.cli(command, arguments);
      assertThat(result.err()).contains(reason).doesNotContain("-secret");
      assertThat(result.status()).isEqualTo(1);
      assertThat(group.onAll("ACL LIST")).isEqualTo(users);
      assertThat(sorted(group.onAll("CONFIG GET *"))).isEqualTo(sorted(settings));
    }

    /** Redis lists the settings in any order. */
    private static List<String> sorted(List<String> replies) {
      return replies.stream().flatMap(reply -> Stream.of(reply.split(" "))).sorted().toList();
    }
  }
}
