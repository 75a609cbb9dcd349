package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.StateChanges;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Supervisors start with their saved state, and a monitor line that now names a replica. */
final class ChangedLineTest extends StockScenario {

  /** No decision here may wait for the master to be silent. */
  private static final PrimarySettings PATIENT = SETTINGS.withDownAfterMillis(30_000);

  /** Redis Sentinel's wait before it corrects a role, and a sync. */
  private static final long CORRECTION_MILLIS = 25_000;

  @Test
  void theSavedMasterStaysIfTheNodeIsItsReplica() {
    SimulatedDataServer saved = startAndStopSupervisors(2, PATIENT);

    restartAll(world.data(3));
    assertThat(isHeldBack(1)).isTrue();
    world.run(500);

    assertThat(world.allAgreeOn(saved)).isTrue();
    assertThat(lines()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"runs", "is dead", "follows", "returns from its snapshot"})
  void aMoveByHandIsFollowed(String savedMaster) {
    SimulatedDataServer saved = startAndStopSupervisors(2, PATIENT);
    SimulatedDataServer named = world.data(3);
    named.setPriority(200);
    named.promoteByHand();
    world.data(2).replicaOf(Optional.of(named.address));
    switch (savedMaster) {
      case "is dead" -> saved.kill();
      case "follows" -> saved.replicaOf(Optional.of(named.address));
      case "returns from its snapshot" -> {
        saved.kill();
        saved.restart();
      }
      default -> {}
    }
    world.run(2_000);

    restartAll(named);

    awaitMaster(named, 500);
    world.run(CORRECTION_MILLIS);
    assertThat(world.allAgreeOn(named)).isTrue();
    assertThat(world.data(2).follows()).contains(named.address);
    assertThat(saved.isRunning() && saved.isMaster()).isFalse();
    assertThat(lines()).isEmpty();
  }

  @Test
  void theLastSupervisorFollowsWithoutAnElectionAndRepointsTheReplica() {
    startAndStopSupervisors(2, PATIENT).kill();
    SimulatedDataServer named = restartAsUnrelatedMaster();

    restart(1, named);

    world.runUntil("it follows", () -> names(1, named), 500);
    world.run(CORRECTION_MILLIS);
    assertThat(world.data(2).follows()).contains(named.address);
    assertThat(events()).noneMatch(event -> event.startsWith("+try-failover"));
  }

  @Test
  void theLastSupervisorFollowsANodeThatIsPromotedOnlyAfterItsStart() {
    startAndStopSupervisors(2, PATIENT).kill();
    world.data(2).kill();
    SimulatedDataServer named = world.data(3);
    restart(1, named);
    world.run(2_000);

    named.promoteByHand();

    world.runUntil("it follows", () -> names(1, named), 11_000);
  }

  @Test
  void theLineWinsBetweenTwoMastersWithoutReplicas() {
    SimulatedDataServer saved = startAndStopSupervisors(1, PATIENT);
    SimulatedDataServer named = world.data(2);
    named.promoteByHand();
    world.run(500);

    restartAll(named);

    awaitMaster(named, 5_000);
    world.runUntil("the former master is a replica", saved::isLinked, CORRECTION_MILLIS);
  }

