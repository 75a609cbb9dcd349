package io.sentinelha.core.status.report;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.ListedReplica;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingJson;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.LosslessState;
import io.sentinelha.core.status.Outlook;
import io.sentinelha.core.status.ProxyHealth;
import io.sentinelha.core.status.health.RoleChecks;
import io.sentinelha.core.status.health.SecondMasters;
import io.sentinelha.core.status.health.UnorderedCopies;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.Responsiveness;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.quorum.standby.LinkStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders one supervisor's status as JSON. The keys are a public API. */
public record StatusJson(
    SupervisorView view,
    long now,
    Confirmations.Evidence evidence,
    Function<PrimaryView, Map<String, ProxyHealth>> proxyHealth) {

  /** Renders a report; {@code wallMillis} is the time of day. */
  public static String of(HealthReport report, String version, long wallMillis) {
    return of(report, Confirmations.Evidence.NONE, any -> Map.of(), version, wallMillis);
  }

  /** The same, with what else is known about the replicas' confirmations and the proxies. */
  public static String of(
      HealthReport report,
      Confirmations.Evidence evidence,
      Function<PrimaryView, Map<String, ProxyHealth>> proxyHealth,
      String version,
      long wallMillis) {
    SupervisorView view = report.view();
    StatusJson status = new StatusJson(view, report.now(), evidence, proxyHealth);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("apiVersion", "v1").put("kind", "SupervisorStatus");
    json.put("id", view.myId()).put("version", version).put("connection", report.connection());
    json.put("zone", orNull(view.identity().zone()));
    json.put("timeMillis", wallMillis).put("epoch", view.currentEpoch().value());
    // Two masters can have equal findings, and each has its own place.
    IdentityHashMap<Finding, Integer> order = new IdentityHashMap<>();
    report.inOrder().forEach(finding -> order.put(finding, order.size()));
    status.findings(json, report.own(), order);
    ArrayNode masters = json.putArray("masters");
    report.masters().forEach(verdict -> status.master(masters.addObject(), verdict, order));
    return json.toString();
  }

  private void master(
      ObjectNode json, HealthVerdict verdict, IdentityHashMap<Finding, Integer> order) {
    PrimaryView master = verdict.master();
    int voters = view.voters(master);
    boolean isReplaced = !master.address().equals(master.node().address());
    json.put("name", master.name()).put("address", master.address().toString());
    json.put("state", isReplaced ? "ok" : master.status()).put("failover", master.failover());
    json.put("runId", isReplaced ? null : orNull(master.node().info().runId()));
    json.put("epoch", master.configEpoch().value());
    json.put("voters", voters).put("usable", Responsiveness.votes(view, master, now).usable());
    json.put("pausedMillis", remainingPause(master));
    json.put("role", verdict.role().wireName());
    if (master.standby().isStandby()) {
      standby(json.putObject("standby"), master);
    }
    WriteSafety level = master.settings().writeSafety();
    ObjectNode settings = json.putObject("settings");
    settings
        .put("quorum", master.settings().quorum())
        .put("down-after-milliseconds", master.settings().downAfterMillis())
        .put("failover-timeout", master.settings().failoverTimeoutMillis())
        .put("write-safety", wireName(level == WriteSafety.UNSET ? WriteSafety.NONE : level))
        .put(AcceptedDifferences.OPTION, master.settings().acceptedDifferences().toString());
    master.settings().zones().options().forEach(settings::put);
    Outlook outlook = verdict.outlook();
    json.putObject("health")
        .put("severity", verdict.cause().map(cause -> wireName(cause.severity())).orElse("ok"))
        .put("writable", verdict.isWritable())
        .put("failoverPossible", verdict.isFailoverPossible())
        .put("writableAfterFailover", outlook.isWritable())
        .put("lossless", LosslessState.of(verdict).map(LosslessState::wireName).orElse(null))
        .put("losslessReason", LosslessState.reason(verdict).orElse(null))
        .put("rank", verdict.rank())
        .put("cause", verdict.cause().map(Finding::code).orElse(null));
    json.putObject("forecast")
        .put("promotes", outlook.promotes())
        .put("writable", outlook.isWritable())
        .put("loss", outlook.loss().wireName())
        .put("text", outlook.text());
    master.stock().ifPresent(stock -> replicaSet(json.putObject("replicaSet"), stock, verdict));
    ArrayNode unordered = json.putArray("unorderedCopies");
    UnorderedCopies.of(master).forEach(copy -> unordered.add(copy.toString()));
    findings(json, verdict.findings(), order);
    nodes(json.putArray("nodes"), master);
    ArrayNode peers = json.putArray("supervisors");
    for (PeerView peer : master.peers()) {
      peers
          .addObject()
          .put("id", peer.runId())
          .put("address", peer.address().toString())
          .put("zone", orNull(master.zoneOf(peer.address())))
          .put("state", peer.isDown() || peer.link().isLost(now) ? "down" : "ok")
          .put("findsMasterDown", peer.saysPrimaryIsDown());
    }
    proxies(json.putArray("proxies"), master.proxies(), proxyHealth.apply(master));
    links(json.putArray("links"), master);
    ArrayNode outage = json.putArray("outage");
    for (Account.Moment moment : master.outage()) {
      outage
          .addObject()
          .put("agoMillis", now - moment.at())
          .put("what", wireName(moment.what()))
          .put("subject", moment.subject())
          .put("details", moment.details());
    }
  }

  private void standby(ObjectNode json, PrimaryView master) {
    StandbyView standby = master.standby();
    Optional<LinkStatus> link = standby.link();
    json.put("source", link.map(l -> orNull(l.source().address())).orElse(null))
        .put("link", master.settings().standbyLink().map(Endpoint::toString).orElse(null))
        .put("linked", standby.isLinked())
        .put("linkState", link.map(l -> l.state().wireName()).orElse(null))
        .put("lagMillis", standby.lagMillis(now).orElse(null))
        .put("lagBytes", standby.lagBytes().orElse(null));
  }

  private @Nullable Long remainingPause(PrimaryView master) {
    return master
        .restraint()
        .filter(r -> r.isPause() && r.until() > now)
        .map(r -> r.until() - now)
        .orElse(null);
  }

  private static void replicaSet(ObjectNode json, StockView stock, HealthVerdict verdict) {
    ArrayNode members = json.putArray("members");
    stock.members().forEach(member -> members.add(member.toString()));
    json.put("inSync", stock.inSync().size())
        .put("confirmations", stock.confirmations())
        .put("toleratedFailures", verdict.toleratedFailures(stock))
        .put("whyMembersStay", stock.whyMembersStay().orElse(null));
  }

  private void nodes(ArrayNode json, PrimaryView master) {
    Confirmations group = new Confirmations(master, evidence, now);
    Map<Endpoint, Long> lags = RoleChecks.lags(master);
    List<NodeView> all = new ArrayList<>(master.replicas());
    all.add(master.node());
    all.sort(
        Comparator.comparing((NodeView node) -> !node.address().equals(master.address()))
            .thenComparing(node -> node.address().toString()));
    for (NodeView node : all) {
      boolean isMaster = node.address().equals(master.address());
      boolean isWaiting = group.awaitsSource(node) && !group.lacksAllData(node);
      String linked = isMaster || isWaiting || RoleChecks.follows(master, node) ? "ok" : "unlinked";
      // A server that has loaded an append-only file makes up an ID, and starts at 0 or 1.
      Optional<History> position = node.info().history().filter(own -> own.offset() > 1);
      LeftAlone why = master.leftAlone().get(node.address());
      StopVerdict stop = StopVerdict.of(view, group, node);
      json.addObject()
          .put("address", node.address().toString())
          .put("zone", orNull(master.zoneOf(node.address())))
          .put("role", isMaster ? "master" : "replica")
          .put("state", node.isDown() ? "down" : linked)
          .put("running", node.isRunning(now))
          .put("version", node.info().server().version().map(Object::toString).orElse(null))
          .put("lagBytes", lags.get(node.address()))
          .put("priority", node.info().priority())
          .put("secondMaster", SecondMasters.includes(group, node))
          .put("outside", why == LeftAlone.UNRELATED || why == LeftAlone.SPLIT_OFF)
          .put("follows", follows(node))
          .put(
              "keys",
              node.info().keys().isPresent() ? Long.valueOf(node.info().keys().getAsLong()) : null)
          .put("replicationId", position.map(History::id).orElse(null))
          .put("offset", position.map(History::offset).orElse(null))
          .put("canStop", stop.answer().wireName())
          .put("canStopReason", stop.reason())
          .put("reportAgeMillis", age(node.info().receivedAt()));
    }
  }

  private static @Nullable String follows(NodeView node) {
    return node.follows()
        .filter(at -> node.reportedRole() == Role.REPLICA && at.isReachable())
        .map(Endpoint::toString)
        .orElse(null);
  }

  /** The links of other groups that replicate from this one. */
  private static void links(ArrayNode json, PrimaryView master) {
    for (NodeView node : master.nodes().filter(own -> !own.isDown()).toList()) {
      node.info().replication().listed().stream()
          .filter(ListedReplica::isStandbyLink)
          .forEach(link ->
              json.addObject()
                  .put("host", link.host())
                  .put("node", node.address().toString())
                  .put("syncing", !link.isOnline()));
    }
  }

  private void proxies(ArrayNode json, ProxyState proxies, Map<String, ProxyHealth> reports) {
    List<ProxyState.Registration> all = new ArrayList<>(proxies.registered());
    all.sort(Comparator.comparing(proxy -> proxy.status().address()));
    for (ProxyState.Registration proxy : all) {
      Optional<ProxyHealth> health = Optional.ofNullable(reports.get(proxy.status().id()));
      json.addObject()
          .put("id", proxy.status().id())
          .put("address", proxy.status().address())
          .put("zone", orNull(proxy.status().zone()))
          .put("clients", proxy.status().clients())
          .put("user", health.map(ProxyHealth::user).orElse(null))
          .put("waitReplicas", health.map(ProxyHealth::waitReplicas).orElse(null))
          .put("reportAgeMillis", age(proxy.reportedAt()));
    }
  }

  private void findings(
      ObjectNode json, List<Finding> findings, IdentityHashMap<Finding, Integer> order) {
    ArrayNode all = json.putArray("findings");
    findings.forEach(
        finding -> all.add(FindingJson.write(finding, now).put("order", order.get(finding))));
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private @Nullable Long age(long moment) {
    return moment < 0 ? null : Math.max(0, now - moment);
  }

  private static String wireName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
