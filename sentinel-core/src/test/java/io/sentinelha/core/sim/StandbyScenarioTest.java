package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.SyncVerdict.Refused;
import io.sentinelha.testkit.Computes;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Scripted faults of a standby and its source. {@link StandbyChecker} watches every one. */
@Computes
final class StandbyScenarioTest {

  private final TwoSites sites = new TwoSites(new SimulationRun(1), false).start();
  private final SimulationRun world = sites.world;
  private final SimulatedSite source = sites.source;
  private final SimulatedSite standby = sites.standby;

  @Test
  @Slow
  void noSeedViolatesAnInvariant() {
    assertThat(
            LongStream.rangeClosed(1, Soak.count("standby.seeds", 100, 10_000))
                .parallel()
                .mapToObj(StandbyRun::of)
                .filter(outcome -> !outcome.hasPassed())
                .map(RunOutcome::message))
        .isEmpty();
  }

  @Test
  void aSourceThatIsRebuiltEmptyLeavesTheStandbyItsData() {
    world.run(3_000);
    source.servers().forEach(SimulatedHost::kill);
    world.run(500);
    long keys = standby.master().data().keys();
    source.servers().forEach(server -> server.restart(StartupData.EMPTY));

    sites.await("the refusal", sites::isDiverged);

    assertThat(sites.link.lastVerdict).contains(Refused.UNRELATED);
    assertThat(standby.servers()).allMatch(server -> server.data().keys() == keys);
  }

  /** The link's last survey still shows the server's former data. */
  @Test
  void aSourceThatRestartsEmptyBetweenTwoSurveysErasesNothing() {
    for (int phase = 0; phase < 1_000; phase += 250) {
      TwoSites idle = new TwoSites(new SimulationRun(1), false).start();
      idle.stopSource();
      SimulatedDataServer master = idle.source.master();
      idle.source.servers().stream().filter(s -> s != master).forEach(SimulatedHost::kill);
      idle.world.run(5_000 + phase);
      long keys = idle.standby.master().data().keys();

      master.kill();
      master.restart(StartupData.EMPTY);
      idle.world.run(5_000);

      assertThat(idle.standby.master().data().keys()).isPositive().isEqualTo(keys);
    }
  }

  /** The survey then has the master's former data, and no replica that is ready. */
  @Test
  void aSourceThatRestartsEmptyDuringASurveyErasesNothing() {
    // The replicas are ready again before the checker's next sample.
    world.configureReplication(6_000, 1, 1_000);
    world.run(6_000);
    long keys = standby.master().data().keys();
    SimulatedDataServer master = source.master();
    List<SimulatedDataServer> used = new ArrayList<>();
    world.observe(
        new SimulationObserver() {
          private boolean hasRestarted;

          @Override
          public void surveyed(SimulatedDataServer server) {
            if (server != master && !hasRestarted) {
              hasRestarted = true;
              source.servers().forEach(SimulatedHost::kill);
              source.servers().forEach(any -> any.restart(StartupData.EMPTY));
            }
          }

          @Override
          public void linked(SimulatedDataServer server) {
            used.add(server);
          }
        });

    sites.await("the refusal", sites::isDiverged);

    assertThat(used).containsExactly(master);
    assertThat(standby.servers()).allMatch(server -> server.data().keys() >= keys);
  }

  /** Under its new replication ID, the head's offset says nothing about the source's history. */
  @Test
  void aHeadThatWasPromotedByHandGetsNoOlderCopyFromALaggingReplica() {
    for (int phase = 0; phase < 1_000; phase += 125) {
      TwoSites run = new TwoSites(new SimulationRun(1), false).start();
      SimulatedDataServer master = run.source.master();
      SimulatedDataServer head = run.standby.master();
      List<SimulatedDataServer> replicas =
          run.source.servers().stream().filter(server -> server != master).toList();
      replicas.forEach(SimulatedHost::kill);
      run.world.run(4_000); // The link moves to the master.
      replicas.forEach(replica -> replica.restart(StartupData.DATA));
      run.await("the replicas", run::isCurrent);
      run.world.run(2_000 + phase);

      replicas.forEach(replica -> run.world.network.cut(replica, master));
      run.world.run(200);
      int write = run.accepted.length() - 1;
      run.world.run(20);
      assertThat(head.data().contains(write)).isTrue();
      head.promoteByHand();
      run.world.run(3_000);

      assertThat(head.data().contains(write)).isTrue();
      run.world.network.heal();
      run.await("the sync", run::isCurrent);
    }
  }

