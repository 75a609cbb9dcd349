package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What operators and foreign replicas do to the replica set of a group behind proxies. */
final class StockSetChangeTest {

  /** Too long for a member to leave by itself during an operator's command. */
  private static final long DOWN_AFTER = 5_000;

  private final SimulationRun world =
      SimulationRun.of(7, 3, 2, LosslessGroup.SETTINGS.withDownAfterMillis(DOWN_AFTER));
  private final LosslessGroup group = new LosslessGroup(world);
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer third = group.server(3);

  StockSetChangeTest() {
    world.servers().forEach(this::configure);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    group.writes.writeUntilAcknowledged(first);
    world.run(3_000);
    group.forgetEvents();
  }

  private void configure(SimulatedDataServer server) {
    LosslessGroup.makeStock(server);
    server.barrier = Optional.of(new SimulatedBarrier(world, server));
  }

  @Test
  void aRemovedReplicaConfirmsNothingForAProxyThatIsCutOff() {
    first.barrier.orElseThrow().isCutOff = true;
    world.isolate(third);
    third.replication().stopFollowing();
    first.replication().forgetLinked(third);
    world.run(1_000);

    assertThat(remove(third)).contains("Removed at 3 of 3");
    assertThat(members()).containsExactly(first.address, second.address);
    assertThirdConfirmsNothingAlone();
  }

  @Test
  void norDoesOneThatAResetHasForgotten() {
    first.barrier.orElseThrow().isCutOff = true;
    third.promoteByHand();
    first.replication().forgetLinked(third);
    world.supervisors().forEach(s -> s.ask(id -> new Event.Reset(id, List.of(MASTER)), _ -> {}));
    awaitMembers(first, second);

    third.replicaOf(Optional.of(first.address));
    assertThirdConfirmsNothingAlone();
  }

  private void assertThirdConfirmsNothingAlone() {
    world.isolate(first);
    world.network.restore(first, third);
    group.writeEverywhere(DOWN_AFTER + 5_000);

    assertThat(third.isLinked()).isTrue();
    assertThat(second.isMaster()).isTrue();
    group.writes.assertAllAreOn(second);
  }

  @Test
  void aMemberIsNotRemovedWithoutAMajority() {
    Stream.of(third, world.supervisor(2), world.supervisor(3)).forEach(SimulatedHost::kill);

    assertThat(remove(third)).contains("NOQUORUM");
    assertThat(world.supervisor(1).replicasOf(MASTER)).isEqualTo(2);
  }

  @Test
  void aServerThatHasLeftIsRemovedAtOnceEvenWithoutAMajority() {
    third.kill();
    first.replication().forgetLinked(third);
    awaitMembers(first, second);
    Stream.of(world.supervisor(2), world.supervisor(3)).forEach(SimulatedHost::kill);

    assertThat(remove(third)).contains("Removed at 1 of 3");
  }

  @Test
  void aDeadServerIsRemovedWithoutTheRightToCloseConnections() {
    first.refusesClientList = true;
    third.kill();
    world.run(20_000);

    assertThat(remove(third)).contains("Removed at 3 of 3");
    world.run(70_000);
    awaitMembers(first, second);
  }

  @Test
  void aHigherKCountsOnlyWhenThatManyReplicasHaveEveryWrite() {
    second.setPriority(1);
    second.streamDelayMillis = 600_000;
    group.writes.writeUntilAcknowledged(first);
    set("min-replicas-to-write", "2");
    world.run(5_000);
    world.isolate(first);
    world.isolate(third);
    world.run(DOWN_AFTER + 5_000);

    assertThat(second.promotions).isZero();
    second.streamDelayMillis = 0;
    group.assertRecovers();
  }

  @Test
  void aLowerKAppliesQuickly() {
    set("min-replicas-to-write", "2");
    world.runUntil("k is 2", () -> group.stock().confirmations() == 2, 3_000);
    world.run(15_000);
    third.kill();
    group.writes.assertNoneIsAcknowledgedFor(1_000);

    set("min-replicas-to-write", "1");
    int before = group.writes.count();
    group.writeEverywhere(1_000);
    assertThat(group.writes.count()).isGreaterThan(before);
  }

