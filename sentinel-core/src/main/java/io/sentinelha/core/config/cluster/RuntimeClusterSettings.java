package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.resp.lines.InvalidValueException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and changes the cluster settings that can be set at run time, separately on each member.
 */
public final class RuntimeClusterSettings {

  private static final List<ClusterKey<?>> ALL =
      List.of(ClusterKeys.AUTOHEAL, ClusterKeys.AUTOCLEAN, ClusterKeys.AUTOCLEAN_MIN_MEMBERS);

  private RuntimeClusterSettings() {}

  /** Whether the name is a cluster directive, changeable or not. */
  public static boolean isAboutCluster(String name) {
    return ClusterKeys.ALL.stream().anyMatch(key -> key.name().equals(name));
  }

  /** The current values by directive, in configuration file syntax. */
  public static Map<String, String> texts(ClusterSettings current) {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put(ClusterKeys.AUTOHEAL.name(), text(current.autoheal()));
    texts.put(ClusterKeys.AUTOCLEAN.name(), text(current.autoclean()));
    texts.put(
        ClusterKeys.AUTOCLEAN_MIN_MEMBERS.name(), Integer.toString(current.autocleanMinMembers()));
    return texts;
  }

  private static String text(Duration time) {
    if (time.isZero()) {
      return "off";
    }
    return part(time.toDays(), "d")
        + part(time.toHoursPart(), "h")
        + part(time.toMinutesPart(), "m")
        + part(time.toSecondsPart(), "s")
        + part(time.toMillisPart(), "ms");
  }

  private static String part(long count, String unit) {
    return count == 0 ? "" : count + unit;
  }

  /** Returns the error message if the directive cannot be set to this value at run time. */
  public static Optional<String> validate(String name, String value) {
    Optional<ClusterKey<?>> live = ALL.stream().filter(key -> key.name().equals(name)).findFirst();
    if (live.isEmpty()) {
      return Optional.of(name + " cannot change at run time: change the file and restart");
    }
    try {
      new ClusterDraft().set(live.get(), value);
      return Optional.empty();
    } catch (InvalidValueException e) {
      String got = e.value().map(text -> ": got " + text).orElse("");
      return Optional.of(name + " " + e.rule() + got);
    }
  }

  /**
   * Returns the settings with new values.
   *
   * @param values by directive, already checked with {@link #validate}; other names are ignored
   */
  public static ClusterSettings change(ClusterSettings current, Map<String, String> values) {
    ClusterDraft draft = new ClusterDraft();
    Map<String, String> all = texts(current);
    all.replaceAll(values::getOrDefault);
    for (ClusterKey<?> key : ALL) {
      try {
        draft.set(key, all.getOrDefault(key.name(), key.directive().defaultValue()));
      } catch (InvalidValueException e) {
        throw new IllegalArgumentException(key.name() + " " + e.rule(), e);
      }
    }
    return new ClusterSettings(
        current.self(),
        current.name(),
        current.secret(),
        current.ports(),
        current.discovery(),
        current.retry(),
        current.bootstrapExpect(),
        current.minVoters(),
        draft.get(ClusterKeys.AUTOHEAL),
        draft.get(ClusterKeys.AUTOCLEAN),
        draft.get(ClusterKeys.AUTOCLEAN_MIN_MEMBERS));
  }
}
