package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScriptPathsTest {

  @Test
  void onlyAnExecutableFileCanBeRun(@TempDir Path folder) throws Exception {
    Path text = Files.writeString(folder.resolve("text"), "x");
    assertThat(ScriptPaths.canRun(Path.of(""), "/bin/sh")).isTrue();
    assertThat(ScriptPaths.canRun(Path.of(""), text.toString())).isFalse();
    assertThat(ScriptPaths.canRun(Path.of(""), folder.toString())).isFalse();
    assertThat(ScriptPaths.canRun(Path.of(""), folder.resolve("nosuch").toString())).isFalse();
    assertThat(ScriptPaths.canRun(Path.of(""), "a\0b")).isFalse();
  }
}
