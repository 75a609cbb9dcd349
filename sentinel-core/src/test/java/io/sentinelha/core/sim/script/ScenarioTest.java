package io.sentinelha.core.sim.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each file in {@code src/test/resources/scenarios} and compares its transcript. With {@code
 * -Dscenarios.update=true}, it writes the actual transcripts into the files for review instead.
 */
final class ScenarioTest {

  private static final Path FOLDER = Path.of("src", "test", "resources", "scenarios");

  static Stream<String> scripts() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.map(f -> f.getFileName().toString()).sorted().toList().stream();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scripts")
  void transcriptMatches(String file) throws IOException {
    ScenarioFile script = ScenarioFile.parse(Files.readAllLines(FOLDER.resolve(file)));
    ScenarioFile.Block first = script.blocks().get(0);
    ScenarioRunner stage = ScenarioRunner.set(first.commands().get(0));
    List<ScenarioFile.Block> played = new ArrayList<>();
    for (ScenarioFile.Block block : script.blocks()) {
      boolean isFirst = played.isEmpty();
      List<String> orders =
          isFirst ? block.commands().subList(1, block.commands().size()) : block.commands();
      played.add(new ScenarioFile.Block(block.line(), block.commands(), stage.play(orders)));
    }
    ScenarioFile result = new ScenarioFile(script.heading(), played);
    if (Boolean.getBoolean("scenarios.update")) {
      Files.write(FOLDER.resolve(file), result.format());
    } else {
      assertThat(result.format()).isEqualTo(script.format());
    }
  }
}
