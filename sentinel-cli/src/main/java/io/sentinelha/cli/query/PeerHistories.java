package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives a history the figures that {@code explain} shows. Each supervisor times a failover by its
 * own clock, so both commands take the times from the best informed one, normally the leader.
 */
final class PeerHistories {

  private static final Comparator<Map<String, String>> BEST_INFORMED_FIRST =
      Comparator.comparingInt(entry -> {
        int rank = MergedFailoverRecords.ROLES.indexOf(entry.getOrDefault("standing", ""));
        return rank < 0 ? Integer.MAX_VALUE : rank;
      });

  private static final Comparator<Map<String, String>> BY_KNOWN_LOSS =
      Comparator.comparingInt((Map<String, String> entry) ->
              LossFormatter.CERTAINTIES.indexOf(entry.getOrDefault("loss", "")))
          .thenComparingLong(entry -> number(entry.getOrDefault("lost-bytes-at-least", "")));

  private PeerHistories() {}

  /**
   * Takes one supervisor's entries by the master's name. A peer that does not answer is left out.
   */
  static List<List<Map<String, String>>> merge(
      SupervisorClient target,
      Map<String, List<Map<String, String>>> own,
      Function<String, List<String>> request) {
    Map<String, List<String>> namesByPeer = new TreeMap<>();
    Map<String, SupervisorClient> peers = new HashMap<>();
    own.forEach((name, entries) -> {
      for (SupervisorClient peer :
          entries.isEmpty() ? List.<SupervisorClient>of() : peersOf(target, name)) {
        peers.put(peer.address(), peer);
        namesByPeer.computeIfAbsent(peer.address(), any -> new ArrayList<>()).add(name);
      }
    });
    Map<String, List<Map<String, String>>> byId = new HashMap<>();
    peers.forEach((address, peer) ->
        fetch(peer, namesByPeer.getOrDefault(address, List.of()), request)
            .forEach(entry ->
                byId.computeIfAbsent(entry.getOrDefault("id", ""), any -> new ArrayList<>())
                    .add(entry)));
    return own.values().stream()
        .map(entries ->
            entries.stream()
                .map(e -> merge(e, byId.getOrDefault(e.getOrDefault("id", ""), List.of())))
                .toList())
        .toList();
  }

  /** An ID recurs after a configuration is restored, so the old master must match too. */
  static Map<String, String> merge(Map<String, String> own, List<Map<String, String>> ofPeers) {
    List<Map<String, String>> all =
        Stream.concat(
                Stream.of(own),
                ofPeers.stream()
                    .filter(e -> Objects.equals(e.get("old-address"), own.get("old-address"))))
            .toList();
    Map<String, String> merged = new LinkedHashMap<>(own);
    Map<String, String> best = Collections.min(all, BEST_INFORMED_FIRST);
    best.forEach((field, value) -> {
      if (field.equals("began") || (field.endsWith("-ms") && !value.isEmpty())) {
        merged.put(field, value);
      }
    });
    // Only the leader records what its choice means for the writes.
    if ("".equals(own.get("reason")) && Objects.equals(best.get("outcome"), own.get("outcome"))) {
      merged.put("reason", best.getOrDefault("reason", ""));
    }
    Map<String, String> loss = Collections.max(all, BY_KNOWN_LOSS);
    Stream.of("loss", "lost-bytes-at-least")
        .filter(loss::containsKey)
        .forEach(field -> merged.put(field, loss.getOrDefault(field, "")));
    return merged;
  }

  private static List<SupervisorClient> peersOf(SupervisorClient target, String name) {
    try {
      return target.runningPeers(name);
    } catch (CommandFailedException e) {
      return List.of(); // The user may be allowed to read the history alone.
    }
  }

  private static List<Map<String, String>> fetch(
      SupervisorClient peer, List<String> names, Function<String, List<String>> request) {
    List<Map<String, String>> entries = new ArrayList<>();
    try (SupervisorConnection session = peer.open()) {
      for (String name : names) {
        entries.addAll(session.request(request.apply(name)).maps());
      }
      return entries;
    } catch (CommandFailedException e) {
      return entries;
    }
  }

  static long number(String text) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
  }
}
