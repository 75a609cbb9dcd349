package io.sentinelha.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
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

  static void add(List<PrimaryView> masters, List<MetricSnapshot> all) {
    GaugeSnapshot.Builder bytes =
        Gauges.named(
            "sentinelha_last_loss_bytes",
            "Bytes of writes known to be lost in the last failover or restart");
    GaugeSnapshot.Builder unknown =
        Gauges.named(
            "sentinelha_last_loss_unknown",
            "1 if it is unknown whether the last failover or restart lost writes");
    GaugeSnapshot.Builder window =
        Gauges.named(
            "sentinelha_last_loss_window_seconds",
            "Length of the period in which the possibly lost writes were accepted");
    for (PrimaryView master : masters) {
      if (master.lastLoss().isPresent()) {
        Loss loss = master.lastLoss().get();
        String name = master.name();
        String certainty = loss.certainty().name().toLowerCase(Locale.ROOT).replace('_', '-');
        loss.bytes()
            .ifPresent(n -> Gauges.add(bytes, (double) n, MASTER, name, "certainty", certainty));
        Gauges.add(unknown, loss.certainty() == Certainty.UNKNOWN ? 1 : 0, MASTER, name);
        loss.window().ifPresent(ms -> Gauges.add(window, ms / MILLIS_PER_SECOND, MASTER, name));
      }
    }
    all.add(bytes.build());
    all.add(unknown.build());
    all.add(window.build());
  }
}
