package io.sentinelha.core.discovery;

import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Extracts valid node names from an untrusted discovery result. */
final class Sieve {

  /** More than any cluster has; further names are ignored. */
  static final int MOST_NAMES = 1_000;

  private final Once odd = new Once();

  /**
   * Returns the names, sorted and distinct, skipping invalid entries.
   *
   * @param naming throws {@link IllegalArgumentException} for an invalid entry
   * @throws IOException if there are entries but none is valid, which differs from an empty result
   */
  <T> List<NodeName> names(Collection<T> entries, Function<T, NodeName> naming) throws IOException {
    SortedSet<NodeName> names = new TreeSet<>();
    String objection = "";
    for (T entry : entries) {
      if (names.size() == MOST_NAMES) {
        odd.warn("too many names found", "the answer", "only " + MOST_NAMES + " are used");
        break;
      }
      try {
        names.add(naming.apply(entry));
      } catch (IllegalArgumentException e) {
        objection = String.valueOf(e.getMessage());
        odd.warn(
            "ignoring a discovered entry that is not a valid node name", "" + entry, objection);
      }
    }
    if (names.isEmpty() && !objection.isEmpty()) {
      throw new IOException("no discovered entry is a valid node name: " + objection);
    }
    return List.copyOf(names);
  }
}
