package io.sentinelha.resp.lines;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A command-line option and the arguments that follow it, grouped as Redis does. An argument that
 * begins with two dashes starts an option, and may contain values ({@code "--port 26380"}).
 * Directly after a bare name it is a value instead, so that a password may begin with dashes.
 *
 * @param text the option with its dashes, or a stray value that precedes the first option
 * @see "redis: src/server.c, main"
 */
public record CommandLineOption(String text, List<String> values) {

  /** Groups the arguments; {@code flags} are the lower-case options that need no value. */
  public static List<CommandLineOption> parse(List<String> arguments, Set<String> flags) {
    List<CommandLineOption> options = new ArrayList<>();
    int at = 0;
    while (at < arguments.size()) {
      int end = Math.min(arguments.size(), at + (needsValue(arguments.get(at), flags) ? 2 : 1));
      while (end < arguments.size() && !arguments.get(end).startsWith("--")) {
        end++;
      }
      options.add(new CommandLineOption(arguments.get(at), arguments.subList(at + 1, end)));
      at = end;
    }
    return options;
  }

  /** Whether the argument is a bare option name, which takes the next argument as its value. */
  public static boolean needsValue(String argument, Set<String> flags) {
    String name = argument.strip().toLowerCase(Locale.ROOT);
    return argument.startsWith("--") && name.indexOf(' ') < 0 && !flags.contains(name);
  }
}
