package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts servers with the configurations that common Helm charts and Ansible roles generate. */
final class DeployedConfigTest {

  @TempDir private Path folder;

  @Test
  void renamedCommandsFromElsewhereOutliveARewrite() throws Exception {
    Files.writeString(folder.resolve("common.conf"), "rename-command KEYS NAMES\n");
    Path main = Files.writeString(folder.resolve("redis.conf"), "include common.conf\n");
    int port = FreePorts.next();
    List<String> arguments =
        List.of(
            "" + main,
            "--port",
            "" + port,
            "--dir",
            "" + folder,
            "--save",
            "",
            "--rename-command",
            "FLUSHALL",
            "");

    for (int start = 0; start < 2; start++) {
      try (DataServer server = DataServer.start(ServerConfig.of(arguments), status -> {});
          RawClient client = new RawClient(server.port())) {
        assertThat(client.call("NAMES", "*")).isEqualTo("*0\r\n");
        assertThat(client.call("FLUSHALL")).startsWith("-ERR unknown command");
        assertThat(client.call("CONFIG", "REWRITE")).isEqualTo("+OK\r\n");
      }
    }
  }

  @Test
  void valkeysNamesForThePasswordOfTheMasterWork() throws Exception {
    try (ReplicationTestNode master = ReplicationTestNode.bundled(folder.resolve("master"));
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(
                folder.resolve("replica"), "--primaryuser", "copy", "--primaryauth", "word")) {
      master.line("ACL SETUSER copy on >word +@all");
      replica.follow(master).linked();

      assertThat(master.line("CLIENT LIST TYPE replica")).contains("user=copy");
    }
  }

  @Test
  void theCommandLineMayIncludeFiles() throws Exception {
    Path more = Files.writeString(folder.resolve("more.conf"), "hz 20\ntimeout 7\n");

    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(folder, "--include", "" + more, "--timeout", "8")) {
      assertThat(server.line("CONFIG GET hz")).endsWith("20\r\n");
      assertThat(server.line("CONFIG GET timeout")).endsWith("8\r\n");
    }
  }

  @Test
  @NeedsLinux
  void aReplicaOverIpv6IsToldWithoutBrackets() throws Exception {
    try (ReplicationTestNode master =
            ReplicationTestNode.bundled(folder.resolve("master"), "--bind", "127.0.0.1", "::1");
        ReplicationTestNode replica = ReplicationTestNode.bundled(folder.resolve("replica"))) {
      replica.line("REPLICAOF ::1 " + master.port());
      replica.linked();

      assertThat(master.info("slave0")).startsWith("ip=::1,");
    }
  }

  @Test
  void rulesOfNewerServersHaveNothingToActOn() throws Exception {
    Path users =
        Files.writeString(
            folder.resolve("users.acl"),
            """
            # As Valkey 9.1 saves them.
            user default on nopass sanitize-payload ~* &* alldbs +@all
            user app on >word ~* alldbs -@all +get +client|capa +arset +@json
            """);

    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(
            folder, "--aclfile", "" + users, "--rename-command", "ARSET", "")) {
      assertThat(server.line("ACL LIST")).contains("-@all +get\r\n");
      assertThat(server.line("ACL SETUSER app db=1"))
          .as("a limit must not be lost")
          .startsWith("-ERR");
    }
  }

  @Test
  void valuesOfNewerServersThatMeanTheSameHereAreTaken() throws Exception {
    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(
            folder, "--repl-diskless-load", "flushdb", "--shutdown-on-sigterm", "failover")) {
      assertThat(server.line("CONFIG GET repl-diskless-load")).contains("swapdb");
    }
  }

  @Test
  void anEmptyBindLeavesTheUnixSocket() throws Exception {
    Path socket = folder.resolve("s.sock");
    List<String> arguments =
        List.of("--bind", "", "--unixsocket", "" + socket, "--dir", "" + folder, "--save", "");

    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status -> {})) {
      assertThat(server.port()).isZero();
      assertThat(socket).exists();
    }
  }

  @Test
  void savePointsAreRewrittenAsEveryRedisReadsThem() throws Exception {
    Path main = Files.writeString(folder.resolve("redis.conf"), "save 900 1\nsave 300 10\n");
    List<String> arguments =
        List.of("" + main, "--port", "" + FreePorts.next(), "--dir", "" + folder);

    try (DataServer server = DataServer.start(ServerConfig.of(arguments), status -> {});
        RawClient client = new RawClient(server.port())) {
      client.call("CONFIG", "REWRITE");
      assertThat(main).content().startsWith("save 900 1\nsave 300 10\n");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "maxmemory, 18446744073709551615",
    "maxmemory-clients, 18446744073709551615",
    "client-query-buffer-limit, 18446744073709551615",
    "proto-max-bulk-len, 18446744073709551615",
    "acllog-max-len, 9223372036854775807",
    "repl-backlog-ttl, 9223372036854775807",
    "rdb-key-save-delay, -1",
    "list-max-listpack-size, -2147483648",
    "gopher-enabled, no"
  })
  void whatRedisTakesAtTheEndOfARangeIsTaken(String name, String value) throws Exception {
    try (ReplicationTestNode server = ReplicationTestNode.bundled(folder, "--" + name, value)) {
      assertThat(server.line("SET a 1")).isEqualTo("+OK\r\n");
      assertThat(server.line("RPUSH l 1")).isEqualTo(":1\r\n");
      assertThat(server.line("RPUSH l 2")).isEqualTo(":2\r\n");
      assertThat(server.line("SAVE")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void newerClassesOfEventsAreLeftOutOfAFileAndRefusedLater() throws Exception {
    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(folder, "--notify-keyspace-events", "KxocaSTIV")) {
      assertThat(server.line("CONFIG GET notify-keyspace-events")).endsWith("$2\r\nxK\r\n");
      assertThat(server.line("CONFIG SET notify-keyspace-events Ko"))
          .contains("Invalid event class");
    }
  }

  @Test
  void aRenamedCommandCanBeRenamedAgain() throws Exception {
    try (ReplicationTestNode server =
        ReplicationTestNode.bundled(
            folder, "--rename-command", "ECHO", "a", "--rename-command", "A", "b")) {
      assertThat(server.line("b x")).isEqualTo("$1\r\nx\r\n");
      assertThat(server.line("a x")).startsWith("-ERR unknown command");
    }
  }

  @ParameterizedTest
  @CsvSource({"GETKEYS g2 a", "GETKEYS get a", "INFO flushall", "INFO get"})
  @NeedsRedis
  void commandTellsOfTheNamesThatClientsUse(String question) throws Exception {
    String[] renames = {"--rename-command", "GET", "g2", "--rename-command", "FLUSHALL", ""};
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"), renames);
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"), renames)) {
      assertThat(ours.line("COMMAND " + question)).isEqualTo(real.line("COMMAND " + question));
    }
  }
}
