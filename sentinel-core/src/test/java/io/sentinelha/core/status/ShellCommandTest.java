package io.sentinelha.core.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A printed command gives its program the intended arguments. */
final class ShellCommandTest {

  @ParameterizedTest
  @ValueSource(strings = {"a b", "it's $HOME", "a\u202eb", "\u200b'\u2028"})
  void anOddNameIsVisibleAndReachesTheProgram(String name) throws IOException {
    String line = ShellCommand.of("printf", "%s", name).toString();

    assertThat(line).matches("\\p{Print}+");
    assertThat(new ProcessBuilder("sh", "-c", line).start().getInputStream())
        .hasBinaryContent(name.getBytes(UTF_8));
  }
}
