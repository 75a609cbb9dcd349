package io.sentinelha.core.discovery;

import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Extracts valid node names from an untrusted discovery result. */
final class NodeNameExtractor {

  /** More than any cluster has; further names are ignored. */
  static final int MAX_NAMES = 1_000;

  private final WarnOnceLog warnings = new WarnOnceLog();

  /**
   * Returns the names, sorted and distinct, skipping invalid entries.
   *
   * @param naming throws {@link IllegalArgumentException} for an invalid entry
   * @throws IOException if there are entries but none is valid, which differs from an empty result
   */
  <T> List<NodeName> names(Collection<T> entries, Function<T, NodeName> naming) throws IOException {
    SortedSet<NodeName> names = new TreeSet<>();
    String error = "";
    for (T entry : entries) {
      if (names.size() == MAX_NAMES) {
        warnings.warn("too many names found", "the answer", "only " + MAX_NAMES + " are used");
        break;
      }
      try {
        names.add(naming.apply(entry));
      } catch (IllegalArgumentException e) {
        error = String.valueOf(e.getMessage());
        warnings.warn(
            "ignoring a discovered entry that is not a valid node name", "" + entry, error);
      }
    }
    if (names.isEmpty() && !error.isEmpty()) {
      throw new IOException("no discovered entry is a valid node name: " + error);
    }
    return List.copyOf(names);
  }
}
