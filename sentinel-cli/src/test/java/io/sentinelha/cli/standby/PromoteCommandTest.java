package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class PromoteCommandTest {

  @Test
  void anOpenConnectionDoesNotShowThatTheSourceRuns() {
    ModeStatus silent =
        ModeStatus.of(Map.of("role", "standby", "head-link", "up", "complete-ms", "40000"));

    assertThat(PromoteCommand.risk(silent))
        .contains("40 s ago", "if it still runs or returns")
        .doesNotContain("is running");
  }
}
