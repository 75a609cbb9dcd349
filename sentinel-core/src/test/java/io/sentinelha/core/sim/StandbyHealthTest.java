package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PromotedData;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.core.lifecycle.NodeLifecycle;
import io.sentinelha.core.lifecycle.NodeStart;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.health.RoleChecks;
import io.sentinelha.core.status.report.StatusJson;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.quorum.standby.CopyRecord;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SyncVerdict;
import io.sentinelha.quorum.view.Position;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the status and the hooks make of a guarded standby and its source. */
final class StandbyHealthTest {

  private final TwoSites sites = new TwoSites(new SimulationRun(1), true).start();
  private final SimulationRun world = sites.world;
  private final SimulatedSite source = sites.source;
  private final SimulatedSite standby = sites.standby;

  private static SimulatedSupervisor first(SimulatedSite site) {
    return site.supervisors.get(0);
  }

  private long now() {
    return world.scheduler.now();
  }

  private HealthReport report(SimulatedSite site) {
    return HealthChecks.report(first(site).view(), now());
  }

  private HealthVerdict health(SimulatedSite site) {
    return report(site).masters().get(0);
  }

  private List<String> faults(SimulatedSite site) {
    return health(site).findings().stream()
        .filter(finding -> finding.severity() != Finding.Severity.ADVICE)
        .map(Finding::code)
        .toList();
  }

  private Confirmations group(SimulatedSite site) {
    return new Confirmations(first(site).master(site.name), Confirmations.Evidence.NONE, now());
  }

  private void linkReports(Map<String, String> fields) {
    linkReports("x", fields);
  }

  private void linkReports(String id, Map<String, String> fields) {
    ProxyState.Status proxy = new ProxyState.Status(id, "10.0.3.9:6379", "", 0, 0, 0);
    first(standby).feed(new Event.ProxyReported(standby.name, proxy));
    first(standby)
        .feed(
            new Event.LinkReported(standby.name, id, LinkStatus.of(fields).orElseThrow(), fields));
    world.run(200);
  }

  private void loseSource() {
    world.run(3_000);
    source.hosts().forEach(SimulatedHost::powerOff);
    world.run(30_000);
    assertThat(standby.servers()).noneMatch(SimulatedDataServer::isLinked);
  }

  private NodeAnswer.Kind start(SimulatedSite site) {
    NodeAddress node = new NodeAddress(site.master().address);
    return new NodeStart(group(site), node, NodeFiles.WITHOUT_POSITION, Optional.empty(), 60_000)
        .answer()
        .kind();
  }

  private NodeAnswer.Kind ready(NodeView node) {
    return new NodeLifecycle(group(standby), new NodeAddress(node.address()))
        .ready(node.info().runId())
        .kind();
  }

  @Test
  void aStandbyThatFollowsIsHealthyAndTakesNoWrites() {
    world.run(11_000);
    assertThat(faults(standby)).containsExactly("standby-no-link");
    linkReports(Map.of("link-state", "streaming", "lag-ms", "45000"));
    assertThat(faults(standby)).containsExactly("standby-behind");

    linkReports(Map.of("link-state", "streaming", "lag-ms", "100", "lag-bytes", "7"));

    assertThat(faults(standby)).isEmpty();
    assertThat(faults(source)).isEmpty();
    assertThat(health(standby).isWritable()).isFalse();
    assertThat(StatusJson.of(report(standby), "1", 0))
        .contains("\"role\":\"standby\"", "\"lagMillis\":300,\"lagBytes\":7");
    assertThat(RoleChecks.whyNotMaster(group(standby).master(), "" + standby.master().address))
        .isPresent();
    assertThat(start(standby)).isEqualTo(NodeAnswer.Kind.HEAD);
    assertThat(start(source)).isEqualTo(NodeAnswer.Kind.MASTER);
  }

  /** The copy of a linked primary saves at its start, which must not look like a slow disk. */
  @Test
  void everySupervisorOfThePrimaryForecastsAFailover() {
    world.run(11_000);

    assertThat(source.supervisors)
        .extracting(one -> WhatIf.of(one.view(), source.name, now()).orElseThrow().outcome())
        .containsOnly(Forecast.Outcome.PROMOTION);
  }

  @Test
  void anOutageOfTheSourceIsOneFindingAndBlocksNoDrain() {
    loseSource();
    linkReports(Map.of("link-state", "waiting", "link-reason", "no Sentinel answers"));

    assertThat(faults(standby)).containsExactly("standby-link-down");
    assertThat(health(standby).findings().get(0).text()).contains("no Sentinel answers");
    assertThat(StopVerdict.ofAnyServer(first(standby).view(), group(standby)).reason()).isEmpty();
    assertThat(group(standby).master().replicas())
        .allMatch(replica -> ready(replica) == NodeAnswer.Kind.REPLICA);
    assertThat(WhatIf.of(first(standby).view(), standby.name, now()).orElseThrow().outcome())
        .isEqualTo(Forecast.Outcome.PROMOTION);

    SimulatedDataServer former = standby.master();
    first(standby)
        .ask(id -> new Event.Switchover(id, standby.name, Optional.empty(), 5_000), reply -> {});
    world.run(4_000);
    assertThat(standby.master()).isNotSameAs(former);
  }

