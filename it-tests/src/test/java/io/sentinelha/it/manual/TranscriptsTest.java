package io.sentinelha.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the manual shows what the commands print. A transcript is the code block after a
 * comment such as {@code <!-- transcript: status -->}. "make docs" rewrites those that are stale.
 */
final class TranscriptsTest {

  static final Pattern TRANSCRIPT =
      Pattern.compile("(?s)(<!-- transcript: ([\\w-]+) -->\n```\\w+\n)(.*?)```");

  private final SoftAssertions softly = new SoftAssertions();
  private final Set<String> shown = new HashSet<>();

  @Test
  void thePagesShowWhatTheCommandsPrint(@TempDir Path home) throws Exception {
    Map<String, String> recorded = new HashMap<>(Tour.record(home));
    recorded.putAll(LosslessTour.record(home));

    for (Path page : pages()) {
      String text = Files.readString(page);
      String updated = TRANSCRIPT.matcher(text).replaceAll(block -> refresh(page, block, recorded));
      if (Boolean.getBoolean("docs.update") && !updated.equals(text)) {
        Files.writeString(page, updated);
      }
    }

    softly.assertAll();
    assertThat(shown).as("the transcripts in the pages").isEqualTo(recorded.keySet());
  }

  /** Keeps a block whose shape is current, so that an update changes no times. */
  private String refresh(Path page, MatchResult block, Map<String, String> recorded) {
    String name = block.group(2);
    String fresh = recorded.getOrDefault(name, block.group(3));
    List<String> wanted = TranscriptShape.of(fresh);
    List<String> present = TranscriptShape.of(block.group(3));
    shown.add(name);
    if (!Boolean.getBoolean("docs.update")) {
      softly
          .assertThat(present)
          .as("'%s' in %s is out of date; run 'make docs'. It is now:%n%s", name, page, fresh)
          .isEqualTo(wanted);
    }
    return Matcher.quoteReplacement(
        present.equals(wanted) ? block.group() : block.group(1) + fresh + "```");
  }

  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(CheckedCommand.ROOT.resolve("README.md")));
    try (Stream<Path> files = Files.list(CheckedCommand.ROOT.resolve("docs"))) {
      files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }
    return pages;
  }
}
