package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator did to the servers stands. */
final class ManualRoleChangeTest extends StockScenario {

  @Test
  void aNodeThatWasPromotedWhileTheMasterWorkedDoesNotCostAReplicaItsPriority() {
    SimulatedDataServer master = start(3, SETTINGS);
    SimulatedDataServer preferred = world.data(3);
    preferred.setPriority(1);
    world.run(11_000);
    world.network.cut(master, preferred);
    world.run(300);
    world.data(2).promoteByHand();
    world.run(1_000);

    master.kill();

    awaitMaster(preferred, 2 * FAILOVER_MILLIS);
  }

  @Test
  void aMasterThatImportsFromAnotherServerIsLeftAloneAsLongAsByRedisSentinel() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.addGroup("outside", 0);
    master.replicaOf(Optional.of(world.dataOf("outside").get(0).address));

    world.run(SETTINGS.downAfterMillis() + 20_000);
    assertThat(events()).noneMatch(e -> e.startsWith("+sdown master"));
    world.run(DELAY_MILLIS);
    assertThat(events()).noneMatch(e -> e.startsWith("+try-failover"));
  }

  @Test
  void anImportThroughAnotherNodeOfTheGroupIsLeftAloneToo() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.addGroup("outside", 0);
    world.data(2).replicaOf(Optional.of(world.dataOf("outside").get(0).address));
    master.replicaOf(Optional.of(world.data(2).address));

    world.run(SETTINGS.downAfterMillis() + 20_000);

    assertThat(events()).noneMatch(e -> e.startsWith("+selected-slave"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theNodeFromWhichAllOthersReplicateIsAdoptedWhateverItsPriority(boolean masterIsDead) {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer chosen = world.data(3);
    chosen.setPriority(0);
    world.run(11_000);
    chosen.promoteByHand();
    if (masterIsDead) {
      master.kill();
    }
    world.data(masterIsDead ? 2 : 1).replicaOf(Optional.of(chosen.address));

    awaitMaster(chosen, 10_000 + FAILOVER_MILLIS);
    assertThat(world.data(2).promotions).isZero();
  }

  @Test
  void aMasterInACycleGetsItsRoleBackIfItsReplicaLacksWrites() {
    SimulatedDataServer master = start(1, SETTINGS);
    cutReplicas();
    int write = world.newWrite();
    master.write(write);
    master.replicaOf(Optional.of(world.data(2).address));

    world.run(10_000 + 2 * FAILOVER_MILLIS);
    world.network.heal();
    world.run(5_000);

    assertThat(master.isMaster()).isTrue();
    assertThat(world.data(2).data().contains(write)).isTrue();
  }
}
