package io.sentinelha.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The Prometheus gauges of one scrape. */
final class Gauges {

  static final String MASTER = "master_name";

  record Family(GaugeSnapshot.Builder builder) {

    /** Adds a series. The labels alternate between names and values. */
    void add(double value, String... labels) {
      add(value, Labels.of(labels));
    }

    void add(double value, Labels labels) {
      builder.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
    }
  }

  /** The labels serve all gauges of a master, because the library validates each new set. */
  private record Master(PrimaryView view, Labels name, Labels nameAndAddress) {
    static Master of(PrimaryView view) {
      Labels name = Labels.of(MASTER, view.name());
      return new Master(view, name, name.add("master_address", address(view)));
    }
  }

  private final List<Master> masters;
  private final List<Family> families = new ArrayList<>();

  Gauges(Collection<PrimaryView> masters) {
    this.masters = masters.stream().map(Master::of).toList();
  }

  Family named(String name, String help) {
    Family family = new Family(GaugeSnapshot.builder().name(name).help(help));
    families.add(family);
    return family;
  }

  MetricSnapshots build(MetricSnapshot... others) {
    return new MetricSnapshots(
        Stream.concat(families.stream().map(f -> f.builder.build()), Stream.of(others)).toList());
  }

  /** The form of an enum constant in a label. */
  static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** As in INFO, an IPv6 host has no brackets; dashboards join on this value. */
  static String address(PrimaryView master) {
    return master.node().address().host() + ":" + master.node().address().port();
  }

  /** Adds one series per master, labelled with its name and address. */
  void byAddress(String name, String help, ToDoubleFunction<PrimaryView> value) {
    Family gauge = named(name, help);
    masters.forEach(m -> gauge.add(value.applyAsDouble(m.view), m.nameAndAddress));
  }

  /** Adds one series per master, labelled only with its name, so it survives a failover. */
  void byName(String name, String help, ToDoubleFunction<PrimaryView> value) {
    Family gauge = named(name, help);
    masters.forEach(m -> gauge.add(value.applyAsDouble(m.view), m.name));
  }
}
