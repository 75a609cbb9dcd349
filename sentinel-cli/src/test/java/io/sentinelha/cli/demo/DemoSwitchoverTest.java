package io.sentinelha.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
final class DemoSwitchoverTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAClientOfTheProxySeesNoError(boolean isProxied) throws IOException {
    try (JvmGroup group = JvmGroup.start(GroupSettings.DEFAULT.withDownAfterMillis(30_000))) {
      int port = (isProxied ? group.startProxy() : group.master()).port();
      StringWriter text = new StringWriter();

      // On a busy machine, a switchover can be aborted because votes arrive late.
      boolean worked =
          await()
              .atMost(Duration.ofMinutes(3))
              .ignoreExceptionsInstanceOf(IOException.class)
              .until(() -> attempt(group, port, text), Objects::nonNull);

      assertThat(worked).as("%s", text).isEqualTo(isProxied);
      assertThat(text.toString())
          .containsPattern(isProxied ? "client errors: 0;" : "client errors: [1-9]");
    }
  }

  private static boolean attempt(JvmGroup group, int port, StringWriter text) throws IOException {
    group.awaitHealthy(group.master());
    try (RespClient master = group.connect(group.master())) {
      master.call("DEL", DemoCounter.KEY);
    }
    return DemoSwitchover.run(group, port, new PrintWriter(text));
  }
}
