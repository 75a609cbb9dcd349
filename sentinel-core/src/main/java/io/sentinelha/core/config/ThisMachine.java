package io.sentinelha.core.config;

import java.util.Set;

/**
 * Identifies errors that depend on the local host, such as a missing directory or script. They are
 * only warnings when a file for another host is checked.
 */
final class ThisMachine {

  static final String NO_SUCH_FOLDER = "must name an existing directory";
  static final String NOT_IN_A_FOLDER = "must be in an existing directory";
  static final String NOT_A_PROGRAM = "must be an executable file";

  static final String NOT_READABLE = "must name a readable file";

  private static final Set<String> RULES =
      Set.of(NO_SUCH_FOLDER, NOT_IN_A_FOLDER, NOT_A_PROGRAM, NOT_READABLE);

  private ThisMachine() {}

  static boolean isToBlame(Problem problem) {
    boolean isInclude =
        problem.directive().equals("include") && problem.rule().startsWith("cannot be read");
    return isInclude || RULES.contains(problem.rule());
  }
}
