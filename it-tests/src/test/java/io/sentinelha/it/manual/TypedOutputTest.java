package io.sentinelha.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.FirstTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the manual shows no output except the transcripts that {@link TranscriptsTest}
 * records. Every other code block must name a language of input, and have no prompt.
 */
@FirstTier
final class TypedOutputTest {

  private static final Set<String> INPUT =
      Set.of("sh", "conf", "ini", "properties", "yaml", "java", "js", "python", "ruby");
  private static final Pattern FENCED = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```");
  private static final Pattern INDENTED = Pattern.compile("\n\n {4,}\\S.*");
  private static final Pattern PROMPT = Pattern.compile("(?m)^ *(\\$|[\\w.]+:\\d+>) ");

  @Test
  void noPageHasTypedOutput() throws IOException {
    List<String> typed = new ArrayList<>();
    for (Path page : TranscriptsTest.pages()) {
      // That page is generated from the help texts.
      if (!page.endsWith("cli.md")) {
        typedBlocks(Files.readString(page)).forEach(block -> typed.add(page + ":\n" + block));
      }
    }

    assertThat(typed).as("record these blocks, or fence them as one of %s", INPUT).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```console\nOK\n```",
        "```\nOK\n```",
        "```sh\n$ sentinel status\nOK\n```",
        "1. Ask:\n\n   ```sh\n   127.0.0.1:7379> PING\n   PONG\n   ```",
        "It prints:\n\n    OK"
      })
  void typedOutputIsFoundAfterATranscriptAndACommand(String block) {
    String allowed =
        "<!-- transcript: wait -->\n```console\n$ sentinel wait\n```\n\n```sh\nsentinel wait\n```\n\n";

    assertThat(typedBlocks(allowed + block)).hasSize(1);
  }

  private static List<String> typedBlocks(String page) {
    String unrecorded = TranscriptsTest.TRANSCRIPT.matcher(page).replaceAll("");
    List<String> typed = new ArrayList<>();
    FENCED
        .matcher(unrecorded)
        .results()
        .filter(block -> !INPUT.contains(block.group(1)) || PROMPT.matcher(block.group(2)).find())
        .forEach(block -> typed.add(block.group()));
    String prose = FENCED.matcher(unrecorded).replaceAll("");
    INDENTED.matcher(prose).results().forEach(block -> typed.add(block.group().strip()));
    return typed;
  }
}
