package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PromotionRisk;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.SyncVerdict.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Maintenance needs no operator, and an operator's command erases only what it has shown. */
final class StandbyLineageTest {

  private final TwoSites sites = new TwoSites(new SimulationRun(1), false).start();
  private final SimulationRun world = sites.world;
  private final SimulatedSite source = sites.source;
  private final SimulatedSite standby = sites.standby;
  private final SiteDisasters disasters = new SiteDisasters(sites);

  private void switchOver(SimulatedSite site) {
    SimulatedDataServer former = site.master();
    site.switchOver(site.supervisors.get(0));
    sites.await("the switchover", () -> site.master() != former && site.isHealthy());
  }

  private void restart(List<SimulatedSupervisor> supervisors) {
    supervisors.forEach(SimulatedHost::kill);
    supervisors.forEach(SimulatedHost::restart);
    world.run(3_000);
  }

  private void whileStandbyIsOff(Runnable work) {
    world.run(3_000);
    standby.servers().forEach(server -> server.isAppendOnly = true);
    standby.hosts().forEach(SimulatedHost::kill);
    sites.link.kill();
    work.run();
    standby.servers().forEach(server -> server.restart(StartupData.DATA));
    standby.supervisors.forEach(SimulatedHost::restart);
    sites.link.restart();
  }

  private void restartSource(StartupData with) {
    source.servers().forEach(SimulatedHost::kill);
    source.servers().forEach(server -> server.restart(with));
    world.run(5_000);
    sites.await("the source", source::isHealthy);
  }

  @Test
  void theStandbyFollowsAfterSwitchoversThatItsLinkHasMissed() {
    sites.link.kill();
    for (int i = 0; i < 3; i++) {
      switchOver(source);
    }
    restart(source.supervisors);
    sites.link.restart();

    sites.await("the sync", sites::isCurrent);
  }

  @Test
  void aStandbyThatHasForgottenItsOffsetFollowsAfterSwitchovers() {
    whileStandbyIsOff(() -> {
      switchOver(source);
      switchOver(source);
    });

    sites.await("the sync", sites::isCurrent);
  }

  @Test
  void itRefusesAReplicaThatWasOverAMinuteBehind() {
    world.run(3_000);
    SimulatedDataServer old = source.servers().get(2);
    world.allHosts().stream()
        .filter(host -> host != old)
        .forEach(host -> world.network.cut(old, host));
    world.run(80_000);
    whileStandbyIsOff(() -> {
      world.network.heal();
      old.promoteByHand();
      source.servers().subList(0, 2).forEach(s -> s.replicaOf(Optional.of(old.address)));
      sites.await("the source", () -> source.master() == old && source.isHealthy());
    });

    sites.await("the refusal", sites::isDiverged);
    assertThat(sites.link.lastVerdict).contains(Refused.OLDER);
  }

  @Test
  void itFollowsOneFailoverOfASourceThatPublishesNothing() {
    sites.link.isSourcePublishing = false;
    whileStandbyIsOff(() -> switchOver(source));

    sites.await("the sync", sites::isCurrent);
  }

  @Test
  void aSourceThatMayBeIntactIsNotSaidToHaveLostWrites() {
    whileStandbyIsOff(() -> restartSource(StartupData.DATA));

    sites.await("the refusal", sites::isDiverged);
    assertThat(sites.link.lastVerdict).contains(Refused.UNPROVEN);
  }

  @Test
  void aSwitchoverDoesNotHideARestartFromAnOldSnapshot() {
    whileStandbyIsOff(() -> {
      restartSource(StartupData.OLD);
      switchOver(source);
    });
    long keys = standby.master().data().keys();
    world.run(15_000);

    assertThat(sites.isDiverged()).isTrue();
    assertThat(standby.master().data().keys()).isEqualTo(keys);
  }

  @Test
  void theConsentToDiscardDoesNotCoverASourceThatReturnsEmpty() {
    disasters.loseSourceWhileSeeding(500);
    restart(standby.supervisors);
    assertThat(sites.isDiverged()).isTrue();

    sites.follow();
  }