  @Test
  void aReplicaThatNoSupervisorReachesDoesNotJoin() {
    first.replication().attachForeign(StockOperator.UNREACHABLE);
    world.run(20_000);
    assertThat(members()).hasSize(3);

    first.kill();
    first.restart();
    group.assertRecovers();
  }

  @Test
  void aDisagreementAboutANewServerKeepsNoDeadOneInTheSet() {
    world.supervisor(3).kill();
    SimulatedDataServer added = group.addServer();
    configure(added);
    world.network.cut(added, world.supervisor(2));
    world.run(3_000);
    third.powerOff();

    awaitMembers(first, second);
    world.network.heal();
    awaitMembers(first, second, added);
  }

  @Test
  void anAddressThatTwoReplicasAnnounceIsNoMember() {
    first.replication().attachForeign(second.address);
    world.run(7_000);
    assertThat(members()).containsExactly(first.address, third.address);

    world.network.cut(first, second);
    world.network.cut(first, third);
    group.writes.assertNoneIsAcknowledgedFor(20_000);

    first.replication().detachForeign();
    world.network.heal();
    awaitMembers(first, second, third);
  }

  @Test
  void theSilentConnectionOfAReplicaThatHasReconnectedChangesNothing() {
    first.replication().leaveSilent(second.address);
    world.network.cut(first, third);

    awaitMembers(first, second);
    group.writes.writeUntilAcknowledged(first);
  }

  @Test
  void aConvertedGroupLeavesItsDeadAddressesOutAndAttachesRestartedReplicas() {
    set("write-safety", "guarded");
    StockOperator.DEAD.forEach(first.replication()::attachForeign);
    world.run(2_000);
    first.replication().detachForeign();
    world.run(3 * DOWN_AFTER);
    assertThat(world.supervisors())
        .as("a conversion may restart them")
        .allMatch(s -> s.disk().primaries().getFirst().stock().vouches());
    set("write-safety", "lossless");
    world.run(2_000);
    assertThat(members()).hasSize(3);

    Stream.of(second, third).forEach(SimulatedHost::kill);
    group.assertRecovers();
    assertThat(first.isMaster()).isTrue();
  }

  @Test
  void supervisorsWithoutStateAttachNoServerUntilDeadAddressesAreRemoved() {
    List<Endpoint> listed = new ArrayList<>(StockOperator.DEAD);
    listed.addAll(List.of(second.address, third.address));
    world.supervisors().forEach(SimulatedHost::kill);
    world.supervisors().forEach(s -> s.restartOnNewDisk(listed));
    third.kill();
    third.restart();
    world.run(30_000);
    assertThat(first.isMaster()).isTrue();
    assertThat(third.isLinked()).isFalse();

    StockOperator.DEAD.forEach(dead -> assertThat(remove(dead)).contains("Removed"));
    group.assertRecovers();
  }

  private void set(String option, String value) {
    for (SimulatedSupervisor supervisor : world.supervisors()) {
      supervisor.ask(id -> new Event.Set(id, MASTER, List.of(option, value)), _ -> {});
    }
  }

  private String remove(SimulatedDataServer replica) {
    return remove(replica.address);
  }

  private String remove(Endpoint address) {
    List<EngineReply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(
            id -> new Event.RemoveNode(id, MASTER, Removal.Kind.REPLICA, address.toString(), 1),
            replies::add);
    world.runUntil("a reply", () -> !replies.isEmpty(), 20_000);
    return replies.getFirst().toString();
  }

  private List<Endpoint> members() {
    return group.stock().members();
  }

  private void awaitMembers(SimulatedDataServer... servers) {
    List<Endpoint> wanted = Stream.of(servers).map(server -> server.address).toList();
    world.runUntil("the members are " + wanted, () -> members().equals(wanted), 20_000);
    world.run(500);
  }
}
