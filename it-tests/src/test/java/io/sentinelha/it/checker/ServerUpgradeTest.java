package io.sentinelha.it.checker;

import static io.sentinelha.group.LocalGroup.NAME;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.checker.ServerUpgrade.Order;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedure for upgrading data servers. Every step also checks the keys. */
final class ServerUpgradeTest {

  @TempDir private Path directory;

  @Test
  void theDocumentedOrderWorksAndAnEarlySwitchoverIsRefused() throws Exception {
    Path newer = newerServer();
    String[] versions = {version(ServerUpgrade.redisServer()), version(newer)};
    try (ServerUpgrade upgrade =
        ServerUpgrade.start(Path.of(Product.launcher()), newer, directory)) {
      List<ServerProcess> nodes = upgrade.group.servers();
      List<String> at = nodes.stream().map(node -> node.host() + ":" + node.port).toList();

      upgrade.step(Order.REPLICAS_FIRST);
      upgrade.group.awaitHealthy(nodes.get(0));
      assertThat(run(upgrade, "what-if").toString()).contains(versions).contains("load the dump");
      assertThat(run(upgrade, "doctor").toString())
          .containsSubsequence(
              "upgrade replica " + at.get(2),
              "sentinel switchover mymaster --to " + at.get(1) + " --upgrade",
              "upgrade " + at.get(0));
      Cli.Outcome early = run(upgrade, "switchover", NAME, "--to", at.get(1), "--upgrade");
      assertThat(early.status()).as(early.toString()).isEqualTo(1);
      assertThat(early.err().toString()).contains(versions).contains(at.get(2) + " (Redis");

      upgrade.step(Order.REPLICAS_FIRST);
      upgrade.group.awaitHealthy(nodes.get(0));
      Cli.Outcome plain = run(upgrade, "switchover", NAME);
      assertThat(plain.status()).as(plain.toString()).isEqualTo(1);
      assertThat(plain.err().toString()).contains("add --upgrade");
      assertThat(upgrade.group.master()).isEqualTo(nodes.get(0));

      upgrade.step(Order.REPLICAS_FIRST);
      upgrade.step(Order.REPLICAS_FIRST);
      assertThat(upgrade.isComplete()).isTrue();
    }
  }

  private Cli.Outcome run(ServerUpgrade upgrade, String... words) throws Exception {
    return Cli.at(upgrade.group.supervisors().get(0).port, String.join(" ", words));
  }

  /** NEWER_SERVER, or else a copy of redis-server that reports major version 9. */
  private Path newerServer() throws IOException {
    String given = System.getenv().getOrDefault("NEWER_SERVER", "");
    if (!given.isEmpty()) {
      return Path.of(given);
    }
    Path original = ServerUpgrade.redisServer();
    String version = version(original);
    Path copy = Files.copy(original, directory.resolve("newer-server"));
    Files.writeString(
        copy,
        Files.readString(copy, ISO_8859_1).replace(version, "9" + version.substring(1)),
        ISO_8859_1);
    return copy;
  }

  private String version(Path server) throws IOException {
    return CheckedCommand.run(directory, server.toString(), "--version")
        .replaceFirst("(?s).* v=(\\S+).*", "$1");
  }
}
