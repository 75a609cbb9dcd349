package io.sentinelha.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.RoleChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Builds gauges from one snapshot of the supervisor per scrape, so they are consistent and a
 * removed master disappears at once. The {@code redis_} metrics have the names and labels of
 * redis_exporter, so its dashboards work unchanged.
 */
final class SupervisorGaugeCollector implements MultiCollector {

  private static final double MILLIS_PER_SECOND = 1_000;
  private static final String NAME = "master_name";
  private static final String ADDRESS = "master_address";

  private final Supplier<SupervisorView> source;
  private final LongSupplier clock;
  private final String version;

  SupervisorGaugeCollector(Supplier<SupervisorView> source, LongSupplier clock, String version) {
    this.source = source;
    this.clock = clock;
    this.version = version;
  }

  @Override
  public MetricSnapshots collect() {
    SupervisorView view = source.get();
    List<PrimaryView> masters = List.copyOf(view.primaries().values());
    List<MetricSnapshot> all = new ArrayList<>();
    all.add(buildInfo());
    Gauges gauges = new Gauges(masters, all);
    global(view, gauges);
    asInRedisExporter(gauges, clock.getAsLong());
    own(gauges);
    labelled(view, masters, all);
    LossGauges.add(masters, all);
    return new MetricSnapshots(all);
  }

  private InfoSnapshot buildInfo() {
    Labels labels = Labels.of("version", version, "jdk", System.getProperty("java.version", ""));
    return InfoSnapshot.builder()
        .name("sentinelha_build")
        .help("Versions of Sentinel HA and the JVM")
        .dataPoint(InfoSnapshot.InfoDataPointSnapshot.builder().labels(labels).build())
        .build();
  }

  private static void global(SupervisorView view, Gauges gauges) {
    gauges.single("redis_up", "1 if this supervisor is up", 1);
    gauges.single("redis_sentinel_masters", "Number of monitored masters", view.primaries().size());
    gauges.single("redis_sentinel_tilt", "1 while in tilt mode", view.tiltSince() >= 0 ? 1 : 0);
    gauges.single(
        "redis_sentinel_simulate_failure_flags",
        "Flags set with SENTINEL SIMULATE-FAILURE",
        view.simulatedFailures());
    gauges.single(
        "sentinelha_current_epoch", "Highest known epoch", (double) view.currentEpoch().value());
    gauges.single(
        "sentinelha_state_unsaved",
        "1 while the state cannot be saved",
        view.savingFails() ? 1 : 0);
    gauges.single("sentinelha_cluster_members", "Cluster members; 0 if none", view.members());
    gauges.single(
        "sentinelha_cluster_electorate",
        "Version of the member list in which the voters last changed",
        (double) view.electorateVersion());
  }

  private static void asInRedisExporter(Gauges gauges, long now) {
    gauges.byAddress("redis_sentinel_master_slaves", "Known replicas", p -> p.replicas().size());
    gauges.byAddress(
        "redis_sentinel_master_ok_slaves",
        "Replicas that are not down",
        p -> (double) p.replicas().stream().filter(r -> !r.isDown()).count());
    gauges.byAddress(
        "redis_sentinel_master_sentinels",
        "Known supervisors of the master, including this one",
        p -> p.peers().size() + 1);
    gauges.byAddress(
        "redis_sentinel_master_ok_sentinels",
        "Supervisors that are not down, including this one",
        p -> 1.0 + p.peers().stream().filter(peer -> !peer.isDown()).count());
    gauges.byAddress(
        "redis_sentinel_master_setting_ckquorum", "Configured quorum", p -> p.settings().quorum());
    gauges.byAddress(
        "redis_sentinel_master_setting_failover_timeout",
        "Configured failover-timeout in milliseconds",
        p -> (double) p.settings().failoverTimeoutMillis());
    gauges.byAddress(
        "redis_sentinel_master_setting_parallel_syncs",
        "Configured parallel-syncs",
        p -> p.settings().parallelSyncs());
    gauges.byAddress(
        "redis_sentinel_master_setting_down_after_milliseconds",
        "Configured down-after-milliseconds",
        p -> (double) p.settings().downAfterMillis());
    gauges.byAddress(
        "redis_sentinel_master_config_epoch",
        "Configuration epoch of the master; increases with each failover",
        p -> (double) p.configEpoch().value());
    gauges.byAddress(
        "redis_sentinel_master_last_ok_ping_reply_seconds",
        "Time since the master's last valid reply",
        p -> (now - p.node().link().lastValidReply()) / MILLIS_PER_SECOND);
  }

  private static void own(Gauges gauges) {
    gauges.byName(
        "sentinelha_promotable_replicas",
        "Replicas eligible for promotion",
        PrimaryView::promotable);
    gauges.byName(
        "sentinelha_failover_in_progress",
        "1 while this supervisor runs a failover of the master",
        p -> p.isFailingOver() ? 1 : 0);
    gauges.byName(
        "sentinelha_failover_paused",
        "1 while automatic failover is paused",
        p -> p.restraint().isPresent() ? 1 : 0);
    gauges.byName(
        "sentinelha_guard_unsatisfied",
        "1 while the master rejects writes because it has too few replicas",
        p -> p.guardUnsatisfied() ? 1 : 0);
    gauges.byName(
        "sentinelha_links_down",
        "Disconnected data nodes and peers of the master",
        p ->
            (p.node().link().connected() ? 0.0 : 1.0)
                + p.replicas().stream().map(NodeView::link).filter(l -> !l.connected()).count()
                + p.peers().stream().map(PeerView::link).filter(l -> !l.connected()).count());
  }

  /** Adds the gauges that have labels of their own. */
  private static void labelled(
      SupervisorView view, List<PrimaryView> masters, List<MetricSnapshot> all) {
    GaugeSnapshot.Builder status =
        Gauges.named(
            "redis_sentinel_master_status",
            "1 while the master is ok; the label is ok, sdown or odown");
    GaugeSnapshot.Builder quorum =
        Gauges.named(
            "redis_sentinel_master_ckquorum_status",
            "1 while enough supervisors are reachable for a failover");
    GaugeSnapshot.Builder lag =
        Gauges.named(
            "sentinelha_replica_lag_bytes",
            "Replication lag of a connected replica at the last INFO reply");
    for (PrimaryView p : masters) {
      String name = p.name();
      int isOk = p.status().equals("ok") ? 1 : 0;
      Gauges.add(status, isOk, NAME, name, ADDRESS, Gauges.address(p), "master_status", p.status());
      QuorumCheck check = view.checkQuorum(p);
      Gauges.add(quorum, check.isPassed() ? 1 : 0, NAME, name, "message", check.text());
      RoleChecks.lags(p)
          .forEach((at, n) -> Gauges.add(lag, (double) n, NAME, name, "replica", at.toString()));
    }
    all.addAll(List.of(status.build(), quorum.build(), lag.build()));
  }
}
