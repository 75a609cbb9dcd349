package io.sentinelha.it.bundled;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bundled replica of redis-server copes with an unreachable address and an unwritable AOF. */
@SharesCores
final class TroubledReplicaTest {

  @TempDir private Path directory;
  @AutoClose private ServerProcess master;
  @AutoClose private RespClient writer;

  @BeforeEach
  void start() throws IOException {
    master = Standalone.redis(directory.resolve("master"), "--repl-diskless-sync-delay", "0");
    writer = new RespClient(master.port, WAIT_MILLIS);
  }

  private ServerProcess replica(String javaOptions, String masterHost) throws IOException {
    String options = "--appendonly yes --replicaof " + masterHost + " " + master.port;
    return Standalone.server(
        directory.resolve("replica"),
        Product.withJavaOptions(javaOptions, "server"),
        options.split(" "));
  }

  private void awaitCopy() {
    until(
        "the replica has everything",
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
      CheckedCommand.run(directory, "prlimit", "--fsize=1000000", "--pid", "" + replica.pid());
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
