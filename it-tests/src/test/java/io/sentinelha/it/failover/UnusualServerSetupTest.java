package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Failovers with renamed commands, a broken replication link, and a server with two addresses. */
final class UnusualServerSetupTest {

  @TempDir private Path directory;

  /** Starts a group with extra directives for the master and for the preferred replica. */
  private ProcessGroup start(String master, String replica) throws IOException {
    List<List<String>> servers =
        Stream.of(master, "--replica-priority 10 " + replica, "")
            .map(more -> List.of(("redis-server {conf} " + more).split(" ")))
            .toList();
    return Product.group(1_000).servers(servers).start(directory);
  }

  private static String ask(ServerProcess server, String request) throws IOException {
    return Query.text(server.port, request.split(" "));
  }

  @Test
  void aReplicaThatRefusesItsPromotionIsPassedOver() throws Exception {
    try (ProcessGroup group = start("", "--rename-command SLAVEOF hidden")) {
      group.primary().kill();
      until(
          "the other replica is promoted",
          () -> ask(group.servers().get(2), "INFO").contains("role:master"));
    }
  }

  @Test
  void aSwitchoverTakesTheReplicaThatHasAllWritesAndNeedsNoConfigCommand() throws Exception {
    try (ProcessGroup group = start("--rename-command CONFIG hidden", "")) {
      ServerProcess former = group.primary();
      ask(group.servers().get(1), "CONFIG SET masterauth wrong");
      ask(group.servers().get(1), "CLIENT KILL TYPE master");
      ask(former, "SET a 1");
      assertThat(ask(group.supervisors().get(0), "SENTINEL SWITCHOVER " + ProcessGroup.NAME))
          .isEqualTo("OK");
      assertThat(group.awaitSwitch(WAIT_MILLIS)).isEqualTo(group.servers().get(2).port);
      assertThat(ask(group.servers().get(2), "GET a")).isEqualTo("1");
    }
  }

  @Test
  void aServerWithTwoAddressesIsOneReplica() throws Exception {
    try (ProcessGroup group = start("", "--bind 127.0.0.1 127.0.0.2")) {
      ask(group.servers().get(1), "CONFIG SET replica-announce-ip 127.0.0.2");
      ask(group.servers().get(1), "CLIENT KILL TYPE master");
      for (ServerProcess supervisor : group.supervisors()) {
        untilLogged(supervisor, "-duplicate-slave slave 127.0.0.1");
      }
    }
  }
}
