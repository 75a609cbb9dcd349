package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bundled replica of redis-server copes with an unreachable address and an unwritable AOF. */
final class TroubledReplicaTest {

  @TempDir private Path directory;
  private ServerProcess master;
  private RespClient writer;

  @BeforeEach
  void start() throws IOException {
    int port = Ports.free(1).get(0);
    String line = "redis-server --bind 127.0.0.1 --repl-diskless-sync-delay 0 --port " + port;
    master =
        ServerProcess.start(List.of(line.split(" ")), directory.resolve("master"), "master", port);
    Await.ready(port);
    writer = new RespClient(port, GroupWorkload.WAIT_MILLIS);
  }

  @AfterEach
  void stop() throws IOException {
    writer.close();
    master.close();
  }

  private ServerProcess replica(String javaOptions, String masterHost) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command =
        new ArrayList<>(List.of("env", "SENTINEL_JAVA_OPTS=" + javaOptions, Product.launcher()));
    String words =
        "server --appendonly yes --port %d --replicaof %s %d"
            .formatted(port, masterHost, master.port);
    command.addAll(List.of(words.split(" ")));
    return ServerProcess.start(command, directory.resolve("replica"), "replica", port);
  }

  private void awaitCopy() {
    Await.until(
        "the replica has everything",
        GroupWorkload.WAIT_MILLIS,
        () -> RespClient.text(writer.call("WAIT", "1", "100")).equals("1"));
  }

  @Test
  void replicaFindsTheMasterAtTheSecondAddressOfAHostName() throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 two\n127.0.0.1 two\n");
    try (ServerProcess replica = replica("-Djdk.net.hosts.file=" + hosts, "two")) {
      awaitCopy();

      assertThat(replica.output()).doesNotContain("sync failed");
    }
  }

  @Test
  void replicationContinuesWhenUnwritableAofDataExceedsTheHeap() throws Exception {
    String value = "x".repeat(100_000);
    try (ServerProcess replica = replica("-Xmx128m", "127.0.0.1")) {
      awaitCopy();
      Process limit =
          new ProcessBuilder("prlimit", "--fsize=1000000", "--pid", "" + replica.pid()).start();
      assertThat(limit.waitFor()).isZero();
      for (int i = 1; i <= 2_000; i++) {
        writer.call("SET", "key", value);
        if (i % 50 == 0) {
          awaitCopy();
        }
      }

      assertThat(replica.output()).contains("the buffer is full, so it is discarded");
    }
  }
}