  @Test
  void theStandbyFollowsAFailoverThatLosesTheLastWrites() {
    sites.link.isSourcePublishing = false;
    world.run(3_000);
    SimulatedDataServer former = source.master();
    List<SimulatedHost> apart =
        List.of(former, List.copyOf(sites.link.sessions.values()).get(0).server());
    source.hosts().stream()
        .filter(host -> !apart.contains(host))
        .forEach(host -> apart.forEach(lost -> world.network.cut(lost, host)));
    world.run(500);
    int lostWrite = sites.accepted.length() - 1;
    world.run(200);
    assertThat(standby.master().data().contains(lostWrite)).isTrue();
    sites.await("the failover", () -> source.master() != former);

    world.network.heal();
    sites.await("the full sync", sites::isCurrent);

    assertThat(standby.master().data().contains(lostWrite)).isFalse();
  }

  @Test
  void theLinkDoesNotReturnToAReplicaThatHasBecomeAGuardedMaster() {
    for (int phase = 0; phase < 2_500; phase += 250) {
      TwoSites guarded = new TwoSites(new SimulationRun(1), true).start();
      guarded.world.run(6_000);
      guarded.link.sessions.values().forEach(session -> session.server().setPriority(1));
      guarded.world.run(11_000);
      // The head reconnects by a survey from before the promotion.
      guarded.link.kill();
      guarded.link.restart();
      guarded.world.run(phase);
      SimulatedDataServer former = guarded.source.master();

      guarded
          .source
          .supervisors
          .get(0)
          .ask(id -> new Event.ForceFailover(id, guarded.source.name), reply -> {});
      guarded.await("the failover", () -> guarded.source.master() != former && guarded.isCurrent());

      assertThat(guarded.link.sessions.values()).noneMatch(session -> session.server().isMaster());
    }
  }

  @Test
  void aStoppedSourceStaysStoppedInAFailover() {
    TwoSites guarded = new TwoSites(new SimulationRun(1), true).start();
    guarded.stopSource();
    guarded.world.run(3_000);
    SimulatedDataServer former = guarded.source.master();

    former.kill();
    for (int millis = 0; millis < 10_000; millis++) {
      guarded.world.run(1);
      assertThat(guarded.source.servers()).allMatch(s -> s == former || s.guard().isStopped());
    }

    assertThat(guarded.source.master()).isNotSameAs(former);
  }

  @Test
  void aHeadIsReplacedAndPromotedWhileTheSourceHasLongBeenDown() {
    source.hosts().forEach(SimulatedHost::powerOff);
    world.run(120_000);
    SimulatedDataServer former = standby.master();
    former.kill();
    sites.await("a new head", () -> standby.master() != former && isSettled());
    assertThat(standby.master().follows()).contains(standby.linkAddress);

    sites.promote();

    assertThat(standby.master().isMaster()).isTrue();
  }

  private boolean isSettled() {
    return standby.allReport(Kind.STANDBY);
  }

  /** The second leader's INFO of the head is from before the promotion, that of a replica not. */
  @Test
  void aRepeatedPromotionLeavesThePromotedHeadInPlace() {
    world.run(3_000);
    SimulatedDataServer head = standby.master();
    SimulatedSupervisor second = standby.supervisors.get(1);
    world.network.cut(second, head);
    world.run(300);
    source.hosts().forEach(SimulatedHost::powerOff);
    world.run(50);
    for (SimulatedDataServer replica : standby.servers()) {
      if (replica != head) {
        // A promotion disconnects the replicas too, but only for a moment.
        world.network.cut(replica, head);
        replica.replication().stopFollowing();
      }
    }
    sites.checker.mayPromote(true);
    standby.request(standby.supervisors.get(0), Kind.PRIMARY, standby.version());
    world.run(150);
    assertThat(head.isMaster()).isTrue();
    second.feed(new Event.Refresh(standby.name, 0));
    world.run(30);

    standby.request(second, Kind.PRIMARY, standby.version());
    world.run(150);
    world.network.heal();
    world.run(5_000);

    assertThat(standby.master()).isSameAs(head);
  }

