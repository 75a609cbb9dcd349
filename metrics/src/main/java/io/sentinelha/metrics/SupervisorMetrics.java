package io.sentinelha.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.runtime.SupervisorObserver;
import io.sentinelha.core.status.HealthReport;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The Prometheus metrics of one supervisor. Label values come from fixed sets, such as event and
 * command names, and never from client input.
 */
public final class SupervisorMetrics implements SupervisorObserver, AutoCloseable {

  private static final double NANOS_PER_SECOND = 1e9;
  static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

  private static final Duration[] COMMAND_BUCKETS =
      LongStream.of(50, 100, 250, 500, 1_000, 5_000, 10_000, 50_000, 100_000)
          .mapToObj(micros -> Duration.ofNanos(1_000 * micros))
          .toArray(Duration[]::new);
  private static final Duration[] SAVE_BUCKETS =
      LongStream.of(1, 5, 10, 50, 100, 500, 1_000, 5_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  /** Registered at 0, so that Prometheus sees their first occurrence as an increase. */
  private static final Set<String> EXPECTED_EVENTS =
      Set.of(
          "+sdown",
          "-sdown",
          "+odown",
          "-odown",
          "+try-failover",
          "+elected-leader",
          "+promoted-slave",
          "+switch-master",
          "+failover-end",
          "-failover-abort-not-elected",
          "-failover-abort-no-good-slave",
          "-failover-abort-slave-timeout",
          "+convert-to-slave",
          "+tilt",
          "+guard-fix",
          "+guard-unsatisfied");

  private final PrometheusMeterRegistry registry = newRegistry();
  private final FailoverMeters failovers = new FailoverMeters(registry);
  private final EventFeed feed = new EventFeed();
  private final JvmGcMetrics gc = new JvmGcMetrics();
  private final Map<String, Timer> commands = new ConcurrentHashMap<>();
  private final Map<String, Timer> failedCommands = new ConcurrentHashMap<>();
  private final Timer saves =
      timer(
          "sentinelha.config.write.duration",
          "Time to save the state, including fsync",
          SAVE_BUCKETS);
  private final Counter failedSaves =
      counter("sentinelha.config.write.failures", "Failed attempts to save the state");
  private final Timer batches =
      timer(
          "sentinelha.engine.batch.duration",
          "Time the engine took to process one batch of events",
          COMMAND_BUCKETS);
  private final Counter recorded =
      Counter.builder("sentinelha.recorder.written")
          .baseUnit("bytes")
          .description("Bytes written by the flight recorder")
          .register(registry);
  private final Counter unrecorded =
      counter("sentinelha.recorder.dropped.events", "Events dropped from the recording");
  private final AtomicInteger runningScripts = new AtomicInteger();
  private final AtomicInteger knownScripts = new AtomicInteger();

  public SupervisorMetrics() {
    Gauge.builder("redis.sentinel.running.scripts", runningScripts, AtomicInteger::get)
        .description("Running scripts")
        .register(registry);
    Gauge.builder("redis.sentinel.scripts.queue.length", knownScripts, AtomicInteger::get)
        .description("Running and queued scripts")
        .register(registry);
    EXPECTED_EVENTS.forEach(this::events);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    bindProcessor();
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    gc.bindTo(registry);
  }

  /** Omits the Micrometer meters whose names break Prometheus naming rules. */
  private static PrometheusMeterRegistry newRegistry() {
    PrometheusMeterRegistry made = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    made.config()
        .meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"))
        .meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
    return made;
  }

  /** Adds CPU time under the standard Prometheus name. */
  private void bindProcessor() {
    new ProcessorMetrics().bindTo(registry);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      FunctionCounter.builder("process.cpu", system, s -> s.getProcessCpuTime() / NANOS_PER_SECOND)
          .baseUnit("seconds")
          .description("User and system CPU time")
          .register(registry);
    }
  }

  /** Adds the gauges for a supervisor's state. The clock is the view's, in milliseconds. */
  public void watch(Supplier<SupervisorView> view, LongSupplier clock, String version) {
    registry.getPrometheusRegistry().register(new SupervisorGaugeCollector(view, clock, version));
    MultiCollector switches = () -> failovers.lastSwitches(view.get().primaries().keySet());
    registry.getPrometheusRegistry().register(switches);
  }

  /** Adds the gauges for a supervisor's health verdict, which each scrape requests once. */
  public void watchHealth(Supplier<HealthReport> health) {
    registry.getPrometheusRegistry().register(new HealthCollector(health));
  }

  /** Answers in OpenMetrics if the Accept header lists it, and otherwise in the text format. */
  static EndpointResponse scrape(PrometheusMeterRegistry registry, EndpointRequest request) {
    String type = request.accept().contains("application/openmetrics-text") ? OPEN_METRICS : TEXT;
    return new EndpointResponse(200, type, registry.scrape(type));
  }

  EndpointResponse scrape(EndpointRequest request) {
    return scrape(registry, request);
  }

  @Override
  public void onScripts(int running, int waiting) {
    runningScripts.set(running);
    knownScripts.set(running + waiting);
  }

  @Override
  public void onNotice(Notice notice) {
    if (notice.isPublished()) {
      events(notice.event()).increment();
      feed.publish(notice);
    }
  }

  EventFeed feed() {
    return feed;
  }

  @Override
  public void onAccount(Account account) {
    failovers.count(account);
  }

  private Counter events(String event) {
    return counter("sentinelha.events", "Published events by name", "event", event);
  }

  private Counter counter(String name, String help, String... tags) {
    return Counter.builder(name).description(help).tags(tags).register(registry);
  }

  private Timer timer(String name, String help, Duration[] buckets, String... tags) {
    return Timer.builder(name)
        .description(help)
        .tags(tags)
        .serviceLevelObjectives(buckets)
        .register(registry);
  }

  @Override
  public void onSave(boolean saved, long nanos) {
    saves.record(Duration.ofNanos(nanos));
    if (!saved) {
      failedSaves.increment();
    }
  }

  @Override
  public void onCommand(String name, long nanos, boolean failed) {
    (failed ? failedCommands : commands)
        .computeIfAbsent(name, command -> duration(command, failed ? "error" : "ok"))
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer duration(String command, String result) {
    String help = "Time from the start of processing a command to its reply";
    return timer(
        "sentinelha.command.duration", help, COMMAND_BUCKETS, "command", command, "result", result);
  }

  @Override
  public void onRejected(String reason) {
    String help = "Rejected client connections by reason";
    counter("sentinelha.rejected.connections", help, "reason", reason).increment();
  }

  @Override
  public void onBatch(int events, long nanos) {
    batches.record(Duration.ofNanos(nanos));
  }

  @Override
  public void onRecorded(long bytes) {
    recorded.increment((double) bytes);
  }

  @Override
  public void onUnrecorded(long events) {
    unrecorded.increment((double) events);
  }

  @Override
  public void close() {
    gc.close();
    registry.close();
  }
}
