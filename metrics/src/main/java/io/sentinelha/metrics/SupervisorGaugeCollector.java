package io.sentinelha.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Loss.Certainty;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.health.RoleChecks;
import io.sentinelha.metrics.Gauges.Family;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Builds gauges from one snapshot of the supervisor per scrape, so they are consistent and a
 * removed master disappears at once. The {@code redis_} metrics have the names and labels of
 * redis_exporter, so its dashboards work unchanged.
 */
record SupervisorGaugeCollector(Supplier<SupervisorView> source, LongSupplier clock, String version)
    implements MultiCollector {

  private static final double MILLIS_PER_SECOND = 1_000;

  @Override
  public MetricSnapshots collect() {
    SupervisorView view = source.get();
    Gauges gauges = new Gauges(view.primaries().values());
    global(view, gauges);
    asInRedisExporter(gauges, clock.getAsLong());
    own(gauges);
    labelled(view, gauges);
    losses(view, gauges);
    return gauges.build(buildInfo());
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
    gauges.named("redis_up", "1 if this supervisor is up").add(1);
    gauges
        .named("redis_sentinel_masters", "Number of monitored masters")
        .add(view.primaries().size());
    gauges.named("redis_sentinel_tilt", "1 while in tilt mode").add(view.tiltSince() >= 0 ? 1 : 0);
    gauges
        .named("redis_sentinel_simulate_failure_flags", "Flags set with SENTINEL SIMULATE-FAILURE")
        .add(view.simulatedFailures());
    gauges
        .named("sentinelha_current_epoch", "Highest known epoch")
        .add((double) view.currentEpoch().value());
    gauges
        .named("sentinelha_state_unsaved", "1 while the state cannot be saved")
        .add(view.savingFails() ? 1 : 0);
    gauges.named("sentinelha_cluster_members", "Cluster members; 0 if none").add(view.members());
    gauges
        .named(
            "sentinelha_cluster_electorate",
            "Version of the member list in which the voters last changed")
        .add((double) view.electorateVersion());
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
  private static void labelled(SupervisorView view, Gauges gauges) {
    Family status =
        gauges.named(
            "redis_sentinel_master_status",
            "1 while the master is ok; the label is ok, sdown or odown");
    Family quorum =
        gauges.named(
            "redis_sentinel_master_ckquorum_status",
            "1 while enough supervisors are reachable for a failover");
    Family lag =
        gauges.named(
            "sentinelha_replica_lag_bytes",
            "Replication lag of a connected replica at the last INFO reply");
    for (PrimaryView p : view.primaries().values()) {
      Labels name = Labels.of(Gauges.MASTER, p.name());
      Labels state = name.add("master_address", Gauges.address(p)).add("master_status", p.status());
      status.add(p.status().equals("ok") ? 1 : 0, state);
      QuorumCheck check = view.checkQuorum(p);
      quorum.add(check.isPassed() ? 1 : 0, name.add("message", check.text()));
      RoleChecks.lags(p)
          .forEach((at, n) -> lag.add((double) n, name.add("replica", at.toString())));
    }
  }

  /** An unknown loss has no series, so 0 always means that nothing was lost. */
  private static void losses(SupervisorView view, Gauges gauges) {
    Family bytes =
        gauges.named(
            "sentinelha_last_loss_bytes",
            "Bytes of writes known to be lost in the last failover or restart");
    Family unknown =
        gauges.named(
            "sentinelha_last_loss_unknown",
            "1 if it is unknown whether the last failover or restart lost writes");
    Family window =
        gauges.named(
            "sentinelha_last_loss_window_seconds",
            "Length of the period in which the possibly lost writes were accepted");
    for (PrimaryView master : view.primaries().values()) {
      if (master.lastLoss().isPresent()) {
        Loss loss = master.lastLoss().get();
        Labels name = Labels.of(Gauges.MASTER, master.name());
        String certainty = Gauges.label(loss.certainty());
        loss.bytes().ifPresent(n -> bytes.add((double) n, name.add("certainty", certainty)));
        unknown.add(loss.certainty() == Certainty.UNKNOWN ? 1 : 0, name);
        loss.window().ifPresent(millis -> window.add(millis / MILLIS_PER_SECOND, name));
      }
    }
  }
}
