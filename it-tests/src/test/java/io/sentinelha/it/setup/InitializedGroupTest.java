package io.sentinelha.it.setup;

import static io.sentinelha.it.setup.InitializedGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.it.Cli;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the output of {@code sentinel init} to a running lossless group, as the manual describes.
 * {@link SecuredMaintenanceTest} does that for Redis servers.
 */
final class InitializedGroupTest {

  @TempDir private Path directory;

  @Test
  void aLosslessGroupIsHealthyAndSwitchesOverWithoutErrors() throws Exception {
    try (InitializedGroup group = InitializedGroup.start(directory, "--write-safety", "lossless")) {
      assertHealthy(group);
      assertSwitchoverGivesNoError(group);

      assertThat(String.join("\n", group.sentinel("status").out())).contains("lossless");
    }
  }

  static void assertHealthy(InitializedGroup group) throws IOException {
    Cli.Outcome doctor = group.sentinel("doctor");
    assertThat(doctor.status()).as("%s", doctor).isZero();
    for (Service service : Service.values()) {
      assertThatIOException()
          .isThrownBy(() -> group.connect(group.master(), service, "default", "any").close())
          .withMessageContaining("WRONGPASS");
    }
  }

  static void assertSwitchoverGivesNoError(InitializedGroup group) throws Exception {
    Machine first = group.master();
    FutureTask<Cli.Outcome> switchover = new FutureTask<>(() -> group.sentinel("switchover", NAME));
    try (RespClient client = group.connect(group.machines().get(1), Service.PROXY, "app")) {
      long count = 0;
      increment(client, ++count);
      new Thread(switchover).start();
      while (!switchover.isDone()) {
        increment(client, ++count);
      }
      increment(client, ++count);
    }
    assertThat(switchover.get().status()).as("%s", switchover.get()).isZero();
    assertThat(group.master()).isNotSameAs(first);
  }

  private static void increment(RespClient client, long expected) throws IOException {
    assertThat(RespClient.text(client.call("INCR", "counter"))).isEqualTo(Long.toString(expected));
  }
}
