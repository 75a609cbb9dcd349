package io.sentinelha.core.status.report;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.LastInfo.ReplicaStatus;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeFlags;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.forecast.ForecastFields;
import io.sentinelha.core.forecast.RedisSentinelSelection;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.quorum.Epoch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a Redis Sentinel has reported about its groups, as the view that findings and forecasts
 * read.
 *
 * @param info the fields of its own INFO
 */
public record RedisSentinelState(String id, Map<String, String> info, List<Group> groups) {

  /** The start of the version in its status. */
  public static final String PRODUCT = "Redis Sentinel";

  /** The replies have ages. This moment is later than any of them. */
  private static final long NOW = 1L << 50;

  private static final long TILT_PERIOD_MILLIS = 30_000;

  /**
   * The replies to SENTINEL MASTERS, REPLICAS, SENTINELS and INFO-CACHE for one master.
   *
   * @param infos the last INFO of its nodes, in any order
   */
  public record Group(
      Map<String, String> master,
      List<Map<String, String>> replicas,
      List<Map<String, String>> sentinels,
      List<String> infos) {}

  /** Whether this is the INFO of a Redis Sentinel or a Valkey Sentinel. */
  public static boolean isRedisSentinel(Map<String, String> info) {
    return info.containsKey("sentinel_masters") && !info.containsKey("sentinelha_version");
  }

  /** The document that SENTINEL STATUS would return. */
  public String status(Endpoint address, long wallMillis) {
    SupervisorView view = view();
    Observations observed = Observations.ofRedisSentinel(RemedyCommands.connection(address, false));
    String version =
        info.containsKey("valkey_version")
            ? "of Valkey " + info.get("valkey_version")
            : info.getOrDefault("redis_version", "");
    long ownMillis = number(info, "server_time_usec") / 1_000;
    return StatusJson.of(
        HealthChecks.report(view, view.primaries().values(), NOW, observed),
        PRODUCT + " " + version,
        ownMillis > 0 ? ownMillis : wallMillis);
  }

  /** The fields that SENTINEL WHATIF would return, for each master. */
  public List<Map<String, Object>> forecasts() {
    SupervisorView view = view();
    return view.primaries().values().stream()
        .map(master -> ForecastFields.of(RedisSentinelSelection.forecast(view, master, NOW)))
        .toList();
  }

  private SupervisorView view() {
    Map<String, PrimaryView> masters = new LinkedHashMap<>();
    groups.stream()
        .map(RedisSentinelState::master)
        .forEach(master -> masters.put(master.name(), master));
    Epoch epoch =
        masters.values().stream().map(PrimaryView::configEpoch).reduce(Epoch.ZERO, Epoch::max);
    long tiltSince =
        number(info, "sentinel_tilt") == 1
            ? NOW - 1_000 * number(info, "sentinel_tilt_since_seconds")
            : -1;
    return new SupervisorView(
        id,
        epoch,
        DurableState.Identity.DEFAULT,
        tiltSince,
        0,
        false,
        Map.of(TunablePeriod.TILT_PERIOD.wireName(), TILT_PERIOD_MILLIS),
        0,
        masters);
  }