  @Test
  void theConsentToDiscardOutlastsSwitchoversAtTheSource() {
    sites.link.kill();
    world.run(2_000);
    sites.beginFollow();
    switchOver(source);
    switchOver(source);
    sites.link.restart();

    sites.await("the sync", sites::isCurrent);
  }

  @Test
  void aPromotionTakesTheFormerHeadThatHasReturnedWithAllData() {
    disasters.promoteBesideFullerCopy(5_000);
  }

  @Test
  void copiesThatCannotBeRankedAreAConflict() {
    SimulatedDataServer fullest = standby.master();
    assertThat(risk()).isEqualTo(PromotionRisk.NONE);
    disasters.leaveStaleHead(5_000);
    String shown = fullest.address + " (" + fullest.data().keys() + " keys)";
    assertThat(risk().conflict()).isEmpty();
    assertThat(risk().warning()).contains(shown + " has later data");

    restart(standby.supervisors);

    assertThat(risk().conflict())
        .contains("keeps the data of " + standby.master().address, "erases that of " + shown);
  }

  @Test
  void aPromotionWarnsThatTheFullestCopyIsDown() {
    SimulatedDataServer fullest = standby.master();
    disasters.leaveStaleHead(5_000);
    fullest.kill();
    world.run(2_000);

    assertThat(risk().warning()).contains("may lack some", fullest.address + " is down");
  }

  private PromotionRisk risk() {
    return standby.supervisors.get(0).master(standby.name).standby().promotion();
  }

  @Test
  void theLastSupervisorOfAPrimaryForcesAFailover() {
    disasters.forceWithLastSupervisor(0, true);
  }

  @Test
  void theLastSupervisorOfAStandbyPromotesNothingAfterLosingItsState() {
    SimulatedSupervisor last = standby.supervisors.get(0);
    DurableState saved = last.disk();
    DurableState.Primary m = saved.primaries().get(0);
    DurableState.Primary withoutRole =
        new DurableState.Primary(
            m.name(),
            m.address(),
            m.configEpoch(),
            m.leaderEpoch(),
            m.settings(),
            m.replicas(),
            m.peers());
    standby.master().kill();
    standby.supervisors.forEach(SimulatedHost::kill);
    last.restartWith(
        new DurableState(
            saved.myId(), saved.currentEpoch(), saved.identity(), List.of(withoutRole)));
    world.run(3_000);
    List<EngineReply> replies = new ArrayList<>();

    last.ask(id -> new Event.ForceFailover(id, standby.name), replies::add);
    world.run(5_000);

    assertThat(standby.servers()).noneMatch(SimulatedDataServer::isMaster);
    assertThat(replies.toString()).contains("NOQUORUM", "standby-link");
  }

  @Test
  void replicasFromAppendOnlyFilesTakeOverWhileTheLinkIsDown() {
    source.hosts().forEach(SimulatedHost::powerOff);
    world.run(15_000);
    SimulatedDataServer former = standby.master();
    for (SimulatedDataServer replica : standby.servers().subList(1, 3)) {
      replica.isAppendOnly = true;
      replica.kill();
      replica.restart(StartupData.DATA);
    }
    world.run(3_000);

    standby.switchOver(standby.supervisors.get(0));

    sites.await("a new head", () -> standby.master() != former && standby.allReport(Kind.STANDBY));
  }

  @Test
  void theSourcesNewWritesAreNoLossOfTheStandby() {
    List<Notice> losses = new ArrayList<>();
    world.observe(
        new SimulationObserver() {
          @Override
          public void announced(SimulatedSentinel who, Notice notice) {
            if (notice.event().equals("+loss") && standby.supervisors.contains(who)) {
              losses.add(notice);
            }
          }
        });
    switchOver(standby);
    standby.master().kill();
    standby.master().restart(StartupData.EMPTY);
    world.run(30_000);

    assertThat(losses).isEmpty();
  }
}
