package io.sentinelha.it.checker.commands;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a client can observe of all processes. A login that fails, a permission that is denied and a
 * key that does not exist have no entry.
 *
 * @param master the name of the first group's master
 */
record GroupFacts(String master, Map<Fact, String> values) {

  static final String YES = "yes";

  enum FactKind {
    SETTING,
    /** Named as by {@link TestPassword#loginOf}. */
    LOGIN,
    /** Named "USER COMMAND". */
    PERMISSION,
    /** Named "DATABASE KEY", or "library NAME". */
    DATA
  }

  record Fact(String process, FactKind kind, String name) {
    @Override
    public String toString() {
      return "%s: %s [%s]".formatted(process, kind.name().toLowerCase(Locale.ROOT), name);
    }
  }

  GroupFacts {
    values = Map.copyOf(values);
  }

  Optional<String> get(Fact fact) {
    return Optional.ofNullable(values.get(fact));
  }

  /** The facts of one kind on one process, by name. */
  Map<String, String> of(String process, FactKind kind) {
    Map<String, String> found = new HashMap<>();
    values.forEach((fact, value) -> {
      if (fact.kind() == kind && fact.process().equals(process)) {
        found.put(fact.name(), value);
      }
    });
    return found;
  }

  /** Returns a copy in which the edit has changed the facts of one kind on each process. */
  GroupFacts with(List<String> processes, FactKind kind, Consumer<Map<String, String>> edit) {
    Map<Fact, String> next = new HashMap<>(values);
    for (String process : processes) {
      Map<String, String> edited = of(process, kind);
      edited.keySet().forEach(name -> next.remove(new Fact(process, kind, name)));
      edit.accept(edited);
      edited.forEach((name, value) -> next.put(new Fact(process, kind, name), value));
    }
    return new GroupFacts(master, next);
  }

  /** Returns a copy in which the processes have exactly these facts of one kind. */
  GroupFacts replacing(List<String> processes, FactKind kind, Map<String, String> facts) {
    return with(
        processes,
        kind,
        own -> {
          own.clear();
          own.putAll(facts);
        });
  }

  String setting(String process, String name) {
    return get(new Fact(process, FactKind.SETTING, name)).orElse("");
  }

  boolean hasAppendOnlyFile(String node) {
    return setting(node, "appendonly").equals(YES);
  }

  boolean isPersistent(String node) {
    return hasAppendOnlyFile(node) || !setting(node, "save").isEmpty();
  }

  /** All of them for a user without a password. */
  Set<TestPassword> passwords(String process, String user) {
    return Stream.of(TestPassword.values())
        .filter(one -> values.containsKey(new Fact(process, FactKind.LOGIN, one.loginOf(user))))
        .collect(Collectors.toSet());
  }
}
