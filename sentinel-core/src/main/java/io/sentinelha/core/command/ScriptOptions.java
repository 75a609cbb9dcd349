package io.sentinelha.core.command;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks that the script options of {@code SENTINEL SET} are allowed and executable. The engine has
 * no access to files, so this runs first.
 */
final class ScriptOptions {

  private static final String DENIED =
      "ERR Reconfiguration of scripts path is denied for security reasons. Check the"
          + " deny-scripts-reconfig configuration directive in your Sentinel configuration";

  private static final Map<String, String> NOT_RUNNABLE =
      Map.of(
          "notification-script",
          "ERR Notification script seems non existing or non executable",
          "client-reconfig-script",
          "ERR Client reconfiguration script seems non existing or non executable");

  /** The first rejected option; those before {@code index} take effect. */
  record Refusal(int index, String error) {}

  private ScriptOptions() {}

  static Optional<Refusal> refusal(List<String> options, boolean denied, Predicate<String> canRun) {
    int index = 0;
    while (index + 1 < options.size()) {
      String option = options.get(index).toLowerCase(Locale.ROOT);
      String path = options.get(index + 1);
      if (NOT_RUNNABLE.containsKey(option)) {
        if (denied) {
          return Optional.of(new Refusal(index, DENIED));
        }
        if (!path.isEmpty() && !canRun.test(path)) {
          return Optional.of(new Refusal(index, NOT_RUNNABLE.getOrDefault(option, "")));
        }
      }
      index += option.equals("rename-command") ? 3 : 2;
    }
    return Optional.empty();
  }
}
