package io.sentinelha.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Loss.Certainty;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.List;
import java.util.Locale;

/**
 * Gauges for the writes lost in each master's last failover or restart. An unknown value has no
 * series, so 0 always means that nothing was lost.
 */
final class LossGauges {

  private static final double MILLIS_PER_SECOND = 1_000;
  private static final String MASTER = "master_name";

  private LossGauges() {}

  static void add(List<PrimaryView> primaries, List<MetricSnapshot> all) {
    GaugeSnapshot.Builder bytes =
        GaugeSnapshot.builder()
            .name("sentinelha_last_loss_bytes")
            .help("Bytes of writes known to be lost in the last failover or restart");
    GaugeSnapshot.Builder unknown =
        GaugeSnapshot.builder()
            .name("sentinelha_last_loss_unknown")
            .help("1 if it is unknown whether the last failover or restart lost writes");
    GaugeSnapshot.Builder window =
        GaugeSnapshot.builder()
            .name("sentinelha_last_loss_window_seconds")
            .help("Length of the period in which the possibly lost writes were accepted");
    for (PrimaryView primary : primaries) {
      if (primary.lastLoss().isPresent()) {
        Loss loss = primary.lastLoss().get();
        String name = primary.name();
        String certainty = loss.certainty().name().toLowerCase(Locale.ROOT).replace('_', '-');
        loss.bytes()
            .ifPresent(
                count ->
                    bytes.dataPoint(
                        point(Labels.of(MASTER, name, "certainty", certainty), (double) count)));
        unknown.dataPoint(
            point(Labels.of(MASTER, name), loss.certainty() == Certainty.UNKNOWN ? 1 : 0));
        loss.window()
            .ifPresent(
                millis ->
                    window.dataPoint(point(Labels.of(MASTER, name), millis / MILLIS_PER_SECOND)));
      }
    }
    all.add(bytes.build());
    all.add(unknown.build());
    all.add(window.build());
  }

  private static GaugeDataPointSnapshot point(Labels labels, double value) {
    return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
  }
}
