package io.sentinelha.core.config.cluster;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.config.BadValue;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What can be changed about a cluster while its members run, each on its own member. */
public final class LiveSettings {

  private static final List<ClusterKey<?>> ALL =
      List.of(ClusterKeys.AUTOHEAL, ClusterKeys.AUTOCLEAN, ClusterKeys.AUTOCLEAN_LEAST);

  private LiveSettings() {}

  /** Whether a name is that of a directive about the cluster, changeable or not. */
  public static boolean isAboutCluster(String name) {
    return ClusterKeys.ALL.stream().anyMatch(key -> key.name().equals(name));
  }

  /** What holds now, by the names of the directives, as a file would say it. */
  public static Map<String, String> texts(ClusterSettings now) {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put(ClusterKeys.AUTOHEAL.name(), text(now.autoheal()));
    texts.put(ClusterKeys.AUTOCLEAN.name(), text(now.autoclean()));
    texts.put(ClusterKeys.AUTOCLEAN_LEAST.name(), Integer.toString(now.autocleanMinMembers()));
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

  /** Why a directive about the cluster cannot get this value now; the same words as for a file. */
  public static Optional<String> objection(String name, String value) {
    Optional<ClusterKey<?>> live = ALL.stream().filter(key -> key.name().equals(name)).findFirst();
    if (live.isEmpty()) {
      return Optional.of(name + " cannot change at run time: change the file and restart");
    }
    try {
      new ClusterDraft().say(live.get(), value);
      return Optional.empty();
    } catch (BadValue e) {
      String got = e.value().map(text -> ": got " + text).orElse("");
      return Optional.of(name + " " + e.rule() + got);
    }
  }

  /**
   * The settings with other values.
   *
   * @param values by name, without an {@link #objection}; others than these are passed over
   */
  public static ClusterSettings change(ClusterSettings now, Map<String, String> values) {
    ClusterDraft draft = new ClusterDraft();
    Map<String, String> all = texts(now);
    all.replaceAll(values::getOrDefault);
    for (ClusterKey<?> key : ALL) {
      try {
        draft.say(key, all.getOrDefault(key.name(), key.standard()));
      } catch (BadValue e) {
        throw new IllegalArgumentException(key.name() + " " + e.rule(), e);
      }
    }
    return new ClusterSettings(
        now.self(),
        now.name(),
        now.secret(),
        now.ports(),
        now.discovery(),
        now.retry(),
        now.bootstrapExpect(),
        now.minVoters(),
        draft.get(ClusterKeys.AUTOHEAL),
        draft.get(ClusterKeys.AUTOCLEAN),
        draft.get(ClusterKeys.AUTOCLEAN_LEAST));
  }
}
