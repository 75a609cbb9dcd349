package io.sentinelha.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The options of SENTINEL SET. The recorder treats every other argument as a possible secret. */
final class SettingOptionsTest {

  private static String refusal(String option, String first, String second) {
    SettingOptions.BadOption bad =
        catchThrowableOfType(
            SettingOptions.BadOption.class,
            () ->
                SettingOptions.apply(
                    PrimarySettings.defaults(2), List.of(option, first, second), 0));
    return bad.text();
  }

  @Test
  void valuesThatCannotBeSavedAreRejected() {
    for (String command : List.of("", "a\u0085", "\udcff", "x".repeat(1_025))) {
      assertThat(refusal("rename-command", "CONFIG", command))
          .startsWith(
              "ERR Invalid argument '" + TextValidator.truncate(command) + "' for SENTINEL SET");
    }
    assertThat(refusal("auth-pass", "x".repeat(65_537), ""))
        .isEqualTo("ERR A value of SENTINEL SET 'auth-pass' can have 65536 bytes at most");
    assertThat(refusal("x".repeat(1_000_000), "", "")).hasSizeLessThan(500);
  }
}