  @Test
  void aReplicaThatRestartsEmptyDuringThatOutageIsNotReady() {
    loseSource();
    SimulatedDataServer replica = standby.servers().get(2);
    replica.kill();
    replica.restart(StartupData.EMPTY);
    world.run(11_000);
    linkReports(Map.of("link-state", "waiting"));

    assertThat(faults(standby)).containsExactly("standby-link-down", "replica-unlinked");
    assertThat(ready(new NodeAddress(replica.address).in(group(standby).master()).orElseThrow()))
        .isEqualTo(NodeAnswer.Kind.TRY_AGAIN);
  }

  @Test
  void theAgeOfTheDataIsUnknownOnceEveryNodeHasGoneBack() {
    Dataset snapshot = standby.master().data().copy();
    long saved = snapshot.keys();
    linkStreamsWith(CopyRecord.NONE);
    loseSource();
    long all = standby.master().data().keys();
    assertThat(promoted()).isEqualTo(new PromotedData(all, all, true));

    standby.servers().forEach(SimulatedHost::kill);
    standby.servers().forEach(server -> server.replaceFile(snapshot));
    standby.servers().forEach(server -> server.restart(StartupData.OLD));
    world.run(11_000);
    assertThat(promoted()).isEqualTo(new PromotedData(saved, all, false));

    first(standby).kill();
    first(standby).restart();
    world.run(11_000);
    linkReports(Map.of("link-state", "waiting", "lag-ms", "52000"));
    assertThat(promoted()).isEqualTo(new PromotedData(saved, saved, false));
  }

  private PromotedData promoted() {
    return first(standby).master(standby.name).standby().promoted();
  }

  private void linkStreamsWith(CopyRecord copy) {
    linkReports(Map.of("link-state", "streaming", "lag-ms", "0", "link-copy", copy.toString()));
  }

  @Test
  void onlyAFullSyncEndsTheFindingOfASkippedCommand() {
    CopyRecord firstSync = CopyRecord.seeded(standby.since(), new Position("id", 1));
    standby.servers().get(2).hasSkippedCommands = true;
    world.run(11_000);
    standby.servers().get(2).hasSkippedCommands = false;
    first(standby).kill();
    first(standby).restart();
    world.run(11_000);
    linkStreamsWith(firstSync);
    assertThat(faults(standby)).containsExactly("standby-incomplete");

    standby.changeRole(Kind.STANDBY);
    linkStreamsWith(firstSync);
    assertThat(faults(standby)).contains("standby-incomplete");

    linkStreamsWith(CopyRecord.seeded(standby.since(), new Position("id", 2)));
    assertThat(faults(standby)).doesNotContain("standby-incomplete");
  }

  @Test
  void aSupervisorLearnsOfASkippedCommandFromTheLink() {
    linkStreamsWith(CopyRecord.skipped(standby.since() + 1));
    assertThat(faults(standby))
        .as("from before a loss of all state")
        .doesNotContain("standby-incomplete");

    linkStreamsWith(CopyRecord.skipped(standby.since()));
    assertThat(faults(standby)).contains("standby-incomplete");
  }

  @Test
  void aProxyWithAnotherSourceIsReported() {
    world.run(11_000);
    linkReports("x", Map.of("link-state", "streaming", "lag-ms", "0", "source-run-id", "a"));
    linkReports("y", Map.of("link-state", "idle", "source-run-id", "a"));
    assertThat(faults(standby)).isEmpty();

    linkReports("y", Map.of("link-state", "idle", "source-run-id", "b"));
    assertThat(faults(standby)).containsExactly("standby-wrong-source");

    String own = group(standby).master().node().info().runId();
    linkReports(
        "y",
        Map.of(
            "link-state",
            "idle",
            "source-run-id",
            own,
            "source-replica",
            "1",
            "source-problem",
            "a replica"));
    assertThat(health(standby).findings().get(0).text()).contains("this standby itself");
  }

  @Test
  void aDivergedStandbyGetsNoCommandToPaste() {
    loseSource();
    linkReports(Map.of("link-state", "diverged"));

    assertThat(faults(standby)).containsExactly("standby-diverged");
    assertThat(health(standby).findings().get(0).command()).isEmpty();
  }

