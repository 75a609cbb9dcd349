package io.sentinelha.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which option of SENTINEL SET is refused because of a script; those before it take effect. */
final class ScriptOptionsTest {

  private static int refused(boolean denied, String... options) {
    return ScriptOptions.refusal(List.of(options), denied, "/bin/sh"::equals)
        .map(ScriptOptions.Refusal::index)
        .orElse(-1);
  }

  @Test
  void scriptsAreRefusedWhereTheyMayNotBeChanged() {
    assertThat(refused(true, "quorum", "2", "Notification-Script", "/bin/sh")).isEqualTo(2);
    assertThat(refused(true, "client-reconfig-script", "")).isZero();
    assertThat(refused(true, "quorum", "2")).isEqualTo(-1);
  }

  @Test
  void allowedScriptsMustBeExecutable() {
    assertThat(refused(false, "notification-script", "/bin/sh")).isEqualTo(-1);
    assertThat(refused(false, "notification-script", "")).isEqualTo(-1);
    assertThat(refused(false, "notification-script", "/nosuch")).isZero();
    assertThat(refused(false, "client-reconfig-script", "/nosuch")).isZero();
  }

  @Test
  void renameCommandArgumentsAreNotReadAsOptions() {
    assertThat(refused(true, "rename-command", "notification-script", "x", "quorum", "2"))
        .isEqualTo(-1);
    assertThat(refused(true, "notification-script")).isEqualTo(-1);
  }
}
