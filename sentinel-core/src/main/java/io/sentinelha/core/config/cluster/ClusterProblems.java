package io.sentinelha.core.config.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what is wrong with the cluster directives. The value is shown unless it is empty. */
public final class ClusterProblems {

  /**
   * An error or warning.
   *
   * @param directive the directive concerned, which may be missing from the file
   * @param rule the message, worded to follow the directive's name
   * @param value the offending value; empty if irrelevant or secret
   */
  public record Entry(boolean isWarning, String directive, String rule, Optional<String> value) {}

  final List<Entry> found = new ArrayList<>();

  void warn(ClusterKey<?> key, String rule, Object value) {
    add(true, key, rule, value);
  }

  void error(ClusterKey<?> key, String rule, Object value) {
    add(false, key, rule, value);
  }

  void add(boolean isWarning, ClusterKey<?> key, String rule, Object value) {
    Optional<String> shown = Optional.of(value.toString()).filter(text -> !text.isEmpty());
    found.add(new Entry(isWarning, key.name(), rule, shown));
  }
}
