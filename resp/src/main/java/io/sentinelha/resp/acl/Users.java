package io.sentinelha.resp.acl;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Users by name. One that is only text so far is built when it is first asked for. */
final class Users {

  /** A user, or what it takes to build one. */
  interface Entry {

    AclUser build(String name);

    boolean mayEverything();
  }

  private final Map<String, Entry> entries = new TreeMap<>();

  @Nullable AclUser get(String name) {
    Entry entry = entries.get(name);
    if (entry == null) {
      return null;
    }
    AclUser user = entry.build(name);
    if (!(entry instanceof AclUser)) {
      entries.put(name, user);
    }
    return user;
  }

  /** Returns the one that had this name. */
  @Nullable Entry put(String name, Entry entry) {
    return entries.put(name, entry);
  }

  boolean remove(String name) {
    return entries.remove(name) != null;
  }

  boolean has(String name) {
    return entries.containsKey(name);
  }

  boolean mayAllEverything() {
    return entries.values().stream().allMatch(Entry::mayEverything);
  }

  /** Sorted. */
  List<String> names() {
    return List.copyOf(entries.keySet());
  }

  /** Sorted by name; those that are built for this are not kept. */
  Stream<AclUser> all() {
    return entries.entrySet().stream().map(entry -> entry.getValue().build(entry.getKey()));
  }
}
