package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static io.sentinelha.core.sim.fault.HelloForger.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HelloMessage;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.hello.HelloAuth;
import io.sentinelha.core.sim.fault.HelloForger;
import io.sentinelha.core.sim.run.RunOutcome;
import io.sentinelha.core.sim.run.SeedRun;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.health.HelloFindings;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.testkit.Soak;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Authenticated hellos: what a client cannot do, and what the supervisors still can. */
final class SignedHelloTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(5_000);
  private static final int SEEDS = Integer.getInteger("hello.seeds", Soak.choose(15, 1_000));

  private final SimulationRun world = SimulationRun.of(1, 3, 2, SETTINGS);

  private static HelloAuth auth(boolean isRequired, String... secrets) {
    return new HelloAuth(Stream.of(secrets).map(Secret::new).toList(), isRequired);
  }

  private void start(HelloAuth auth) {
    world.supervisors().forEach(supervisor -> supervisor.authenticateHellos(auth));
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
  }

  private SimulatedSupervisor add(HelloAuth auth, List<DurableState.Primary> masters) {
    SimulatedSupervisor added = world.addSupervisor(world.newId(), masters);
    added.authenticateHellos(auth);
    world.begin(added);
    return added;
  }

  private static List<DurableState.Primary> monitoring(SimulatedDataServer master) {
    return List.of(
        new DurableState.Primary(
            MASTER, master.address, Epoch.ZERO, Epoch.ZERO, SETTINGS, List.of(), List.of()));
  }

  private SimulatedDataServer master() {
    return world.server(world.supervisor(1).addressOf(MASTER).orElseThrow()).orElseThrow();
  }

  private void failOver() {
    SimulatedDataServer old = master();
    old.kill();
    world.runUntil("a new master", () -> master() != old && world.allAgreeOn(master()), 30_000);
    old.restart();
    world.run(25_000);
  }

  private static List<Finding> findings(SimulatedSupervisor supervisor) {
    return HelloFindings.ofRejected(supervisor.hellos().rejected(MASTER));
  }

  @Test
  void forgedHellosChangeNothingUnderRandomFaults() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      RunOutcome outcome = SeedRun.withForgedHellos(seed);
      assertThat(outcome.rule()).as(outcome.message()).isEmpty();
    }
  }

  @Test
  void aStandbyAndItsSourceShareASecretUnderRandomFaults() {
    for (long seed = 1; seed <= SEEDS / 3; seed++) {
      RunOutcome outcome = StandbyRun.withForgedHellos(seed);
      assertThat(outcome.rule()).as(outcome.message()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPlainHelloAddsAVoterAndRaisesTheEpochUnlessSignaturesAreRequired(boolean isRequired) {
    start(auth(isRequired, "secret"));
    Endpoint nowhere = new Endpoint("10.9.1.1", 26379);

    master()
        .publish(
            new HelloMessage(nowhere, "f".repeat(40), 7, MASTER, master().address, 0).format());
    world.run(1_000);

    assertThat(world.supervisor(1).peersOf(MASTER)).isEqualTo(isRequired ? 2 : 3);
    assertThat(world.supervisor(1).disk().currentEpoch().value()).isEqualTo(isRequired ? 0 : 7);
  }

  /** One supervisor was stopped for the last hellos of the removed one, so they are new to it. */
  @Test
  void aRemovedSupervisorDoesNotReturnWithItsOldHellos() {
    HelloForger client = new HelloForger(world);
    start(REQUIRED);
    world.supervisor(1).kill();
    world.run(5_000);
    world.supervisor(3).kill();
    world.supervisor(1).restart();
    world.run(1_000);
    for (int n = 1; n <= 2; n++) {
      world.supervisor(n).ask(id -> new Event.Reset(id, List.of(MASTER)), reply -> {});
    }

    for (int i = 0; i < 10; i++) {
      client.repeatAll();
      world.run(1_000);
    }

    assertThat(world.supervisor(1).peersOf(MASTER)).isEqualTo(1);
    assertThat(world.supervisor(2).peersOf(MASTER)).isEqualTo(1);
  }

  /** The IDs stay, so the old hellos are those of known peers, with a later epoch than theirs. */
  @Test
  void oldHellosDoNotMoveTheMasterOfAGroupThatStartedAgain() {
    HelloForger client = new HelloForger(world);
    start(REQUIRED);
    failOver();
    world.supervisors().forEach(SimulatedSupervisor::kill);
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.restartWith(
          new DurableState(
              supervisor.runId(), Epoch.ZERO, DurableState.Identity.DEFAULT, monitoring(master())));
    }
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);

    client.repeatAll();
    world.run(3_000);

    assertThat(world.supervisor(1).persistedState(MASTER).configEpoch()).isZero();
  }

  /** The client also carries the questions and answers, so nonces alone would not stop it. */
  @Test
  void aClientCannotJoinTwoGroupsThatShareTheNameAndTheSecret() {
    start(REQUIRED);
    SimulatedDataServer here = master();
    SimulatedDataServer there =
        new SimulatedDataServer(
            world, MASTER, "other", new Endpoint("10.8.0.1", 6379), Optional.empty());
    HelloForger client = new HelloForger(world);
    world.observe(
        new SimulationObserver() {
          @Override
          public void helloPublished(SimulatedDataServer node, String message) {
            client.publish(node == there ? here : there, message);
          }
        });

    SimulatedSupervisor other = add(REQUIRED, monitoring(there));
    world.run(15_000);

    assertThat(other.peersOf(MASTER)).isZero();
    assertThat(world.supervisor(1).peersOf(MASTER)).isEqualTo(2);
    assertThat(world.supervisor(1).master(MASTER).ignoredHellos()).isEmpty();
  }

  /** Each supervisor forgets its peers, so they must find each other through the servers. */
  @Test
  void aGroupFailsOverAtEveryStepOfTurningItOnChangingTheSecretAndTurningItOff() {
    start(HelloAuth.OFF);
    for (HelloAuth step :
        List.of(
            auth(false, "old"),
            auth(true, "old"),
            auth(true, "old", "new"),
            auth(true, "new", "old"),
            auth(true, "new"),
            auth(false, "new"),
            HelloAuth.OFF)) {
      for (SimulatedSupervisor supervisor : world.supervisors()) {
        supervisor.kill();
        supervisor.authenticateHellos(step);
        supervisor.restart();
        world
            .supervisors()
            .forEach(s -> s.ask(id -> new Event.Reset(id, List.of(MASTER)), reply -> {}));
        world.run(1_000);
        world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);

        failOver();

        assertThat(world.supervisors()).allSatisfy(s -> assertThat(findings(s)).isEmpty());
      }
    }
  }

  @Test
  void aSupervisorThatItsPeersCannotReachLearnsTheNewMasterThroughTheServers() {
    start(REQUIRED);
    for (int n = 1; n <= 2; n++) {
      world.network.cut(world.supervisor(n), world.supervisor(3));
    }

    failOver();

    assertThat(world.supervisor(3).addressOf(MASTER)).contains(master().address);
  }

  @Test
  void aSupervisorThatMayNotVoteLearnsTheNewMasterAndStaysUnknown() {
    start(REQUIRED);
    List<String> ids = world.supervisors().stream().map(SimulatedSupervisor::runId).toList();
    SimulatedSupervisor waiting = world.addSupervisor(world.newId(), monitoring(master()));
    waiting.authenticateHellos(REQUIRED);
    waiting.feed(new Event.Voters(new Electorate(1, Epoch.ZERO, ids, List.of(), 0, false)));
    waiting.begin();
    world.run(5_000);

    failOver();

    assertThat(waiting.addressOf(MASTER)).contains(master().address);
    assertThat(world.supervisor(1).peersOf(MASTER)).isEqualTo(2);
  }

  @Test
  void aWrongSecretIsAFindingOnBothSidesUntilItIsCorrected() {
    start(REQUIRED);
    SimulatedSupervisor wrong = add(auth(true, "mistyped"), monitoring(master()));
    world.run(10_000);

    assertThat(findings(world.supervisor(1)))
        .extracting(Finding::text)
        .containsExactly("the hellos of 10.0.1.4:26379 are signed with another secret");
    assertThat(findings(wrong)).hasSize(3);

    wrong.kill();
    wrong.authenticateHellos(REQUIRED);
    wrong.restart();
    world.runUntil("all know the group", world::isDiscoveryComplete, 15_000);
    world.run(1_000);

    assertThat(findings(world.supervisor(1))).isEmpty();
  }

  @Test
  void aSupervisorWithoutTheSecretJoinsThroughItsLoginAndIsAFinding() {
    start(REQUIRED);
    add(HelloAuth.OFF, monitoring(master()));
    world.run(12_000);

    assertThat(world.isDiscoveryComplete()).isTrue();
    assertThat(findings(world.supervisor(1)))
        .extracting(Finding::text)
        .containsExactly("the hellos of 10.0.1.4:26379 are not signed");
  }

  @Test
  void junkCausesAFewWarningsThatEndWithIt() {
    start(REQUIRED);
    for (int i = 0; i < 1_000; i++) {
      Endpoint sender = new Endpoint("10.9.1.1", 1 + i);
      master().publish(new HelloMessage(sender, "id" + i, 0, MASTER, sender, 0).format());
      master().publish(",,,," + MASTER + ",,, auth1:" + ":".repeat(i % 9));
      world.run(10);
    }

    assertThat(findings(world.supervisor(1)))
        .hasSizeBetween(1, 5)
        .allMatch(finding -> finding.severity() == Finding.Severity.WARNING);
    world.run(11_000);
    assertThat(findings(world.supervisor(1))).isEmpty();
  }

  /** Every restart of a peer adds a sender to the sessions of the others, until they are full. */
  @Test
  void aPeerIsStillAcceptedAndItsCopiesAreNotAfterManyRestarts() {
    HelloForger client = new HelloForger(world);
    start(REQUIRED);
    for (int i = 0; i < 70; i++) {
      world.supervisor(3).kill();
      world.supervisor(3).restart();
      world.run(1_000);
    }
    client.repeatAll();
    world.network.cut(world.supervisor(1), world.supervisor(3));
    world.run(20_000);

    SimulatedSupervisor first = world.supervisor(1);
    assertThat(first.master(MASTER).peers())
        .allMatch(peer -> first.localNow() - peer.heardAt() < 5_000);
  }
}
