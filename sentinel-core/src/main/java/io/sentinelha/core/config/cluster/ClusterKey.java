package io.sentinelha.core.config.cluster;

import io.sentinelha.core.config.BadValue;
import java.util.Set;

/**
 * One directive about the cluster.
 *
 * @param name as it stands in a file
 * @param form of the value, for people
 * @param standard the value without the directive; empty when there is none, or it depends on
 *     others
 * @param summary one line, without a full stop
 * @param reading makes the value of its text
 */
public record ClusterKey<T>(
    String name,
    String form,
    String standard,
    String summary,
    Reading<T> reading,
    Set<Trait> traits) {

  /** Makes a value of its text. */
  @FunctionalInterface
  interface Reading<T> {
    T read(String text) throws BadValue;
  }

  /** What is special about a directive. */
  enum Trait {
    /** Its value is never shown. */
    SECRET,
    /** Its value may be several words, as people write lists. */
    LIST,
    /** There is no cluster without it; with a search of its own in its name: no such search. */
    REQUIRED
  }

  public ClusterKey {
    traits = Set.copyOf(traits);
  }

  boolean is(ClusterKey<?> other) {
    return name.equals(other.name);
  }

  public boolean isSecret() {
    return traits.contains(Trait.SECRET);
  }

  public boolean isList() {
    return traits.contains(Trait.LIST);
  }

  boolean isRequired() {
    return traits.contains(Trait.REQUIRED);
  }

  /** The way of looking for others that it is about: the middle of its name; empty for none. */
  String search() {
    int first = name.indexOf('.');
    int last = name.lastIndexOf('.');
    return first == last ? "" : name.substring(first + 1, last).replaceFirst("\\..*", "");
  }
}
