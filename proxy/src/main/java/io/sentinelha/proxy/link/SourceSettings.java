package io.sentinelha.proxy.link;

import io.sentinelha.resp.client.RespClient;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The settings of one server of the source that matter to the link, read every few seconds. */
final class SourceSettings {

  static final String DATABASES = "databases";
  static final String BUFFER_LIMIT = "client-output-buffer-limit";
  static final String IGNORES_MAXMEMORY = "replica-ignore-maxmemory";

  private static final long PERIOD_MILLIS = 5_000;

  private final Map<String, String> values = new HashMap<>();
  private String runId = "";
  private long dueAt;

  /** Completes the INFO. Before Redis 7, CONFIG GET takes only one name. */
  CompletableFuture<SourceInfo> addTo(SourceInfo info, SourceConnection server, long now) {
    if (now < dueAt && runId.equals(info.field("run_id"))) {
      return CompletableFuture.completedFuture(info.with(values));
    }
    dueAt = now + PERIOD_MILLIS;
    runId = info.field("run_id");
    return CompletableFuture.allOf(
            Stream.of(DATABASES, BUFFER_LIMIT, IGNORES_MAXMEMORY)
                .map(name -> server.ask("CONFIG", "GET", name))
                .map(asked ->
                    asked.thenAccept(r -> r.map(RespClient::toMap).ifPresent(values::putAll)))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> info.with(values));
  }
}
