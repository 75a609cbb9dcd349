package io.sentinelha.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.it.Waits;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code init} creates the link's user at a source that is not a group of this product. */
@SharesCores
final class LinkUserTest {

  private static final String PASSWORD = "secret-of-default";

  @TempDir private Path directory;
  private final List<ServerProcess> processes = new ArrayList<>();
  private ServerProcess master;
  private ServerProcess replica;

  @BeforeEach
  void startServers() throws IOException {
    Files.writeString(directory.resolve("old.profile"), "password " + PASSWORD + "\n");
    master = start("master", Product.REDIS_SERVER, "repl-diskless-sync-delay 0");
    replica =
        start(
            "replica",
            Product.REDIS_SERVER,
            "replicaof 127.0.0.1 " + master.port + "\nmasterauth " + PASSWORD);
    Waits.until("the replica is online", () -> call(master, "INFO").contains("state=online"));
  }

  @AfterEach
  void stop() {
    processes.forEach(ServerProcess::close);
  }

  private ServerProcess start(String name, List<String> program, String lines) throws IOException {
    ServerProcess process =
        Standalone.start(directory.resolve(name), program, "requirepass " + PASSWORD, lines);
    processes.add(process);
    Waits.until(name + " answers", () -> call(process, "PING").equals("PONG"));
    return process;
  }

  private static RespClient connect(ServerProcess process) throws IOException {
    RespClient client = new RespClient(process.port, Waits.WAIT_MILLIS);
    client.call("AUTH", PASSWORD);
    return client;
  }

  private static String call(ServerProcess process, String... command) throws IOException {
    try (RespClient client = connect(process)) {
      return RespClient.text(client.call(command));
    }
  }

  private Cli.Outcome init(String source) throws IOException {
    String line =
        "init group --hosts a,b,c --no-tls --add-source-user --source-profile old.profile";
    return Cli.run(directory, (line + " --source " + source).split(" "));
  }

  private void assertLinkUser(ServerProcess process, String label) throws IOException {
    try (RespClient admin = connect(process)) {
      assertLinkUser(admin, label, directory.resolve("group/a/link.conf"));
    }
  }

  /** Checks that the login in a link's file works, and has exactly the rights of the manual. */
  static void assertLinkUser(RespClient admin, String label, Path link) throws IOException {
    Path manual = CheckedCommand.ROOT.resolve("docs/proxy-reference.md");
    String prefix = label.equals("servers:") ? "source-" : "source-sentinel-";
    String user = value(link, prefix + "user ");
    String definition =
        RespClient.elements(admin.call("ACL", "LIST")).stream()
            .map(RespClient::text)
            .filter(line -> line.startsWith("user " + user + " "))
            .findAny()
            .orElseThrow();

    assertThat(definition.split(" "))
        .filteredOn(rule -> rule.matches("[+~%&].*"))
        .containsExactlyInAnyOrder(value(manual, label).split(" "));
    assertThat(RespClient.text(admin.call("AUTH", user, value(link, prefix + "pass "))))
        .isEqualTo("OK");
  }

  private static String value(Path file, String start) throws IOException {
    return Files.readAllLines(file).stream()
        .map(String::strip)
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()).strip())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aLoneServerAndItsReplicaGetTheUserAndKeepTheirFiles() throws IOException {
    Path file = Standalone.conf(directory.resolve("master"));
    String before = Files.readString(file);

    Cli.Outcome outcome = init("127.0.0.1:" + master.port);

    assertThat(outcome.status()).as("%s", outcome).isZero();
    assertLinkUser(master, "servers:");
    assertLinkUser(replica, "servers:");
    assertThat(file).hasContent(before);
    assertThat(outcome.err()).anyMatch(line -> line.startsWith("  user link-"));
  }

  @Test
  void aRedisSentinelSavesTheUserAndAServerThatIsDownIsNamed() throws Exception {
    ServerProcess sentinel =
        start(
            "sentinel",
            Product.REDIS_SENTINEL,
            "sentinel monitor old 127.0.0.1 %d 1\nsentinel auth-pass old %s"
                .formatted(master.port, PASSWORD));
    Waits.until("it knows the replica", () -> call(sentinel, "INFO").contains("slaves=1"));
    replica.kill();

    Cli.Outcome outcome = init("127.0.0.1:" + sentinel.port + " --source-master old");

    assertThat(outcome.status()).as("%s", outcome).isEqualTo(4);
    assertThat(String.join("\n", outcome.err())).contains("127.0.0.1:" + replica.port);
    assertLinkUser(master, "servers:");
    assertLinkUser(sentinel, "Sentinels:");
    assertThat(Standalone.conf(directory.resolve("sentinel"))).content().contains("user link-");
  }
}
