package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.health.Disagreement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Compares this supervisor's settings for a group with those of its peers. Thread-safe. */
final class PeerSettings {
  private static final String LEVEL = "write-safety";

  /** The fields of each peer's last reply to SENTINEL MASTER, by the group's name. */
  private final Map<String, Map<Endpoint, Map<String, String>>> replies = new ConcurrentHashMap<>();

  private final HealthProbe probe;

  PeerSettings(HealthProbe probe) {
    this.probe = probe;
  }

  CompletableFuture<?> refresh(
      SupervisorView view, Collection<PrimaryView> groups, long maxAgeMillis) {
    replies.keySet().retainAll(view.primaries().keySet());
    return CompletableFuture.allOf(
        groups.stream()
            .map(group ->
                probe
                    .ask(
                        group.peers().stream()
                            .filter(peer -> !peer.isDown())
                            .map(PeerView::address),
                        List.of("SENTINEL", "MASTER", group.name()),
                        maxAgeMillis,
                        words -> Optional.of(fields(words)))
                    .thenAccept(answers -> replies.put(group.name(), answers)))
            .toArray(CompletableFuture<?>[]::new));
  }

  private static Map<String, String> fields(List<String> words) {
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) {
      fields.put(words.get(i), words.get(i + 1));
    }
    return fields;
  }

  /** A peer that does not name a setting differs from nothing. */
  List<Finding> findings(PrimaryView group, RemedyCommands commands) {
    PrimarySettings settings = group.settings();
    WriteSafety level = settings.writeSafety();
    Map<String, String> own = new LinkedHashMap<>();
    own.put(LEVEL, (level == WriteSafety.UNSET ? WriteSafety.NONE : level).wireName());
    own.put("quorum", Integer.toString(settings.quorum()));
    own.put("down-after-milliseconds", Long.toString(settings.downAfterMillis()));
    own.put("failover-timeout", Long.toString(settings.failoverTimeoutMillis()));
    List<Finding> found = new ArrayList<>();
    own.forEach((name, value) -> {
      String others =
          replies.getOrDefault(group.name(), Map.of()).entrySet().stream()
              .filter(peer -> !peer.getValue().getOrDefault(name, value).equals(value))
              .map(peer -> peer.getKey() + " has " + peer.getValue().get(name))
              .sorted()
              .collect(Collectors.joining(", "));
      if (!others.isEmpty()) {
        String values = "this supervisor has " + value + ", " + others;
        found.add(Disagreement.ofSetting(name, values, commands.set(name, "VALUE")));
      }
    });
    return found;
  }
}
