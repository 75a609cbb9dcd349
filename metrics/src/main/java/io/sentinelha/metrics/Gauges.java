package io.sentinelha.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Builds Prometheus gauges for the given masters, and appends them to a scrape's result. */
record Gauges(List<PrimaryView> masters, List<MetricSnapshot> result) {

  static GaugeSnapshot.Builder named(String name, String help) {
    return GaugeSnapshot.builder().name(name).help(help);
  }

  /** Adds a series. The labels alternate between names and values. */
  static void add(GaugeSnapshot.Builder gauge, double value, String... labels) {
    gauge.dataPoint(
        GaugeDataPointSnapshot.builder().labels(Labels.of(labels)).value(value).build());
  }

  /** As in INFO, an IPv6 host has no brackets; dashboards join on this value. */
  static String address(PrimaryView master) {
    return master.node().address().host() + ":" + master.node().address().port();
  }

  void single(String name, String help, double value) {
    GaugeSnapshot.Builder gauge = named(name, help);
    add(gauge, value);
    result.add(gauge.build());
  }

  /** Adds one series per master, labelled with its name and address. */
  void byAddress(String name, String help, ToDoubleFunction<PrimaryView> value) {
    GaugeSnapshot.Builder gauge = named(name, help);
    for (PrimaryView m : masters) {
      add(gauge, value.applyAsDouble(m), "master_name", m.name(), "master_address", address(m));
    }
    result.add(gauge.build());
  }

  /** Adds one series per master, labelled only with its name, so it survives a failover. */
  void byName(String name, String help, ToDoubleFunction<PrimaryView> value) {
    GaugeSnapshot.Builder gauge = named(name, help);
    masters.forEach(m -> add(gauge, value.applyAsDouble(m), "master_name", m.name()));
    result.add(gauge.build());
  }
}
