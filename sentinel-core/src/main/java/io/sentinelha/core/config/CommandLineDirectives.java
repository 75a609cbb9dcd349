package io.sentinelha.core.config;

import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The supervisor's command-line options as configuration lines.
 *
 * @param lines byte strings
 * @param readsStdin whether {@code -} is the first or last argument
 */
record CommandLineDirectives(List<String> lines, boolean readsStdin) {

  static CommandLineDirectives of(List<String> arguments) {
    List<String> options = new ArrayList<>(arguments);
    boolean first = !options.isEmpty() && options.get(0).equals("-");
    if (first) {
      options.remove(0);
    }
    boolean last = !options.isEmpty() && options.getLast().equals("-");
    if (last) {
      options.removeLast();
    }
    List<CommandLineOption> parsed =
        CommandLineOption.parse(options, Set.of("--save", "--sentinel"));
    return new CommandLineDirectives(
        parsed.stream().map(CommandLineDirectives::toLine).toList(), first || last);
  }

  /** A stray value becomes a line of its own, which is then reported as an unknown directive. */
  private static String toLine(CommandLineOption option) {
    String text = ConfigTokens.toBytes(option.text());
    StringBuilder line =
        new StringBuilder(text.startsWith("--") ? text.substring(2) : ConfigTokens.quote(text));
    option
        .values()
        .forEach(value -> line.append(' ').append(ConfigTokens.quote(ConfigTokens.toBytes(value))));
    return line.toString().strip().equalsIgnoreCase("save") ? "save \"\"" : line.toString();
  }
}
