package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets and removals in a lossless group of Redis servers, whose known nodes are its quorum. */
final class StockMembersTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  @BeforeEach
  void start() {
    for (SimulatedDataServer server : world.servers()) {
      server.isAlwaysRedis = true;
      server.isAppendOnly = true;
      server.syncsEveryWrite = true;
      server.startsWithoutRole = true;
    }
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(first);
    world.run(3_000);
    group.forgetEvents();
  }

  @Test
  void replicasThatAreDownDuringAResetGetTheirRolesBack() {
    stop(second);
    stop(third);
    resetAll();
    world.run(3_000);

    group.assertRecovers();
  }

  @Test
  void aResetWhileAllServersAreDownKeepsTheGroup() {
    world.servers().forEach(SimulatedHost::kill);
    world.run(3_000);
    resetAll();
    world.run(3_000);

    group.assertRecovers();
  }

  @Test
  void aMasterThatDiesJustAfterAResetIsReplaced() {
    resetAll();
    first.kill();

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }

  @Test
  void aResetDoesNotMakeALaggingReplicaAQuorum() {
    stopTheOnlyReplicaWithAWrite();
    resetAll();
    world.run(2_500);
    world.isolate(first);

    assertWaitsAndRecovers();
  }

  @Test
  void aReplicaThatHasCopiedALaggingOneIsNoWitness() {
    group.writeWithout(first, third);
    second.replicaOf(Optional.of(third.address));
    world.runUntil("it has lost the write", () -> !group.writes.missingOn(second).isEmpty(), 5_000);
    world.isolate(first);

    assertWaitsAndRecovers();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void suchAReplicaIsNoWitnessIfOnlyOneSupervisorReachesIt(int reaching) {
    group.writeWithout(first, third);
    List<SimulatedSupervisor> others =
        world.supervisors().stream().filter(s -> s != world.supervisor(reaching)).toList();
    others.forEach(supervisor -> world.network.cut(supervisor, second));
    second.replicaOf(Optional.of(third.address));
    world.runUntil("it has lost the write", () -> !group.writes.missingOn(second).isEmpty(), 5_000);
    world.isolate(first);
    world.scheduler.in(
        5_000, () -> others.forEach(supervisor -> world.network.restore(supervisor, second)));

    assertWaitsAndRecovers();
  }

  @Test
  void suchAReplicaIsNoWitnessAfterTheSupervisorsRestart() {
    group.writeWithout(first, third);
    second.replicaOf(Optional.of(third.address));
    world.runUntil("it has lost the write", () -> !group.writes.missingOn(second).isEmpty(), 5_000);
    world.isolate(first);
    group.awaitEvent("-failover-abort-unsafe");
    world.run(1_000);

    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(SimulatedHost::restart);

    assertWaitsAndRecovers();
  }

  @Test
  void aChainedReplicaThatHasCaughtUpIsAWitnessAgain() {
    world.servers().forEach(server -> server.barrier = Optional.empty());
    second.replicaOf(Optional.of(third.address));
    group.writeEverywhere(25_000);
    first.kill();

    group.awaitEvent("+switch-master");
    group.assertRecovers();
  }

  @Test
  void aResetForgetsAServerThatWasSplitOff() {
    third.promoteByHand();
    first.replication().forgetLinked(third);
    resetAll();
    world.run(20_000);

    assertThat(third.isMaster()).isTrue();
    assertAllKnowOneReplica();
  }

  @Test
  void noReplicaIsRemovedWhileTheMasterIsDown() {
    stopTheOnlyReplicaWithAWrite();
    world.isolate(first);
    world.run(5_000);

    assertThat(remove(second)).contains("NOTLEADING");
    assertWaitsAndRecovers();
  }

  @Test
  void aReplicaStaysUntilAnotherHasItsWrites() {
    stopTheOnlyReplicaWithAWrite();

    assertThat(remove(second)).contains("NOREPLICAS");
  }

  @Test
  void aReplicaThatStillConfirmsWritesStays() {
    assertThat(remove(second)).contains("stop it first");
  }

  @Test
  void aDeadMachineIsRemovedUnderWrites() {
    third.streamDelayMillis = 300;
    for (int at = 0; at < 8_000; at += 20) {
      world.scheduler.in(at, () -> group.writes.write(first));
    }
    second.powerOff();

    assertThat(remove(second)).contains("Removed at 3 of 3");
    assertAllKnowOneReplica();
    first.kill();
    group.awaitEvent("+switch-master");
    group.writes.assertAllAreOn(third);
  }

  private void stopTheOnlyReplicaWithAWrite() {
    third.streamDelayMillis = 60_000;
    group.writes.writeUntilAcknowledged(first);
    stop(second);
  }

  private void stop(SimulatedDataServer replica) {
    replica.kill();
    first.replication().forgetLinked(replica);
    world.run(100);
  }

  private void resetAll() {
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.ask(id -> new Event.Reset(id, List.of(MASTER)), reply -> {});
    }
  }

  private String remove(SimulatedDataServer replica) {
    List<EngineReply> replies = new ArrayList<>();
    String address = replica.address.toString();
    world
        .supervisor(1)
        .ask(
            id -> new Event.RemoveNode(id, MASTER, Removal.Kind.REPLICA, address, 1), replies::add);
    world.runUntil("a reply", () -> !replies.isEmpty(), 10_000);
    return replies.get(0).toString();
  }

  private void assertAllKnowOneReplica() {
    assertThat(world.supervisors()).allMatch(s -> s.master(MASTER).replicas().size() == 1);
  }

  private void assertWaitsAndRecovers() {
    world.run(9_000);
    assertThat(third.promotions).isZero();
    third.streamDelayMillis = 0;
    group.assertRecovers();
  }
}
