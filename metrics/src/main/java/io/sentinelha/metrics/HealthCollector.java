package io.sentinelha.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Exports the verdict behind {@code sentinel status}, so that alerts agree with it. */
record HealthCollector(Supplier<HealthReport> source) implements MultiCollector {

  private static final String NAME = "master_name";

  @Override
  public MetricSnapshots collect() {
    GaugeSnapshot.Builder writable =
        Gauges.named("sentinelha_master_writable", "1 while the master is up and accepts writes");
    GaugeSnapshot.Builder possible =
        Gauges.named("sentinelha_failover_possible", "1 while an automatic failover would work");
    GaugeSnapshot.Builder ofMasters =
        Gauges.named("sentinelha_master_findings", "Current problems of the master's group");
    GaugeSnapshot.Builder own =
        Gauges.named("sentinelha_supervisor_findings", "Current problems of this supervisor");

    HealthReport report = source.get();
    count(own, Labels.EMPTY, report.own());
    for (HealthVerdict verdict : report.masters()) {
      String name = verdict.master().name();
      Gauges.add(writable, verdict.isWritable() ? 1 : 0, NAME, name);
      Gauges.add(possible, verdict.isFailoverPossible() ? 1 : 0, NAME, name);
      count(ofMasters, Labels.of(NAME, name), verdict.findings());
    }
    return MetricSnapshots.of(writable.build(), possible.build(), ofMasters.build(), own.build());
  }

  /** Subjects are not labels, because addresses would make the number of series unbounded. */
  private static void count(GaugeSnapshot.Builder gauge, Labels owner, List<Finding> findings) {
    Map<Labels, Integer> counts = new HashMap<>();
    for (Finding finding : findings) {
      if (finding.severity() != Finding.Severity.ADVICE) {
        String severity = finding.severity().name().toLowerCase(Locale.ROOT);
        counts.merge(owner.add("code", finding.code()).add("severity", severity), 1, Integer::sum);
      }
    }
    counts.forEach(
        (labels, count) ->
            gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(count).build()));
  }
}
