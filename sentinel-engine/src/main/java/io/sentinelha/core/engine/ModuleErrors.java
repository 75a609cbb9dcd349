package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What INFO shows of failed module commands. Redis and Valkey replicate none of their own commands
 * that has failed, but a module may, and the command then fails on the replicas too.
 *
 * @param errorReplies of all commands; 0 without modules. While it stays, so do the failed calls
 * @param failedCalls by {@code COMMAND@HASH}, where the hash stands for the versions of the server
 *     and its modules. Empty if there may be some, and INFO has no command statistics
 */
public record ModuleErrors(long errorReplies, Optional<Map<String, Long>> failedCalls) {

  public static final ModuleErrors NO_MODULES = new ModuleErrors(0, Optional.of(Map.of()));

  /** Only a module's command has a dot in its name. */
  private static final Pattern COMMAND = Pattern.compile("cmdstat_([\\w-]{1,32}\\.[\\w.-]{1,32})");

  private static final Pattern COUNT = Pattern.compile("\\d{1,18}");
  private static final Pattern FAILED = Pattern.compile("failed_calls=([1-9]\\d{0,14})\\b");
  private static final Pattern MODULE = Pattern.compile("name=[^,]*,ver=[^,]*");

  static ModuleErrors of(InfoFields fields) {
    List<String> software = new ArrayList<>();
    fields.forEach(
        "module",
        (_, value) -> {
          Matcher module = MODULE.matcher(value);
          if (module.lookingAt()) {
            software.add(module.group());
          }
        });
    if (software.isEmpty()) {
      return NO_MODULES;
    }
    // Before Redis 6.2, INFO counts neither these nor failed calls.
    long errorReplies =
        fields
            .find("total_error_replies")
            .filter(COUNT.asMatchPredicate())
            .map(Long::parseLong)
            .orElse(0L);
    if (!fields.hasHeading("# Commandstats")) {
      return new ModuleErrors(
          errorReplies, Optional.of(Map.<String, Long>of()).filter(_ -> errorReplies == 0));
    }
    Collections.sort(software);
    fields.find("redis_version").ifPresent(software::add);
    fields.find("valkey_version").ifPresent(software::add);
    return new ModuleErrors(
        errorReplies,
        Optional.of(failedCalls(fields, Integer.toHexString(software.toString().hashCode()))));
  }

  private static Map<String, Long> failedCalls(InfoFields fields, String software) {
    Map<String, Long> calls = new TreeMap<>();
    fields.forEach(
        "cmdstat_",
        (name, value) -> {
          Matcher command = COMMAND.matcher(name);
          Matcher failed = FAILED.matcher(value);
          if (command.matches() && failed.find()) {
            calls.put(command.group(1) + "@" + software, Long.parseLong(failed.group(1)));
          }
        });
    return Collections.unmodifiableMap(calls);
  }
}
