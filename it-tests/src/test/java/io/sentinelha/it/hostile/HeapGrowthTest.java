package io.sentinelha.it.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor's memory follows its live data, however large its maximum heap is. */
@SharesCores
final class HeapGrowthTest {

  private static final int CLIENTS = 300;
  private static final int ROUNDS = 20;
  private static final String NAME = "n".repeat(60_000);

  /** The names take 18 MB at any time, and 360 MB in all. */
  private static final long MAX_GROWTH_KIB = 180 << 10;

  @Test
  void garbageInTheOldGenerationIsReleased(@TempDir Path directory) throws IOException {
    List<String> command = Product.withJavaOptions("-Xmx2g", "{conf}");
    List<RespClient> clients = new ArrayList<>();
    try (StandaloneSupervisor daemon = StandaloneSupervisor.startBy(command, directory)) {
      long before = daemon.process.residentKib();
      while (clients.size() < CLIENTS) {
        clients.add(new RespClient(daemon.port(), 60_000));
      }

      for (int round = 0; round < ROUNDS; round++) {
        for (RespClient client : clients) {
          client.send("CLIENT", "SETNAME", NAME);
          assertThat(RespClient.text(client.receive(60_000))).isEqualTo("OK");
        }
      }

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(daemon.process.residentKib() - before).isLessThan(MAX_GROWTH_KIB));
    } finally {
      clients.forEach(RespClient::close);
    }
  }
}
