package io.sentinelha.quorum.roster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What makes one version of the list into the next. */
public sealed interface Change {

  /** Whether others vote afterwards. */
  default boolean changesVoters() {
    return true;
  }

  /**
   * The first version: these, and nobody before them.
   *
   * @param cluster a new id
   * @param shared what they agree on from the beginning
   */
  record Found(String cluster, List<Member> members, SortedMap<String, String> shared)
      implements Change {
    public Found {
      members = List.copyOf(members);
      shared = Collections.unmodifiableSortedMap(new TreeMap<>(shared));
    }
  }

  /** One more; if somebody else has its name, instead of that one. */
  record Add(Member member) implements Change {}

  /** One fewer. */
  record Remove(String id, Removal why) implements Change {}

  /** One more who votes without being a member. */
  record Count(String id) implements Change {}

  /** One fewer of those. */
  record Forget(String id) implements Change {}

  /** What all members agree on besides: new texts by key, empty where one goes. */
  record Share(SortedMap<String, Optional<String>> texts) implements Change {
    public Share {
      texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    /** Both, the later one last. */
    Share and(Share later) {
      SortedMap<String, Optional<String>> both = new TreeMap<>(texts);
      both.putAll(later.texts);
      return new Share(both);
    }

    SortedMap<String, String> in(Map<String, String> before) {
      SortedMap<String, String> after = new TreeMap<>(before);
      texts.forEach(
          (key, text) ->
              text.ifPresentOrElse(some -> after.put(key, some), () -> after.remove(key)));
      return after;
    }

    @Override
    public boolean changesVoters() {
      return false;
    }
  }
}
