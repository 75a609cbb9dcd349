package io.sentinelha.it.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Out-of-range epochs are ignored. If one were adopted, no further failover would be possible. */
@SharesCores
final class EpochPoisonTest {

  private static final List<String> EPOCHS =
      List.of(
          "-1",
          "-9223372036854775808",
          "9223372036854775807",
          "9223372036854775808",
          "18446744073709551615",
          "99999999999999999999999",
          "4611686018427387904",
          "0x7fffffff",
          "NaN",
          "");

  private static final long SMALL = 1_000;
  private static final int WAIT_MILLIS = 120_000;

  @Test
  void aGroupStillFailsOverAfterOutOfRangeEpochs(@TempDir Path directory) throws Exception {
    try (ProcessGroup group = Product.patientGroup().start(directory)) {
      int old = group.primary().port;
      for (ServerProcess supervisor : group.supervisors()) {
        poison(supervisor.port, old);
      }
      try (RawClient data = new RawClient(old)) {
        for (String epoch : EPOCHS) {
          data.callInline(hello(epoch, "0", old));
          data.callInline(hello("0", epoch, old));
        }
      }
      group.awaitHealthy(WAIT_MILLIS);
      group.primary().kill();

      for (int i = 0; i < group.supervisors().size(); i++) {
        int port = group.supervisors().get(i).port;
        Path conf = directory.resolve("supervisor" + i).resolve("sentinel.conf");
        Await.until("a failover", WAIT_MILLIS, () -> Query.masterPort(port).orElse(old) != old);
        Await.until("its epoch is saved", WAIT_MILLIS, () -> savedEpoch(conf) > 0);
        assertThat(savedEpoch(conf)).isLessThanOrEqualTo(SMALL);
      }
    }
  }

  private static void poison(int port, int master) throws IOException {
    try (RawClient wire = new RawClient(port)) {
      for (String epoch : EPOCHS) {
        wire.callInline(
            "sentinel is-master-down-by-addr 127.0.0.1 %d '%s' %s"
                .formatted(master, epoch, "e".repeat(40)));
        wire.callInline(hello(epoch, "0", master));
        wire.callInline(hello("0", epoch, master));
      }
    }
  }

  private static String hello(String epoch, String version, int master) {
    return "publish __sentinel__:hello \"127.0.0.1,1,%s,%s,mymaster,127.0.0.1,%d,%s\""
        .formatted("e".repeat(40), epoch, master, version);
  }

  private static long savedEpoch(Path conf) throws IOException {
    String start = "sentinel current-epoch ";
    return Files.readAllLines(conf).stream()
        .filter(line -> line.startsWith(start))
        .mapToLong(line -> Long.parseLong(line.substring(start.length())))
        .findFirst()
        .orElse(0);
  }
}
