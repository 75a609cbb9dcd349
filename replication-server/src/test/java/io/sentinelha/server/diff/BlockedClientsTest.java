package io.sentinelha.server.diff;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RealServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares with redis-server what a blocked client receives after each kind of change to its key.
 */
@NeedsRedis
final class BlockedClientsTest {

  @TempDir Path folder;

  @Test
  void blockedClientsGetTheSameRepliesAsOnRedis() throws Exception {
    List<List<String>> lines = lines();
    int dashes = lines.indexOf(List.of("---"));
    List<String> differences = new ArrayList<>();
    String ours = Files.createDirectory(folder.resolve("ours")).toString();
    try (RealServer redis = RealServer.start(folder);
        DataServer server =
            DataServer.start(
                ServerConfig.of(
                    List.of("--port", "0", "--dir", ours, "--enable-debug-command", "yes")),
                status -> {})) {
      SequenceComparison duel = new SequenceComparison(redis.port(), server.listen());
      for (List<String> wait : lines.subList(0, dashes)) {
        for (List<String> event : lines.subList(dashes + 1, lines.size())) {
          duel.run(steps(wait, event), false)
              .ifPresent(found -> differences.add("%n%s%n%s%n%s".formatted(wait, event, found)));
        }
      }
    }
    assertThat(differences).isEmpty();
  }

  /** The last command in {@code wait} is the one that blocks. */
  private static List<Step> steps(List<String> wait, List<String> event) {
    List<Step> steps = new ArrayList<>();
    commands(wait).forEach(command -> steps.add(new Step(0, command)));
    Step last = steps.removeLast();
    steps.add(new Step(1, last.words()));
    commands(event).forEach(command -> steps.add(new Step(0, command)));
    steps.add(new Step(2, List.of("unblock")));
    return steps;
  }

  private static List<List<String>> commands(List<String> line) {
    List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
    for (String word : line) {
      if (word.equals(";")) {
        commands.add(new ArrayList<>());
      } else {
        commands.getLast().add(word);
      }
    }
    return commands;
  }

  private static List<List<String>> lines() throws IOException {
    try (InputStream in = BlockedClientsTest.class.getResourceAsStream("blocked.txt")) {
      if (in == null) {
        throw new IOException("no events");
      }
      return new String(in.readAllBytes(), ISO_8859_1)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(BlockedClientsTest::words)
          .toList();
    }
  }

  private static List<String> words(String line) {
    byte[] bytes = line.getBytes(ISO_8859_1);
    byte[][] words = QuotedTokens.split(bytes, 0, bytes.length);
    if (words == null) {
      throw new IllegalArgumentException(line);
    }
    List<String> texts = new ArrayList<>();
    for (byte[] word : words) {
      texts.add(new String(word, ISO_8859_1));
    }
    return texts;
  }
}