  private static PrimaryView master(Group group) {
    Map<String, String> fields = group.master();
    PrimarySettings settings =
        PrimarySettings.defaults((int) Math.max(1, number(fields, "quorum")))
            .withDownAfterMillis(Math.max(1, number(fields, "down-after-milliseconds")))
            .withFailoverTimeoutMillis(Math.max(1, number(fields, "failover-timeout")));
    List<NodeInfo> infos = group.infos().stream().map(NodeInfo::parse).toList();
    NodeView node = node(fields, infos);
    List<NodeView> replicas =
        group.replicas().stream()
            // A standby's link leaves such an entry.
            .filter(replica -> !"0".equals(replica.get("port")))
            .map(replica -> node(replica, infos))
            .toList();
    Map<Endpoint, Eligibility> eligibility = new HashMap<>();
    replicas.forEach(r ->
        eligibility.put(
            r.address(),
            RedisSentinelSelection.eligibility(r, node, settings.downAfterMillis(), NOW)));
    return new PrimaryView(
        fields.getOrDefault("name", ""),
        node.address(),
        node,
        new Epoch(Math.min(Epoch.MAX, Math.max(0, number(fields, "config-epoch")))),
        settings,
        since(fields, "o-down-time"),
        fields.getOrDefault("failover-state", "none"),
        hasFlag(fields, "force_failover"),
        false,
        (int) eligibility.values().stream().filter(e -> e.obstacle().isEmpty()).count(),
        replicas,
        group.sentinels().stream().map(RedisSentinelState::peer).toList(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        eligibility,
        Map.of(),
        List.of(),
        ProxyState.NONE,
        Map.of(),
        Optional.empty(),
        StandbyView.NONE,
        Optional.empty(),
        Optional.empty());
  }

  private static NodeView node(Map<String, String> fields, List<NodeInfo> infos) {
    String runId = fields.getOrDefault("runid", "");
    Optional<NodeInfo> cached =
        infos.stream().filter(reply -> !runId.isEmpty() && reply.runId().equals(runId)).findFirst();
    NodeInfo info = cached.orElseGet(() -> NodeInfo.parse("run_id:" + runId));
    ReplicaStatus status =
        new ReplicaStatus(
            info.upstream().link().master(),
            info.upstream().link().isUp(),
            number(fields, "master-link-down-time"),
            fields.containsKey("slave-priority")
                ? (int) number(fields, "slave-priority")
                : LastInfo.DEFAULT_PRIORITY,
            number(fields, "slave-repl-offset"),
            true,
            false,
            false);
    return new NodeView(
        address(fields),
        hasFlag(fields, "master"),
        link(fields),
        since(fields, "s-down-time"),
        LastInfo.of(
            cached.isEmpty() ? EngineTime.NEVER : since(fields, "info-refresh"), info, status),
        "master".equals(fields.get("role-reported")) ? Role.PRIMARY : Role.REPLICA,
        since(fields, "role-reported-time"),
        status.master(),
        false,
        new NodeFlags(hasFlag(fields, "promoted"), false, false, Optional.empty()));
  }

  private static PeerView peer(Map<String, String> fields) {
    return new PeerView(
        fields.getOrDefault("runid", ""),
        address(fields),
        link(fields),
        1,
        since(fields, "s-down-time"),
        hasFlag(fields, "master_down"),
        since(fields, "last-hello-message"),
        Optional.empty(),
        Epoch.ZERO,
        false,
        true,
        false,
        Optional.empty(),
        Epoch.ZERO);
  }

  private static LinkView link(Map<String, String> fields) {
    return new LinkView(
        !hasFlag(fields, "disconnected"),
        0,
        0,
        number(fields, "last-ping-sent") > 0 ? since(fields, "last-ping-sent") : -1,
        since(fields, "last-ok-ping-reply"),
        // Redis reads its clock for each field, so one reply can have two ages.
        number(fields, "last-ok-ping-reply") - number(fields, "last-ping-reply") > 100
            ? since(fields, "last-ping-reply")
            : since(fields, "last-ok-ping-reply"),
        true);
  }

  private static Endpoint address(Map<String, String> fields) {
    return new Endpoint(fields.getOrDefault("ip", ""), (int) number(fields, "port"));
  }

  private static boolean hasFlag(Map<String, String> fields, String flag) {
    return List.of(fields.getOrDefault("flags", "").split(",")).contains(flag);
  }

  /** The moment that an age stands for; -1 if the field is absent. */
  private static long since(Map<String, String> fields, String age) {
    return fields.containsKey(age) ? NOW - number(fields, age) : -1;
  }

  private static long number(Map<String, String> fields, String name) {
    String value = fields.getOrDefault(name, "");
    return value.matches("-?\\d{1,18}") ? Long.parseLong(value) : 0;
  }
}
