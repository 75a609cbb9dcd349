package io.sentinelha.core.sim.script;

import java.util.ArrayList;
import java.util.List;

/**
 * A parsed scenario file: comment lines followed by blocks. A block has commands, a line {@code
 * ----}, and the expected transcript, and ends at an empty line.
 *
 * @param heading the lines that begin with {@code #}
 */
record ScenarioFile(List<String> heading, List<Block> blocks) {

  private static final String RULE = "----";

  /**
   * Commands and their expected transcript.
   *
   * @param line the one-based line number of the first command
   */
  record Block(int line, List<String> commands, List<String> transcript) {}

  static ScenarioFile parse(List<String> lines) {
    List<String> heading = new ArrayList<>();
    List<Block> blocks = new ArrayList<>();
    int at = 0;
    while (at < lines.size() && (lines.get(at).startsWith("#") || lines.get(at).isBlank())) {
      if (!lines.get(at).isBlank()) {
        heading.add(lines.get(at));
      }
      at++;
    }
    while (at < lines.size()) {
      int start = at;
      List<String> commands = new ArrayList<>();
      List<String> transcript = new ArrayList<>();
      while (at < lines.size() && !lines.get(at).isBlank() && !lines.get(at).equals(RULE)) {
        commands.add(lines.get(at++));
      }
      if (at < lines.size() && lines.get(at).equals(RULE)) {
        at++;
        while (at < lines.size() && !lines.get(at).isBlank()) {
          transcript.add(lines.get(at++));
        }
      }
      blocks.add(new Block(start + 1, commands, transcript));
      while (at < lines.size() && lines.get(at).isBlank()) {
        at++;
      }
    }
    return new ScenarioFile(heading, blocks);
  }

  /** The text of the file. */
  List<String> format() {
    List<String> lines = new ArrayList<>(heading);
    for (Block block : blocks) {
      lines.add("");
      lines.addAll(block.commands);
      lines.add(RULE);
      lines.addAll(block.transcript);
    }
    return lines;
  }
}
