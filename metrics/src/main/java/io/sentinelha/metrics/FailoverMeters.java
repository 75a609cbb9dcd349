package io.sentinelha.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Phase;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counters and timers for failovers, which may begin and end between two scrapes. Only the leader
 * counts a failover, so a sum over all supervisors counts it once. All series start at 0, because
 * Prometheus sees no increase in a series that starts at 1.
 */
final class FailoverMeters {

  private static final String AUTOMATIC = "automatic";
  private static final String PLANNED = "planned";
  private static final Duration[] BUCKETS =
      LongStream.of(10, 50, 250, 1_000, 2_500, 10_000, 40_000, 180_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  /** Bounds the deduplication map. Only each master's latest records are ever reported again. */
  private static final int MAX_TRACKED = 10_000;

  private record Switch(String trigger, long timeMillis, Account account) {}

  private final MeterRegistry registry;
  private final Counter lost;
  private final Map<String, Long> lostByRecord = new LinkedHashMap<>();
  private final Map<String, Switch> switches = new ConcurrentHashMap<>();

  FailoverMeters(MeterRegistry registry) {
    this.registry = registry;
    lost =
        Counter.builder("sentinelha.failover.lost")
            .baseUnit("bytes")
            .description("Bytes of writes known to be lost in failovers that this supervisor led")
            .register(registry);
    for (Outcome outcome : List.of(Outcome.SWITCHED, Outcome.ABORTED)) {
      Stream.of(AUTOMATIC, PLANNED).forEach(trigger -> failovers(trigger, outcome));
      Stream.of(Phase.values()).forEach(phase -> phase(phase, outcome));
    }
    Stream.of(AUTOMATIC, PLANNED).forEach(this::outage);
    Stream.of(Account.Vote.State.values()).forEach(this::votes);
  }

  /** Called on the engine thread. */
  void count(Account account) {
    if (account.outcome() != Outcome.SWITCHED && account.outcome() != Outcome.ABORTED) {
      return;
    }
    String key = account.id() + " " + account.outcome();
    if (!lostByRecord.containsKey(key)) {
      countOnce(account);
    }
    long before = lostByRecord.getOrDefault(key, 0L);
    long bytes = Math.max(before, account.loss().map(loss -> loss.bytes().orElse(0)).orElse(0L));
    lostByRecord.put(key, bytes);
    if (account.standing() == Account.Standing.LEADER) {
      lost.increment((double) (bytes - before));
    }
    if (lostByRecord.size() > MAX_TRACKED) {
      lostByRecord.remove(lostByRecord.keySet().iterator().next());
    }
  }

  private void countOnce(Account account) {
    String trigger =
        switch (account.cause()) {
          case ORDERED -> PLANNED;
          case UNSEEN -> "unseen";
          default -> AUTOMATIC;
        };
    if (account.outcome() == Outcome.SWITCHED) {
      switches.put(account.primary(), new Switch(trigger, System.currentTimeMillis(), account));
    }
    if (account.standing() == Account.Standing.LEADER) {
      failovers(trigger, account.outcome()).increment();
      account
          .phases()
          .forEach(
              (phase, millis) -> phase(phase, account.outcome()).record(Duration.ofMillis(millis)));
      account.outage().ifPresent(millis -> outage(trigger).record(Duration.ofMillis(millis)));
      account.votes().forEach(vote -> votes(vote.state()).increment());
    }
  }

  /** Returns the time and the outage of the last switch for each master that is still monitored. */
  MetricSnapshots lastSwitches(Set<String> watched) {
    switches.keySet().retainAll(watched);
    Gauges gauges = new Gauges(List.of());
    Gauges.Family gauge =
        gauges.named(
            "sentinelha_last_switch_timestamp_seconds",
            "Time at which this supervisor last saw the master change");
    switches.forEach((name, last) ->
        gauge.add(last.timeMillis / 1e3, Gauges.MASTER, name, "trigger", last.trigger));
    Gauges.Family outage =
        gauges.named(
            "sentinelha_last_switch_outage_seconds",
            "Outage of the last change of master, if this supervisor led it");
    switches.forEach((name, last) -> {
      if (last.account.standing() == Account.Standing.LEADER) {
        last.account.outage().ifPresent(millis -> outage.add(millis / 1e3, Gauges.MASTER, name));
      }
    });
    return gauges.build();
  }

  private Counter failovers(String trigger, Outcome outcome) {
    return Counter.builder("sentinelha.failovers")
        .description("Failovers that this supervisor led")
        .tags("trigger", trigger, "outcome", Gauges.label(outcome))
        .register(registry);
  }

  private Timer phase(Phase phase, Outcome outcome) {
    return Timer.builder("sentinelha.failover.phase.duration")
        .description("Length of each phase of the failovers that this supervisor led")
        .tags("phase", Gauges.label(phase), "outcome", Gauges.label(outcome))
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  private Timer outage(String trigger) {
    return Timer.builder("sentinelha.failover.outage")
        .description(
            "Time from the last valid reply, or the manual request, until the new master was known")
        .tag("trigger", trigger)
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  private Counter votes(Account.Vote.State state) {
    return Counter.builder("sentinelha.failover.votes")
        .description("Voter replies in the elections that this supervisor won")
        .tag("state", Gauges.label(state))
        .register(registry);
  }
}