  @Test
  void supervisorsThatReturnWithTheirServersJoinTheOneThatHasFollowed() {
    SimulatedDataServer saved = startAndStopSupervisors(2, PATIENT);
    SimulatedDataServer named = world.data(3);
    saved.kill();
    world.data(2).kill();
    named.promoteByHand();
    restart(1, named);
    world.run(10_000);

    saved.restart();
    world.data(2).restart();
    world.run(2_000);
    restart(2, named);
    restart(3, named);

    awaitMaster(named, 5_000);
    world.runUntil("the former master is a replica", saved::isLinked, CORRECTION_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSupervisorThatMissedTheChangeLearnsOfItAndRepointsNothing(boolean isSavedMasterDead) {
    SimulatedDataServer saved = startAndStopSupervisors(2, SETTINGS);
    SimulatedDataServer named = world.data(3);
    named.promoteByHand();
    world.data(2).replicaOf(Optional.of(named.address));
    if (isSavedMasterDead) {
      saved.kill();
    }
    world.run(2_000);

    world.supervisor(3).restart();
    restart(1, named);
    restart(2, named);

    awaitMaster(named, CORRECTION_MILLIS);
    assertThat(events())
        .noneMatch(event -> event.startsWith("+convert-to-slave slave " + named.address));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void oneEditedFileDoesNotOverruleTheRunningSupervisors(int replicas) {
    SimulatedDataServer saved = start(replicas, PATIENT);
    SimulatedDataServer named = restartAsUnrelatedMaster();
    world.supervisor(1).kill();

    restart(1, named);

    world.runUntil("it is a replica", named::isLinked, CORRECTION_MILLIS);
    assertThat(world.allAgreeOn(saved)).isTrue();
    assertThat(events()).noneMatch(event -> event.startsWith("+switch-master"));
  }

  @Test
  void anIsolatedSupervisorDoesNotOutvoteHealthyPeers() {
    SimulatedDataServer saved = start(2, PATIENT);
    SimulatedDataServer named = world.data(3);
    world.supervisor(1).kill();
    for (SimulatedHost inside : List.of(named, world.supervisor(1))) {
      List.of(saved, world.data(2), world.supervisor(2), world.supervisor(3))
          .forEach(outside -> world.network.cut(inside, outside));
    }
    restartAsUnrelatedMaster();
    restart(1, named);
    world.runUntil("it follows", () -> names(1, named), 10_000);
    world.run(60_000);

    world.network.heal();

    world.runUntil("all name the saved master", () -> world.allAgreeOn(saved), 10_000);
    world.runUntil("the other is a replica", named::isLinked, CORRECTION_MILLIS);
    assertThat(named.follows()).contains(saved.address);
    assertThat(events())
        .noneMatch(event -> event.startsWith("+convert-to-slave slave " + saved.address));
  }

  @Test
  void aDeadNodeHoldsAPairBackUntilItIsDownAndThenNeitherWinsNorIsErased() {
    SimulatedDataServer named = start(1, PATIENT);
    SimulatedDataServer saved = world.data(2);
    named.isAppendOnly = true;
    named.kill();
    awaitMaster(saved, 35_000);
    world.run(1_000);
    world.supervisors().forEach(SimulatedHost::kill);
    restartAll(named);
    world.run(20_000);
    assertThat(status()).contains("line-undecided");
    world.run(15_000);
    assertThat(names(1, saved)).isTrue();

    named.restart();
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedSupervisor::restart);
    world.run(CORRECTION_MILLIS);

    assertThat(named.isMaster()).isTrue();
    assertThat(names(1, saved)).isTrue();
    assertThat(status()).contains("left-alone");
  }

  @Test
  void theLineWinsIfNoServerAnswers() {
    startAndStopSupervisors(2, SETTINGS);
    world.servers().forEach(SimulatedHost::kill);

    restartAll(world.data(3));

    world.runUntil("it follows", () -> names(1, world.data(3)), FAILOVER_MILLIS);
  }

  @Test
  void aNodeThatHasRestartedEmptyDoesNotWin() {
    startAndStopSupervisors(2, SETTINGS).kill();
    SimulatedDataServer named = world.data(3);
    named.kill();
    named.forgetMaster();
    named.restart(StartupData.EMPTY);

    restartAll(named);

    awaitMaster(world.data(2), 10_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMasterWithItsReplicaStaysAndTheOperatorChooses(boolean keepsNamed) {
    SimulatedDataServer saved = startAndStopSupervisors(2, PATIENT);
    SimulatedDataServer named = restartAsUnrelatedMaster();
    restartAll(named);
    world.run(40_000);

    assertThat(named.isMaster()).isTrue();
    assertThat(names(1, saved)).isTrue();
    assertThat(status())
        .contains(
            "left-alone",
            "it has " + named.data().keys() + " keys",
            "--keep " + saved.address,
            "--keep " + named.address);

    SimulatedDataServer kept = keepsNamed ? named : saved;
    (keepsNamed ? saved : named).replicaOf(Optional.of(kept.address));

    awaitMaster(kept, 15_000);
    world.runUntil("the line is finished", () -> lines().isEmpty(), 5_000);
  }

  @Test
  void aFailoverMeanwhileSparesTheNamedNode() {
    SimulatedDataServer saved = startAndStopSupervisors(2, SETTINGS);
    SimulatedDataServer named = restartAsUnrelatedMaster();
    restartAll(named);
    world.run(5_000);

    saved.kill();
    world.runUntil("the replica takes over", world.data(2)::isMaster, 2 * FAILOVER_MILLIS);
    world.run(20_000);

    assertThat(named.isMaster()).isTrue();
  }

  /** The last server. An append-only file has no replication ID. */
  private SimulatedDataServer restartAsUnrelatedMaster() {
    SimulatedDataServer node = world.data(world.servers().size());
    node.isAppendOnly = true;
    node.kill();
    node.forgetMaster();
    node.restart();
    return node;
  }

  private SimulatedDataServer startAndStopSupervisors(int replicas, PrimarySettings settings) {
    SimulatedDataServer master = start(replicas, settings);
    world.supervisors().forEach(SimulatedHost::kill);
    return master;
  }

  private void restartAll(SimulatedDataServer named) {
    IntStream.rangeClosed(1, 3).forEach(supervisor -> restart(supervisor, named));
  }

  private void restart(int number, SimulatedDataServer named) {
    SimulatedSupervisor supervisor = world.supervisor(number);
    LineChange line = new LineChange(LineChange.Stage.OPEN, named.address);
    supervisor.restartWith(StateChanges.changeLine(supervisor.disk(), MASTER, line));
  }

  private boolean isHeldBack(int supervisor) {
    return world.supervisor(supervisor).master(MASTER).heldBackBy().isPresent();
  }

  private boolean names(int supervisor, SimulatedDataServer node) {
    return world.supervisor(supervisor).addressOf(MASTER).equals(Optional.of(node.address));
  }

  private List<LineChange> lines() {
    return world.supervisors().stream()
        .flatMap(supervisor -> supervisor.disk().primaries().get(0).lineChange().stream())
        .toList();
  }
}
