package io.sentinelha.resp.server.docs;

import java.util.List;

/**
 * The documentation of a command, as in COMMAND DOCS.
 *
 * @param group {@code string}, {@code sorted-set}
 * @param since the Redis version that added the command
 * @param complexity empty if undocumented
 * @param arguments in order; empty if undocumented
 * @param deprecatedSince a Redis version; empty if it is not deprecated
 * @param replacedBy what to use instead
 */
public record CommandDocs(
    String group,
    String since,
    String complexity,
    String summary,
    List<ArgumentDocs> arguments,
    String deprecatedSince,
    String replacedBy) {

  public CommandDocs {
    arguments = List.copyOf(arguments);
  }

  /**
   * Parses the last columns of a command table line: group, version, complexity, summary, and
   * optionally the arguments (see {@link ArgumentDocs#parse}) and the deprecating version with the
   * replacement.
   */
  public static CommandDocs of(List<String> columns) {
    String arguments = columns.size() > 4 ? columns.get(4) : "";
    String[] deprecation = (columns.size() > 5 ? columns.get(5) : "").split(" ", 2);
    return new CommandDocs(
        columns.get(0),
        columns.get(1),
        columns.get(2),
        columns.get(3),
        ArgumentDocs.parse(arguments),
        deprecation[0],
        deprecation.length > 1 ? deprecation[1] : "");
  }
}
