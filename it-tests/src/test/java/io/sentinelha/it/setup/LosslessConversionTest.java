package io.sentinelha.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Cli;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Converts a guarded group from {@code init} with one command, and turns it back. */
final class LosslessConversionTest {

  @TempDir private Path directory;
  private long count;

  /** Only the soak has the time. */
  @TestFactory
  Stream<DynamicTest> conversion() {
    return Soak.choose(
        Stream.empty(),
        Stream.of(DynamicTest.dynamicTest("under writes", this::convertAndTurnBack)));
  }

  private void convertAndTurnBack() throws Exception {
    try (InitializedGroup group = InitializedGroup.start(directory, "--write-safety", "guarded")) {
      changeUnderWrites(group, "lossless");
      Machine former = group.master();
      String unverified = "the start of " + former.address();
      assertThat(healthyStatus(group)).contains("lossless: in effect", unverified);

      former.kill(Service.REDIS);
      former.run("find", "/var/lib/redis", "-mindepth", "1", "-delete");
      former.startRedisWithHook();
      Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> !group.master().equals(former));
      assertThat(healthyStatus(group)).contains("lossless: in effect").doesNotContain(unverified);

      changeUnderWrites(group, "guarded");
      former.startRedisWithHook();
      former.awaitListening(Service.REDIS);
      assertThat(healthyStatus(group)).contains("write-safety guarded").doesNotContain("lossless");
    }
  }

  private static String healthyStatus(InitializedGroup group) throws IOException {
    group.awaitFormed();
    Cli.Outcome status = group.sentinel("status");
    assertThat(status.status()).as("%s", status).isZero();
    return String.join(" ", status.out()).replaceAll("\\s+", " ");
  }

  private void changeUnderWrites(InitializedGroup group, String level) throws Exception {
    FutureTask<Boolean> change =
        new FutureTask<>(() -> {
          change(group, level);
          return true;
        });
    try (RespClient client = group.connect(group.machines().get(1), Service.PROXY, "app")) {
      new Thread(change).start();
      do {
        assertThat(RespClient.text(client.call("INCR", "counter"))).isEqualTo("" + ++count);
      } while (!change.isDone());
    }
    change.get();
  }

  private static void change(InitializedGroup group, String level) throws IOException {
    Cli.Outcome init = group.sentinel("init", group.files().toString(), "--write-safety", level);
    assertThat(init.status()).as("%s", init).isZero();
    assertThat(init.out()).noneMatch(line -> line.contains("install.sh"));
  }
}