  @Test
  void onlyAProvenOrLargeLossOffersAPromotion() {
    loseSource();
    long own = standby.master().data().keys();

    Finding doubt = refusal(SyncVerdict.Refused.UNPROVEN, own - 1);
    assertThat(doubt.text()).contains("cannot tell");
    assertThat(doubt.remedy()).doesNotContain("promote", "--force");

    Finding loss = refusal(SyncVerdict.Refused.OLDER, own - 1);
    assertThat(loss.text()).contains("has lost");
    assertThat(loss.remedy()).containsSubsequence("promote", "--discard").doesNotContain("--force");

    assertThat(refusal(SyncVerdict.Refused.UNRELATED, 3).remedy())
        .containsSubsequence("promote", "--discard --force");
  }

  private Finding refusal(SyncVerdict.Refused why, long sourceKeys) {
    Map<String, String> fields = new HashMap<>(why.fields());
    fields.putAll(
        Map.of(
            "link-state", "diverged", "link-reason", why.text(), "source-keys", "" + sourceKeys));
    linkReports(fields);
    Finding finding = health(standby).findings().get(0);
    assertThat(finding.text())
        .contains(
            "keeps its "
                + standby.master().data().keys()
                + " keys, and the source has "
                + sourceKeys);
    return finding;
  }

  @Test
  void twoPrimariesAreCriticalAtBothSites() {
    sites.checker.discards(); // It would object to a promotion beside a running source.
    sites.promote();
    world.run(11_000);

    assertThat(besidePrimary(standby, source).text())
        .contains("This group became the primary later");
    assertThat(besidePrimary(standby, source).remedy()).doesNotContain("--discard");
    assertThat(besidePrimary(source, standby).text())
        .contains("The other site became the primary later");
    assertThat(besidePrimary(source, standby).severity()).isEqualTo(Finding.Severity.CRITICAL);
  }

  private Finding besidePrimary(SimulatedSite site, SimulatedSite other) {
    Map<String, String> fields =
        new HashMap<>(Generations.report(List.of(other.publishedBy(first(other)))));
    fields.putAll(Map.of("link-state", "idle", "source-run-id", "r", "source-keys", "7"));
    fields.put("source-surveyed-in-epoch", "" + site.since());
    first(site)
        .feed(new Event.ProxyReported(site.name, new ProxyState.Status("x", "p:1", "", 0, 0, 0)));
    first(site)
        .feed(new Event.LinkReported(site.name, "x", LinkStatus.of(fields).orElseThrow(), fields));
    assertThat(faults(site)).containsExactly("standby-two-primaries");
    return health(site).findings().get(0);
  }

  @Test
  void aHeadThatFollowsAnotherAddressIsNotToBePromoted() {
    Endpoint moved = new Endpoint("10.0.3.99", 6390);
    List<String> change = List.of("standby-link", moved.toString());
    first(standby).ask(id -> new Event.Set(id, standby.name, change), reply -> {});
    sites.await("the INFO", () -> health(standby).has("standby-detached"));

    assertThat(health(standby).findings()).noneMatch(f -> f.remedy().contains("NO ONE"));
  }

  /** SENTINEL SET refuses that level, but a configuration file can state it. */
  @Test
  void aLosslessStandbyIsReported() {
    PrimaryView m = group(standby).master();
    PrimaryView lossless =
        new PrimaryView(
            m.name(),
            m.address(),
            m.node(),
            m.configEpoch(),
            m.settings().withWriteSafety(WriteSafety.LOSSLESS),
            m.objectivelyDownSince(),
            m.failover(),
            m.forced(),
            m.guardUnsatisfied(),
            m.promotable(),
            m.replicas(),
            m.peers(),
            m.restraint(),
            m.lastLoss(),
            m.outage(),
            m.eligibility(),
            m.zones(),
            m.ignoredHellos(),
            m.proxies(),
            m.leftAlone(),
            m.rememberedView(),
            m.standby(),
            Optional.empty(),
            Optional.empty());

    HealthReport report =
        HealthChecks.report(first(standby).view(), List.of(lossless), now(), Observations.NONE);

    assertThat(report.masters().get(0).has("standby-lossless")).isTrue();
  }

  @Test
  void aStoppedSourceStaysStoppedEvenWithoutItsRecord() {
    sites.stopSource();
    world.run(11_000);
    linkReports(Map.of("link-state", "streaming", "lag-ms", "0", "source-stopped", "1"));
    assertThat(faults(standby)).containsExactly("standby-unfinished-switchover");
    assertThat(faults(source)).containsExactly("source-stopped");
    assertThat(start(source)).isEqualTo(NodeAnswer.Kind.STOPPED_MASTER);

    source.supervisors.forEach(SimulatedHost::kill);
    source.supervisors.forEach(SimulatedSupervisor::restartWithFirstState);
    world.run(15_000);
    source.servers().subList(1, 3).forEach(SimulatedHost::kill);
    world.run(15_000);

    assertThat(source.roleAt(first(source)).kind()).isEqualTo(Kind.PRIMARY);
    assertThat(health(source).role()).isEqualTo(Kind.STOPPED);
    assertThat(health(source).findings())
        .noneMatch(f -> f.remedy().contains("min-replicas-to-write"));
  }
}
