package io.sentinelha.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wording of a finding or a reason may change, so no code decides by it. This reads the
 * sources, because the page is JavaScript and the command line reads JSON.
 */
final class WordingTest {

  private static final String SENTENCE = "(?:text|reason|remedy|sentence|obstacle|canStopReason)";

  /** A comparison of such a text with anything but an error code, such as ERR or INPROG. */
  private static final String MATCH =
      "(?:[.]%1$s(?:[(][)])?|\"%1$s\"[)][.](?:asString|stringValue)[(][^)]*[)])\\s*"
              .formatted(SENTENCE)
          + "[.](?:startsWith|endsWith|contains|includes|matches|match|equals)[(](?!\"[A-Z]{3})";

  private static final Pattern FORBIDDEN = Pattern.compile(MATCH);

  @Test
  void theProductDecidesByCodesAndKinds() throws IOException {
    List<String> found = new ArrayList<>();
    for (String module : List.of("sentinel-engine", "sentinel-core", "sentinel-cli", "metrics")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main"))) {
        for (Path file : files.filter(WordingTest::isChecked).toList()) {
          FORBIDDEN
              .matcher(Files.readString(file))
              .results()
              .forEach(match -> found.add(file.getFileName() + ": " + match.group()));
        }
      }
    }

    assertThat(found).as("use a FindingCode, a RestraintKind or another type").isEmpty();
  }

  /** In init and demo, which show no findings, a text is a host or an event. */
  private static boolean isChecked(Path file) {
    return file.toString().matches(".*[.](java|js)")
        && !file.toString().matches(".*/cli/(init|demo)/.*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "r.reason().startsWith(PAUSED)",
        "finding.path(\"text\").asString().equals(item.text())",
        "finding.path(\"text\").asString(\"\").equals(item.text())",
        "finding.remedy.includes(name)"
      })
  void suchCodeIsFound(String code) {
    assertThat(code).containsPattern(FORBIDDEN);
  }
}
