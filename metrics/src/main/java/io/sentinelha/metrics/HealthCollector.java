package io.sentinelha.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.LosslessState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Exports the verdict behind {@code sentinel status}, so that alerts agree with it. */
record HealthCollector(Supplier<HealthReport> source) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    Gauges gauges = new Gauges(List.of());
    Gauges.Family writable =
        gauges.named("sentinelha_master_writable", "1 while the master is up and accepts writes");
    Gauges.Family possible =
        gauges.named("sentinelha_failover_possible", "1 while an automatic failover would work");
    Gauges.Family ofMasters =
        gauges.named("sentinelha_master_findings", "Current problems of the master's group");
    Gauges.Family own =
        gauges.named("sentinelha_supervisor_findings", "Current problems of this supervisor");

    Gauges.Family role =
        gauges.named(
            "sentinelha_group_role", "1; the label is primary, seeding, standby or stopped");
    Gauges.Family linked =
        gauges.named(
            "sentinelha_standby_link_up", "1 while a standby's head replicates from its source");
    Gauges.Family lag =
        gauges.named(
            "sentinelha_standby_lag_seconds",
            "Time since a standby last had all of its source's data");
    Gauges.Family lagBytes =
        gauges.named(
            "sentinelha_standby_lag_bytes", "How far a standby's head is behind its source");
    Gauges.Family lossless =
        gauges.named(
            "sentinelha_lossless_state",
            "1 in a lossless group; the label is in-effect, unverified or not-in-effect");
    Gauges.Family tolerated =
        gauges.named(
            "sentinelha_tolerated_failures",
            "How many members of a lossless Redis or Valkey group may fail without stopping writes");
    HealthReport report = source.get();
    count(own, Labels.EMPTY, report.own());
    for (HealthVerdict verdict : report.masters()) {
      Labels name = Labels.of(Gauges.MASTER, verdict.master().name());
      role.add(1, name.add("role", verdict.role().wireName()));
      // The other roles refuse writes on purpose, and an alert on this gauge must not fire.
      if (verdict.role().takesWrites()) {
        writable.add(verdict.isWritable() ? 1 : 0, name);
      }
      StandbyView standby = verdict.master().standby();
      if (standby.isStandby()) {
        linked.add(standby.isLinked() ? 1 : 0, name);
        standby.lagMillis(report.now()).ifPresent(millis -> lag.add(millis / 1_000.0, name));
        standby.lagBytes().ifPresent(bytes -> lagBytes.add((double) bytes, name));
      }
      possible.add(verdict.isFailoverPossible() ? 1 : 0, name);
      LosslessState.of(verdict)
          .ifPresent(state -> lossless.add(1, name.add("state", state.wireName())));
      verdict
          .master()
          .stock()
          .ifPresent(stock -> tolerated.add(verdict.toleratedFailures(stock), name));
      count(ofMasters, name, verdict.findings());
    }
    return gauges.build();
  }

  /** Subjects are not labels, because addresses would make the number of series unbounded. */
  private static void count(Gauges.Family gauge, Labels owner, List<Finding> findings) {
    Map<Labels, Integer> counts = new HashMap<>();
    for (Finding finding : findings) {
      if (finding.severity() != Finding.Severity.ADVICE) {
        String severity = Gauges.label(finding.severity());
        counts.merge(owner.add("code", finding.code()).add("severity", severity), 1, Integer::sum);
      }
    }
    counts.forEach((labels, count) -> gauge.add(count, labels));
  }
}
