package io.sentinelha.core.config;

import io.sentinelha.resp.lines.ConfigTokens;
import java.util.List;

/**
 * A configuration line, split into a directive name and its arguments.
 *
 * @param position its index in reading order, across all files
 * @param mainLine its 0-based line in the main file; negative if it comes from another source and
 *     cannot be rewritten
 * @param responsibleLine the main file's line to comment out if the statement is invalid: its own
 *     line, or an {@code include} that was added after the start; negative for none
 * @param name in lower case
 * @param arguments byte strings
 */
record ConfigStatement(
    int position,
    Origin origin,
    int mainLine,
    int responsibleLine,
    String name,
    List<String> arguments) {

  static final int EXTERNAL = -1;

  ConfigStatement {
    arguments = List.copyOf(arguments);
  }

  /** The directive of a {@code sentinel} line: its first argument, in lower case. */
  String subcommand() {
    return ConfigTokens.lowerCase(arguments.get(0));
  }

  boolean isExternal() {
    return mainLine < 0;
  }
}
