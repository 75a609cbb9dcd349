package io.sentinelha.resp.acl;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ACL users by name. A user loaded from a file is parsed on first use. */
final class UserTable {

  /** A user, or the unparsed rules for one. */
  interface Entry {

    ServerUser build(String name);

    boolean isUnrestricted();
  }

  private final Map<String, Entry> entries = new TreeMap<>();

  @Nullable ServerUser get(String name) {
    Entry entry = entries.get(name);
    if (entry == null) {
      return null;
    }
    ServerUser user = entry.build(name);
    if (!(entry instanceof ServerUser)) {
      entries.put(name, user);
    }
    return user;
  }

  /** Returns the previous entry of this name, if any. */
  @Nullable Entry put(String name, Entry entry) {
    return entries.put(name, entry);
  }

  boolean remove(String name) {
    return entries.remove(name) != null;
  }

  boolean has(String name) {
    return entries.containsKey(name);
  }

  boolean areAllUnrestricted() {
    return entries.values().stream().allMatch(Entry::isUnrestricted);
  }

  /** Sorted. */
  List<String> names() {
    return List.copyOf(entries.keySet());
  }

  /** All users, sorted by name. Users parsed for this call are not cached. */
  Stream<ServerUser> all() {
    return entries.entrySet().stream().map(entry -> entry.getValue().build(entry.getKey()));
  }
}
