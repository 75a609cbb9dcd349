package io.sentinelha.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sentinelha.proxy.ConnectFailure;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.ProxyStatus;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A proxy's metrics, health checks and list of clients. */
final class ProxyMetrics implements EndpointRoutes {
  private static final String PREFIX = "sentinel.proxy.";
  private static final Duration[] LATENCY_BUCKETS =
      LongStream.of(
              100, 250, 500, 1_000, 2_500, 5_000, 10_000, 50_000, 250_000, 1_000_000, 5_000_000)
          .mapToObj(micros -> Duration.ofNanos(1_000 * micros))
          .toArray(Duration[]::new);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Map<String, MasterMeters> masters = new HashMap<>();
  private final ProxyServer proxy;
  private final HttpAuthorizer access;

  ProxyMetrics(ProxyServer proxy) throws IOException {
    this.proxy = proxy;
    this.access =
        HttpAuthorizer.of(proxy.tokenFile(), () -> CompletableFuture.completedFuture(false));
    new JvmMemoryMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    Gauge.builder(PREFIX + "buffered.bytes", proxy, ProxyServer::bufferedBytes)
        .description("Memory in use of maxmemory-clients")
        .register(registry);
    updateMasters();
  }

  /** A reload adds and removes masters. */
  private synchronized void updateMasters() {
    Set<String> gone = new HashSet<>(masters.keySet());
    for (ProxyStatus status : proxy.status()) {
      gone.remove(status.name());
      masters.computeIfAbsent(status.name(), name -> new MasterMeters(status)).update(status);
    }
    masters.keySet().removeAll(gone);
    registry.getMeters().stream()
        .filter(meter -> gone.contains(meter.getId().getTag("master")))
        .forEach(registry::remove);
  }

  private final class MasterMeters {
    private final Tags tags;
    private final Timer latency;
    private volatile ProxyStatus status;

    MasterMeters(ProxyStatus first) {
      this.status = first;
      this.tags = Tags.of("master", first.name());
      this.latency =
          Timer.builder(PREFIX + "latency")
              .description("Time from a request to its reply, for a sample of the requests")
              .tags(tags)
              .serviceLevelObjectives(LATENCY_BUCKETS)
              .register(registry);
      register();
    }

    void update(ProxyStatus next) {
      status = next;
      proxy.onLatency(next.name(), nanos -> latency.record(nanos, TimeUnit.NANOSECONDS));
    }

    private void register() {
      gauge("master.up", "1 if the master takes connections", s -> s.available() ? 1 : 0);
      gauge(
          "forwarding",
          "1 while a standby's clients go to its source",
          s -> s.forwarding() ? 1 : 0);
      gauge(
          "refusing", "1 while a standby's master port refuses clients", s -> s.refusing() ? 1 : 0);
      gauge("config.epoch", "The config epoch of the master in use", ProxyStatus::epoch);
      gauge("held", "1 while requests wait for a switchover", s -> s.held() ? 1 : 0);
      gauge("supervisors", "Supervisors that answer", ProxyStatus::supervisors);
      gauge("replicas", "Replicas that the replica port uses", ProxyStatus::replicas);
      gauge("clients", "Connected clients", ProxyStatus::clients);
      counter("requests", "Requests answered by a server", tags, ProxyStatus::requests);
      counter("switches", "Changes of the master", tags, ProxyStatus::switches);
      counter("hold.seconds", "Time spent holding requests", tags, s -> s.heldMillis() / 1000.0);
      counter(
          "abandoned.moves",
          "Clients that a planned switch could not move, and disconnected",
          tags,
          ProxyStatus::abandonedMoves);
      for (Incident incident : Incident.values()) {
        counter(
            "errors",
            "Requests that the proxy failed and clients that it disconnected",
            tags.and("reason", incident.name().toLowerCase(Locale.ROOT)),
            s -> s.incidents().getOrDefault(incident, 0L));
      }
      for (ConnectFailure failure : ConnectFailure.values()) {
        counter(
            "connect.failures",
            "Failed attempts to connect to a server",
            tags.and("reason", failure.name().toLowerCase(Locale.ROOT)),
            s -> s.connectFailures().getOrDefault(failure, 0L));
      }
    }

    private void gauge(String name, String description, ToDoubleFunction<ProxyStatus> value) {
      Gauge.builder(PREFIX + name, this, meters -> value.applyAsDouble(meters.status))
          .description(description)
          .tags(tags)
          .register(registry);
    }

    private void counter(
        String name, String description, Tags all, ToDoubleFunction<ProxyStatus> value) {
      FunctionCounter.builder(PREFIX + name, this, meters -> value.applyAsDouble(meters.status))
          .description(description)
          .tags(all)
          .register(registry);
    }
  }

  @Override
  public CompletableFuture<EndpointResponse> handle(EndpointRequest request) {
    if (request.isRead() && request.path().equals(List.of("clients"))) {
      return proxy.tokenFile().isEmpty()
          ? EndpointResponse.text(
                  403, "the list of clients needs a token: set metrics-token-file\n")
              .completed()
          : access.authorizeRead(request, this::listClients);
    }
    return (request.isRead() ? read(request) : EndpointResponse.ONLY_READS).completed();
  }

  private CompletableFuture<EndpointResponse> listClients() {
    return proxy
        .listClients()
        .thenApply(lines -> lines.stream().map(line -> line + "\n").collect(Collectors.joining()))
        .thenApply(text -> EndpointResponse.text(200, text));
  }

  private EndpointResponse read(EndpointRequest request) {
    return switch (String.join("/", request.path())) {
      case "metrics" -> {
        updateMasters();
        yield SupervisorMetrics.scrape(registry, request);
      }
      case "healthz" -> check(proxy.isAlive(), "the proxy's control thread is not responding");
      case "readyz" ->
          check(proxy.isReady(), "stopping, or no supervisor has named the master yet");
      default ->
          EndpointResponse.text(
              404, "not found; available: /metrics, /healthz, /readyz, /clients\n");
    };
  }

  private static EndpointResponse check(boolean ok, String problem) {
    return ok ? EndpointResponse.text(200, "ok\n") : EndpointResponse.text(503, problem + "\n");
  }
}
