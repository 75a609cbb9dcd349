package io.sentinelha.core.config;

import java.util.Set;

/**
 * Identifies errors that depend on the local host, such as a missing directory or script. They are
 * only warnings when a file for another host is checked.
 */
final class HostDependentErrors {

  static final String NO_SUCH_DIRECTORY = "must name an existing directory";
  static final String NO_PARENT_DIRECTORY = "must be in an existing directory";
  static final String NOT_EXECUTABLE = "must be an executable file";

  static final String NOT_READABLE = "must name a readable file";

  private static final Set<String> RULES =
      Set.of(NO_SUCH_DIRECTORY, NO_PARENT_DIRECTORY, NOT_EXECUTABLE, NOT_READABLE);

  private HostDependentErrors() {}

  static boolean isHostDependent(Problem problem) {
    boolean isInclude =
        problem.directive().equals("include") && problem.rule().startsWith("cannot be read");
    return isInclude || RULES.contains(problem.rule());
  }
}
