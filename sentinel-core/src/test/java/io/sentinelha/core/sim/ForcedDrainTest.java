package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/** SENTINEL FAILOVER does not replace a working master by a replica that lacks its writes. */
final class ForcedDrainTest extends StockScenario {

  private static final String KEPT = "-failover-abort-slave-behind";

  private int write;

  /** The replicas still report their links as up. */
  private SimulatedDataServer aheadOfItsReplicas() {
    SimulatedDataServer master = start(2, SETTINGS);
    cutReplicas();
    write = world.newWrite();
    master.write(write);
    return master;
  }

  @Test
  void aWorkingMasterStaysIfNoReplicaCatchesUp() {
    SimulatedDataServer master = aheadOfItsReplicas();

    force();
    world.run(FAILOVER_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(world.servers()).allMatch(server -> server.promotions == 0);
    assertThat(events())
        .filteredOn(e -> e.startsWith(KEPT))
        .singleElement()
        .asString()
        .contains("lacks", "Try again", "'sentinel failover p --keep ");
    assertThat(world.supervisor(1).failoverRecords)
        .last()
        .extracting(Account::toString)
        .asString()
        .contains("no replica had all its writes", "--keep");
  }

  @Test
  void writesResumeAfterTheAbortAndALaterAttemptSucceeds() {
    SimulatedDataServer master = aheadOfItsReplicas();
    force();
    world.runUntil("it aborts", () -> events().stream().anyMatch(e -> e.startsWith(KEPT)), 1_000);
    world.run(50);
    assertThat(master.write(world.newWrite())).isEqualTo(SimulatedDataServer.WriteResult.TAKEN);

    world.network.heal();
    world.run(12_000);
    force();

    awaitAnotherMaster(FAILOVER_MILLIS);
    assertThat(world.servers()).allMatch(server -> server.data().contains(write));
  }

  @Test
  void aMasterThatDiesAfterTheAbortIsReplacedWithoutBackoff() {
    SimulatedDataServer master = aheadOfItsReplicas();
    force();
    world.run(700);

    master.kill();

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  @Test
  void theReplicaThatCatchesUpTakesOverIfThePreferredOneDoesNot() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.data(2).setPriority(1);
    world.run(11_000);
    world.network.cut(world.data(2), master);
    master.write(world.newWrite());

    force();

    awaitMaster(world.data(3), FAILOVER_MILLIS);
  }

  @Test
  void aReplicaThatMayNotBePromotedDoesNotCount() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.data(3).setPriority(0);
    world.run(11_000);
    world.network.cut(world.data(2), master);
    master.write(world.newWrite());

    force();
    world.run(FAILOVER_MILLIS);

    assertThat(world.allAgreeOn(master)).isTrue();
    assertThat(events()).anyMatch(e -> e.startsWith(KEPT));
  }

  @Test
  void anOperatorWhoNamesTheCopyToKeepOverrulesIt() {
    SimulatedDataServer master = aheadOfItsReplicas();
    SimulatedDataServer kept = world.data(3);

    world.supervisor(1).ask(id -> new Event.KeepCopy(id, MASTER, kept.address), reply -> {});

    awaitMaster(kept, FAILOVER_MILLIS);
    world.runUntil("the master is demoted", () -> !master.isMaster(), FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatHangsIsReplaced() {
    aheadOfItsReplicas().pause();

    force();

    world.runUntil("a replica is promoted", this::isReplicaPromoted, 800);
  }

  @Test
  void aMasterThatDiesDuringThePauseIsReplaced() {
    SimulatedDataServer master = aheadOfItsReplicas();
    force();
    world.run(100);

    master.kill();

    world.runUntil("a replica is promoted", this::isReplicaPromoted, 700);
    assertThat(events()).noneMatch(e -> e.startsWith(KEPT));
  }

  @Test
  void withoutThePauseTheMasterIsReplacedAsUnderRedisSentinel() {
    aheadOfItsReplicas();
    List<String> option = List.of("failover-pauses-writes", "no");
    world.supervisor(1).ask(id -> new Event.Set(id, MASTER, option), reply -> {});

    force();

    awaitAnotherMaster(FAILOVER_MILLIS);
  }

  private boolean isReplicaPromoted() {
    return world.servers().stream().anyMatch(server -> server.promotions > 0);
  }
}
