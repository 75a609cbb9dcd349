package io.sentinelha.core.config.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Cluster directives given as environment variables: {@code SENTINEL_} plus the directive in upper
 * case, with two underscores for a dot and one for a dash. Empty variables are ignored, and
 * trailing newlines, common in stored secrets, are stripped.
 *
 * <p>Only {@code node.name} and {@code cluster.secret} also accept single underscores, because
 * Kubernetes generates variables such as {@code SENTINEL_CLUSTER_PORT} from service names.
 */
public final class Variables {

  public static final Variables NONE = of(Map.of());

  private static final String START = "SENTINEL_";
  private static final char UNREADABLE = '\ufffd';

  private final List<Setting> settings = new ArrayList<>();
  private final Map<String, String> errors = new TreeMap<>();
  private final Map<String, String> warnings = new TreeMap<>();

  private Variables() {}

  /**
   * A variable and the directive that it sets.
   *
   * @param directive derived from the variable's name, so it may be unknown
   */
  public record Setting(String variable, String directive, String value) {

    /** Omits the value, which may be the cluster secret. */
    @Override
    public String toString() {
      return variable;
    }
  }

  /** Extracts the cluster variables from a process environment. */
  public static Variables of(Map<String, String> environment) {
    Map<String, String> given = new TreeMap<>(environment);
    given.replaceAll((name, value) -> value.replaceFirst("[\\r\\n]+$", ""));
    given.values().removeIf(String::isEmpty);
    Variables variables = new Variables();
    Map<String, ClusterKey<?>> known = new HashMap<>();
    for (ClusterKey<?> key : ClusterKeys.ALL) {
      known.put(nameOf(key), key);
      variables.withSingleUnderscores(key, given);
    }
    given.forEach((name, value) -> {
      if (name.startsWith(START + "CLUSTER__") || name.startsWith(START + "NODE__")) {
        ClusterKey<?> key = known.get(name);
        variables.add(name, key == null ? directive(name) : key.name(), value);
      }
    });
    return variables;
  }

  /** Whether a variable configures one supervisor and must not be inherited by those it starts. */
  public static boolean isPersonal(String name) {
    return name.startsWith(START + "CLUSTER_") || name.startsWith(START + "NODE_");
  }

  static String nameOf(ClusterKey<?> key) {
    String name = key.name().replace(".", "__").replace('-', '_');
    return START + name.toUpperCase(Locale.ROOT);
  }

  private static String directive(String variable) {
    String name = variable.substring(START.length()).toLowerCase(Locale.ROOT);
    return name.replace("__", ".").replace('_', '-');
  }

  private void withSingleUnderscores(ClusterKey<?> key, Map<String, String> given) {
    String name = nameOf(key);
    String other = name.replace("__", "_");
    String value = given.get(other);
    if (value == null) {
      return;
    }
    if (!key.equals(ClusterKeys.NODE) && !key.equals(ClusterKeys.SECRET)) {
      warnings.put(other, "is ignored: write each dot as two underscores, as in " + name);
    } else if (!given.containsKey(name)) {
      add(other, key.name(), value);
    } else if (!value.equals(given.get(name))) {
      errors.put(other, "conflicts with " + name + ": unset one of the two");
    }
  }

  private void add(String variable, String directive, String value) {
    if (value.indexOf(UNREADABLE) >= 0) {
      errors.put(
          variable,
          "contains characters that this process cannot decode: start it with"
              + " LC_ALL=C.UTF-8, or use ASCII");
    }
    settings.add(new Setting(variable, directive, value));
  }

  public List<Setting> settings() {
    return List.copyOf(settings);
  }

  /** Error messages by variable, worded to follow the variable's name. */
  public Map<String, String> errors() {
    return errors;
  }

  /** Warnings, in the same form as {@link #errors}. */
  public Map<String, String> warnings() {
    return warnings;
  }

  /** Omits the values. */
  @Override
  public String toString() {
    return settings.toString();
  }
}
