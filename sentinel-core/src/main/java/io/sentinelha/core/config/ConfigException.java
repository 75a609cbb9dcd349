package io.sentinelha.core.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a supervisor's configuration is invalid. Nothing was changed on disk. */
public final class ConfigException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Problems beyond this number are counted but not listed. */
  public static final int MAX_SHOWN = 100;

  private final transient List<Problem> problems;

  public ConfigException(List<Problem> all) {
    super(shown(all).stream().map(Problem::toString).collect(Collectors.joining("\n")));
    this.problems = shown(all);
  }

  public static ConfigException ofFile(String file, String rule) {
    return new ConfigException(List.of(Problem.ofFile(file, rule)));
  }

  private static List<Problem> shown(List<Problem> all) {
    if (all.size() <= MAX_SHOWN) {
      return List.copyOf(all);
    }
    List<Problem> some = new ArrayList<>(all.subList(0, MAX_SHOWN));
    String file = all.get(MAX_SHOWN).origin().file();
    some.add(Problem.ofFile(file, "and " + (all.size() - MAX_SHOWN) + " more errors"));
    return List.copyOf(some);
  }

  /** The errors in file order; never empty. */
  public List<Problem> problems() {
    return problems;
  }
}
