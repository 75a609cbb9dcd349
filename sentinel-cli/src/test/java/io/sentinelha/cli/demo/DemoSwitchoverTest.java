package io.sentinelha.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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

      group.awaitHealthy(group.master());
      boolean worked = DemoSwitchover.run(group, port, new PrintWriter(text));

      assertThat(worked).as("%s", text).isEqualTo(isProxied);
      assertThat(text.toString())
          .containsPattern(isProxied ? "client errors: 0;" : "client errors: [1-9]");
    }
  }
}
