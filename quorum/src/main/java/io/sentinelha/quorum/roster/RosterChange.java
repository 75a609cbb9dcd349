package io.sentinelha.quorum.roster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A change that turns one version of the roster into the next. The component names are part of the
 * cluster file and the wire format.
 */
public sealed interface RosterChange {

  /** Whether it changes the set of voters. */
  default boolean changesVoters() {
    return true;
  }

  /**
   * Creates the first version of a new cluster.
   *
   * @param shared the initial shared settings
   */
  record Bootstrap(String cluster, List<ClusterMember> members, SortedMap<String, String> shared)
      implements RosterChange {
    public Bootstrap {
      members = List.copyOf(members);
      shared = Collections.unmodifiableSortedMap(new TreeMap<>(shared));
    }
  }

  /** Adds a member, replacing any member of the same name. */
  record Add(ClusterMember member) implements RosterChange {}

  record Remove(String id, RemovalReason why) implements RosterChange {}

  /** Adds a voter that is not a member, such as a Redis Sentinel. */
  record AddVoter(String id) implements RosterChange {}

  /** Removes a voter that is not a member. */
  record RemoveVoter(String id) implements RosterChange {}

  /** Changes shared settings by key; an empty value removes the key. */
  record UpdateSettings(SortedMap<String, Optional<String>> texts) implements RosterChange {
    public UpdateSettings {
      texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    /** Merges two changes; the later one wins. */
    UpdateSettings and(UpdateSettings later) {
      SortedMap<String, Optional<String>> both = new TreeMap<>(texts);
      both.putAll(later.texts);
      return new UpdateSettings(both);
    }

    SortedMap<String, String> in(Map<String, String> before) {
      SortedMap<String, String> after = new TreeMap<>(before);
      texts.forEach((key, text) ->
          text.ifPresentOrElse(some -> after.put(key, some), () -> after.remove(key)));
      return after;
    }

    @Override
    public boolean changesVoters() {
      return false;
    }
  }
}
