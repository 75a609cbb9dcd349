package io.sentinelha.metrics;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.LastInfo.ReplicaStatus;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeFlags;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.quorum.Epoch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Builds supervisor views and failover records for tests. */
final class ViewFixtures {

  static final String ID = "0123456789012345678901234567890123456789";

  private ViewFixtures() {}

  /** Returns all metrics in the Prometheus text format. */
  static String scrape(SupervisorMetrics metrics) {
    return metrics
        .scrape(new EndpointRequest("GET", List.of("metrics"), Map.of(), "", "", ""))
        .text();
  }

  static SupervisorView of(PrimaryView... masters) {
    Map<String, PrimaryView> byName = new LinkedHashMap<>();
    for (PrimaryView master : masters) {
      byName.put(master.name(), master);
    }
    return new SupervisorView(
        ID, new Epoch(9), DurableState.Identity.DEFAULT, -1, 0, false, Map.of(), 0, byName);
  }

  /** A healthy master with two replicas and two peers; one of each is down and disconnected. */
  static PrimaryView master(String name, boolean down) {
    return master(name, down, OptionalLong.of(100));
  }

  /**
   * The same after a failover.
   *
   * @param lost how many bytes that cost; empty if unknown
   */
  static PrimaryView master(String name, boolean down, OptionalLong lost) {
    return master(name, down, lost, WriteSafety.NONE);
  }

  private static PrimaryView master(
      String name, boolean down, OptionalLong lost, WriteSafety level) {
    return new PrimaryView(
        name,
        new Endpoint("127.0.0.1", 6379),
        node(6379, Role.PRIMARY, down ? 5_000 : -1),
        new Epoch(7),
        PrimarySettings.defaults(2)
            .withDownAfterMillis(5_000)
            .withFailoverTimeoutMillis(60_000)
            .withWriteSafety(level)
            .withParallelSyncs(3),
        -1,
        down ? "wait_start" : "none",
        false,
        down,
        1,
        List.of(node(6380, Role.REPLICA, -1), node(6381, Role.REPLICA, 5_000)),
        List.of(peer(26380, -1), peer(26381, 5_000)),
        Optional.empty(),
        Optional.of(
            new Account.Loss(
                OptionalLong.of(900),
                Account.Loss.Source.REPORT_AFTERWARDS,
                9_000,
                OptionalLong.of(800),
                lost,
                lost.isPresent(),
                6_000,
                8_500)),
        List.of(),
        Map.of(),
        Map.of(),
        List.of(),
        ProxyState.NONE,
        Map.of(),
        Optional.empty(),
        StandbyView.NONE,
        Optional.empty(),
        level == WriteSafety.LINEARIZABLE ? Optional.of(twoOfThreeInSync()) : Optional.empty());
  }

  private static StockView twoOfThreeInSync() {
    List<Endpoint> members =
        Stream.of(6379, 6380, 6381).map(port -> new Endpoint("127.0.0.1", port)).toList();
    return new StockView(
        members,
        1,
        members.subList(0, 2),
        true,
        Optional.empty(),
        Optional.empty(),
        StockMemory.NONE,
        List.of());
  }

  private static NodeView node(int port, Role role, long downSince) {
    Optional<Endpoint> master = Optional.of(new Endpoint("127.0.0.1", 6379));
    NodeInfo reply =
        NodeInfo.parse(
            "run_id:%s\nmaster_replid:%s\nmaster_repl_offset:%s"
                .formatted(ID, ID, role == Role.PRIMARY ? 4811 : 4711));
    return new NodeView(
        new Endpoint("127.0.0.1", port),
        role == Role.PRIMARY,
        link(downSince < 0),
        downSince,
        LastInfo.of(
            9_000, reply, new ReplicaStatus(master, true, 0, 100, 4711, true, false, false)),
        role,
        0,
        master,
        false,
        NodeFlags.NONE);
  }

  private static PeerView peer(int port, long downSince) {
    return new PeerView(
        ID,
        new Endpoint("127.0.0.1", port),
        link(downSince < 0),
        1,
        downSince,
        false,
        9_000,
        Optional.empty(),
        Epoch.ZERO,
        false,
        false,
        false,
        Optional.empty(),
        Epoch.ZERO);
  }

  private static LinkView link(boolean connected) {
    return new LinkView(connected, 0, 0, -1, 8_500, 8_500, true);
  }

  /** A failover of "orders" whose master was silent for a second before it was found down. */
  static Account failover(Account.Standing standing, long lostBytes) {
    return new Account(
        "orders",
        7,
        ID,
        standing,
        Account.Cause.SILENCE,
        Account.Outcome.SWITCHED,
        "",
        new Endpoint("127.0.0.1", 6380),
        Optional.empty(),
        Optional.of(ID),
        2,
        3,
        2,
        0,
        List.of(
            new Account.Moment(1_000, Account.What.DOWN, "", ""),
            new Account.Moment(1_500, Account.What.SWITCHED, "", "")),
        0,
        List.of(),
        List.of(),
        Map.of(),
        master("orders", false, OptionalLong.of(lostBytes)).lastLoss(),
        "");
  }

  /** "orders" is up, "carts" has been down for 5 s, and the supervisor has problems of its own. */
  static HealthReport health() {
    SupervisorView view =
        of(
            master("orders", false),
            master("carts", true, OptionalLong.empty(), WriteSafety.LINEARIZABLE));
    Finding refused = FindingCode.LOGIN_REFUSED.warning("", "");
    List<Finding> own = List.of(refused, refused, FindingCode.DISK.advice("", ""));
    return new HealthReport(view, 10_000, "", own, HealthChecks.report(view, 10_000).masters());
  }
}
