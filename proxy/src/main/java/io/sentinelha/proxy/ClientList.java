package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Joins the clients of one master with the ids that their servers have given them. */
final class ClientList {
  private static final long SERVER_SECONDS = 2;

  private ClientList() {}

  /** May be called on any thread. */
  static CompletableFuture<List<String>> of(MasterService service, ProxyResources resources) {
    var all = CompletableFuture.completedFuture(List.<ClientEntry>of());
    for (SessionGroup group : service.groups.values()) {
      all =
          all.thenCombine(
              CompletableFuture.supplyAsync(group::entries, group.loop), ClientList::concat);
    }
    return all.thenComposeAsync(entries -> withIds(service, entries), resources.control);
  }

  private static CompletableFuture<List<String>> withIds(
      MasterService service, List<ClientEntry> entries) {
    Map<Backend, Map<String, String>> ids = new ConcurrentHashMap<>();
    var answers =
        entries.stream()
            .flatMap(entry -> entry.server().stream())
            .distinct()
            .map(server -> {
              CompletableFuture<Map<String, String>> answer = new CompletableFuture<>();
              service.probeOf(server).ifPresent(probe -> probe.listClients(answer::complete));
              return answer
                  .completeOnTimeout(Map.of(), SERVER_SECONDS, TimeUnit.SECONDS)
                  .thenAccept(found -> ids.put(server, found));
            })
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(answers)
        .thenApply(done -> entries.stream().map(e -> e.toLine(service.section.name, ids)).toList());
  }

  static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }
}
