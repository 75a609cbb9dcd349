package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Valkey and Redis 7 load their append-only file with the rights of the user "default". */
@NeedsRedis
final class DefaultUserRightsTest {

  private static final String LOSS = "lose the writes of transactions";

  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init") // Each test starts its own.
  private SupervisedGroup group;

  private void start(String... more) throws Exception {
    List<String> lines = new ArrayList<>(List.of(more));
    lines.addAll(List.of("user admin on >pw ~* &* +@all", "masteruser admin", "masterauth pw"));
    List<String> supervisor =
        List.of(
            "user admin on >pw &* +@all", "sentinel auth-user m admin", "sentinel auth-pass m pw");
    Optional<ServerBinary> binary = Optional.of(ServerBinary.VALKEY_9);
    group = SupervisedGroup.start(directory, binary, lines, 1, supervisor, List.of("admin", "pw"));
    Files.write(directory.resolve("profile"), List.of("server-user admin", "server-password pw"));
  }

  @AfterEach
  void stop() {
    group.close();
  }

  private CliResult cli(String command, String arguments) {
    List<String> all = new ArrayList<>(List.of("--profile", directory + "/profile"));
    all.addAll(List.of(arguments.split(" ")));
    return group.cli(command, all.toArray(String[]::new));
  }

  @Test
  void theRemedyOfTheFindingKeepsTransactionsThroughARestart() throws Exception {
    start("user default off", "appendonly yes", "appendfsync always");
    Daemon master = group.master();
    master.run("MULTI", "SET a 1", "SET b 2", "EXEC");

    until(() -> group.cli("status").out().contains(LOSS));
    CliResult status = group.cli("status");
    assertThat(status.status()).isEqualTo(6);
    assertThat(status.out()).contains("sentinel set-user m default off '~*' '&*' +@all");

    assertThat(cli("set-user", "default off ~* &* +@all").status()).isZero();
    until(() -> group.cli("status").status() == 0);
    refused(LOSS, "set-user", "default resetkeys");
    refused("could administer", "set-user", "default on >app");

    group.close();
    master.start();
    until(() -> master.run("PING").equals("PONG"));
    assertThat(master.run("MGET a b")).isEqualTo("1 2");
    group.login = List.of();
    assertThat(master.run("GET a")).contains("NOAUTH");
  }

  @Test
  void withoutTheFileItIsAdviceAndTheFileIsRefused() throws Exception {
    start("user default off");

    until(() -> group.cli("doctor").out().contains("if appendonly is turned on"));
    until(() -> group.cli("status").status() == 0);
    refused(LOSS, "set-server", "appendonly yes");

    group.replica().run("ACL SETUSER default on >other ~* +@all", "CONFIG SET appendonly yes");
    refused(LOSS, "copy-config", "--yes");
  }

  private void refused(String reason, String command, String arguments) throws IOException {
    List<String> users = group.onAll("ACL LIST");
    CliResult result = cli(command, arguments);
    assertThat(result.err()).contains("nothing was changed", reason);
    assertThat(result.status()).isEqualTo(1);
    assertThat(group.onAll("ACL LIST")).isEqualTo(users);
  }
}
