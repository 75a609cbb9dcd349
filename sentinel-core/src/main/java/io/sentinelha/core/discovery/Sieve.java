package io.sentinelha.core.discovery;

import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Takes the names out of an answer that anybody may have written. */
final class Sieve {

  /** More than any cluster has; the rest is left out. */
  static final int MOST_NAMES = 1_000;

  private final Once odd = new Once();

  /**
   * The names in an answer, sorted and each once. Entries without a name are left out.
   *
   * @param naming makes an entry's name, or throws an {@link IllegalArgumentException} that says
   *     why it has none
   * @throws IOException when there are entries, and none has a name: that is no empty answer
   */
  <T> List<NodeName> names(Collection<T> entries, Function<T, NodeName> naming) throws IOException {
    SortedSet<NodeName> names = new TreeSet<>();
    String objection = "";
    for (T entry : entries) {
      if (names.size() == MOST_NAMES) {
        odd.warn("too many names found", "the answer", "only " + MOST_NAMES + " are looked at");
        break;
      }
      try {
        names.add(naming.apply(entry));
      } catch (IllegalArgumentException e) {
        objection = String.valueOf(e.getMessage());
        odd.warn("what was found is no name of a node and is left out", "" + entry, objection);
      }
    }
    if (names.isEmpty() && !objection.isEmpty()) {
      throw new IOException("nothing that was found is the name of a node: " + objection);
    }
    return List.copyOf(names);
  }
}
