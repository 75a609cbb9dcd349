package io.sentinelha.proxy;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is wrong on the proxy's own connections to one master, for its supervisors. Each problem
 * belongs to the connection that found it, and ends with that connection. Thread-safe.
 */
final class ServerProblems {

  /** All but the last are fields of SENTINEL PROXY HEALTH. */
  enum Kind {
    UNREACHABLE,
    LOGIN_REFUSED,
    CONFIRMATION_REFUSED,
    UNCONFIRMED,
    COUNTS_ANY_REPLICA
  }

  private record Key(Object owner, Kind kind) {}

  private final Map<Key, String> current = new ConcurrentHashMap<>();

  void begin(Object owner, Kind kind, String reason) {
    current.put(new Key(owner, kind), reason);
  }

  void end(Object owner, Kind kind) {
    if (!current.isEmpty()) {
      current.remove(new Key(owner, kind));
    }
  }

  void endAll(Object owner) {
    current.keySet().removeIf(key -> key.owner.equals(owner));
  }

  boolean has(Object owner, Kind kind) {
    return current.containsKey(new Key(owner, kind));
  }

  Optional<String> reason(Kind kind) {
    return current.entrySet().stream()
        .filter(problem -> problem.getKey().kind == kind)
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Pairs of a field and a reason. */
  List<String> fields() {
    Map<Kind, String> reasons = new EnumMap<>(Kind.class);
    current.forEach((key, reason) -> reasons.put(key.kind, reason));
    reasons.remove(Kind.COUNTS_ANY_REPLICA);
    List<String> fields = new ArrayList<>();
    reasons.forEach((kind, reason) ->
        fields.addAll(List.of(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), reason)));
    return fields;
  }
}