  @Test
  void aPromotionTakesTheReplicaThatHasMoreThanARestartedHead() {
    world.run(3_000);
    SimulatedDataServer head = standby.master();
    source.hosts().forEach(SimulatedHost::powerOff);
    world.run(200);
    long offset = head.data().offset();
    head.kill();
    head.restart(StartupData.OLD);
    assertThat(head.data().offset()).isLessThan(offset);
    world.run(5_000);

    sites.promote();

    assertThat(standby.master().data().history().forkedAt() - 1).isEqualTo(offset);
  }

  @Test
  void supervisorsThatHaveAllLostTheirStateKeepTheStandbyOne() {
    standby.supervisors.forEach(SimulatedHost::kill);
    standby.supervisors.forEach(SimulatedSupervisor::restartWithFirstState);
    world.run(15_000);
    SimulatedDataServer former = standby.master();

    standby.supervisors.get(0).ask(id -> new Event.ForceFailover(id, standby.name), reply -> {});

    sites.await("a new head", () -> standby.master() != former && sites.isCurrent());
    assertThat(standby.allReport(Kind.STANDBY)).isTrue();
  }

  @Test
  void supervisorsWithAStateFromBeforeTheSwitchoverEraseNothing() {
    List<DurableState> backups =
        standby.supervisors.stream().map(SimulatedSupervisor::disk).toList();
    sites.stopSource();
    sites.promote();
    world.run(3_000);
    int write = sites.accepted.length() - 1;
    world.run(100);

    standby.supervisors.forEach(SimulatedHost::kill);
    sites.checker.discards(); // It would object to the restored role.
    for (int i = 0; i < backups.size(); i++) {
      standby.supervisors.get(i).restartWith(backups.get(i));
    }
    world.run(20_000);

    assertThat(standby.servers()).allMatch(server -> server.data().contains(write));
    assertThat(sites.link.lastVerdict).contains(Refused.STOPPED);
    sites.promote();
    assertThat(standby.master().data().contains(write)).isTrue();
  }

  @Test
  void supervisorsThatHaveLostTheLinkWithTheirStateLearnItFromAProxy() {
    standby.supervisors.forEach(SimulatedHost::kill);
    standby.supervisors.forEach(
        supervisor -> supervisor.restartWith(standby.withoutLink(supervisor)));
    ProxyState.Status proxy = new ProxyState.Status("x", "10.0.3.9:6379", "", 0, 0, 0);
    Map<String, String> link = Map.of("link-state", "idle", "link-ports", "6390");

    for (int second = 0; second < 40; second++) {
      for (SimulatedSupervisor supervisor : standby.supervisors) {
        supervisor.feed(new Event.ProxyReported(standby.name, proxy));
        supervisor.feed(
            new Event.LinkReported(standby.name, "x", LinkStatus.of(link).orElseThrow()));
      }
      world.run(1_000);
    }

    assertThat(standby.allReport(Kind.STANDBY)).isTrue();
    assertThat(sites.isCurrent()).isTrue();
  }

  @Test
  void aSupervisorThatHasLostItsStateDoesNotResumeAStoppedSource() {
    TwoSites guarded = new TwoSites(new SimulationRun(1), true).start();
    guarded.stopSource();
    guarded.accepted.clear();
    List<SimulatedSupervisor> supervisors = guarded.source.supervisors;

    supervisors.forEach(SimulatedHost::kill);
    supervisors.get(0).restartWithFirstState();
    guarded.world.run(10_000);

    assertThat(guarded.accepted.isEmpty()).isTrue();
  }

  /** The hello with the promotion's epoch comes through the nodes, before the role record. */
  @Test
  void anAbortFromASupervisorThatMissedThePromotionChangesNothing() {
    SimulatedSupervisor late = standby.supervisors.get(2);
    sites.stopSource();
    standby.supervisors.subList(0, 2).forEach(peer -> world.network.cut(late, peer));
    sites.checker.mayPromote(true);
    standby.request(standby.supervisors.get(0), Kind.PRIMARY, standby.version());
    world.run(900);
    sites.await(
        "the epoch", () -> late.master(standby.name).configEpoch().value() == standby.since());
    assertThat(standby.roleAt(late).kind()).isEqualTo(Kind.STANDBY);
    long version = standby.roleAt(late).version();

    world.network.heal();
    sites.await("the record", () -> standby.allReport(Kind.PRIMARY));
    standby.request(late, Kind.STANDBY, version);
    world.run(10_000);

    assertThat(standby.allReport(Kind.PRIMARY)).isTrue();
  }
}
