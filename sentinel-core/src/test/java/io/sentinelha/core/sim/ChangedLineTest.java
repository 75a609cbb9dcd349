package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Supervisors start with their saved state, and a monitor line that now names a replica. */
final class ChangedLineTest extends StockScenario {

  /** No decision here may wait for the master to be silent. */
  private static final PrimarySettings PATIENT = SETTINGS.withDownAfterMillis(30_000);

  private final List<EngineReply> decisions = new ArrayList<>();

  @Test
  void theSavedMasterStaysIfTheNodeIsItsReplica() {
    SimulatedDataServer saved = startAndStopSupervisors(PATIENT);

    restartAll(world.data(3));
    world.run(FAILOVER_MILLIS);

    assertThat(world.allAgreeOn(saved)).isTrue();
    assertThat(decisions).hasSize(3);
  }

  @Test
  void aPromotedNodeThatAnswersLateNeitherWinsNorIsErased() {
    SimulatedDataServer saved = startAndStopSupervisors(SETTINGS);
    SimulatedDataServer named = world.data(3);
    named.promoteByHand();
    named.write(world.newWrite());
    named.pause();
    restartAll(named);
    world.run(5_000);

    named.resume();
    world.run(30_000);

    assertThat(named.isMaster()).isTrue();
    assertThat(world.supervisor(1).addressOf(MASTER)).contains(saved.address);
    assertThat(status()).contains("left-alone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"runs", "is dead", "follows"})
  void aNodeThatWasPromotedByHandWins(String savedMaster) {
    SimulatedDataServer saved = startAndStopSupervisors(PATIENT);
    SimulatedDataServer named = world.data(3);
    named.setPriority(200);
    named.promoteByHand();
    if (savedMaster.equals("is dead")) {
      saved.kill();
    } else if (savedMaster.equals("follows")) {
      saved.replicaOf(Optional.of(named.address));
    }
    world.run(500);

    restartAll(named);

    awaitMaster(named, 2 * FAILOVER_MILLIS);
    world.run(5_000);
    assertThat(world.data(2).follows()).contains(named.address);
    assertThat(decisions).hasSize(3);
  }

  @Test
  void oneEditedFileDoesNotOverruleTheRunningSupervisors() {
    SimulatedDataServer saved = start(2, PATIENT);
    SimulatedDataServer named = world.data(3);
    named.kill();
    named.forgetMaster();
    named.restart(); // Its snapshot makes it look promoted.
    world.supervisor(1).kill();

    restart(world.supervisor(1), named);

    world.runUntil("it is a replica", named::isLinked, 15_000);
    world.run(FAILOVER_MILLIS);
    assertThat(world.allAgreeOn(saved)).isTrue();
    assertThat(world.supervisor(1).master(MASTER).node().isDown()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theOperatorChoosesBetweenTwoMastersThatCannotBeCompared(boolean keepsNamed) {
    SimulatedDataServer saved = startAndStopSupervisors(PATIENT);
    SimulatedDataServer named = restartAsUnrelatedMaster();
    restartAll(named);
    world.run(40_000);

    assertThat(named.isMaster()).isTrue();
    assertThat(world.supervisor(1).addressOf(MASTER)).contains(saved.address);
    assertThat(decisions).isEmpty();
    assertThat(status())
        .contains(
            "left-alone",
            "it has " + named.data().keys() + " keys",
            "REPLICAOF " + saved.address.hostAndPort(),
            "REPLICAOF " + named.address.hostAndPort());

    SimulatedDataServer kept = keepsNamed ? named : saved;
    (keepsNamed ? saved : named).replicaOf(Optional.of(kept.address));

    awaitMaster(kept, 15_000);
    world.runUntil("the line is decided", () -> decisions.size() == 3, 5_000);
  }

  @Test
  void aFailoverMeanwhileSparesTheNamedNode() {
    SimulatedDataServer saved = startAndStopSupervisors(SETTINGS);
    SimulatedDataServer named = restartAsUnrelatedMaster();
    restartAll(named);
    world.run(3_000);

    saved.kill();
    world.runUntil("the replica takes over", world.data(2)::isMaster, 2 * FAILOVER_MILLIS);
    world.run(20_000);

    assertThat(named.isMaster()).isTrue();
  }

  /** An append-only file has no replication ID. */
  private SimulatedDataServer restartAsUnrelatedMaster() {
    SimulatedDataServer node = world.data(3);
    node.isAppendOnly = true;
    node.kill();
    node.forgetMaster();
    node.restart();
    return node;
  }

  private SimulatedDataServer startAndStopSupervisors(PrimarySettings settings) {
    SimulatedDataServer master = start(2, settings);
    world.supervisors().forEach(SimulatedHost::kill);
    return master;
  }

  private void restartAll(SimulatedDataServer named) {
    world.supervisors().forEach(supervisor -> restart(supervisor, named));
  }

  private void restart(SimulatedSupervisor supervisor, SimulatedDataServer named) {
    supervisor.restart();
    supervisor.ask(id -> new Event.MonitorLineChanged(id, MASTER, named.address), decisions::add);
  }
}
