package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterNode;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.Roster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests autoclean: a majority removes members that stay down. */
final class AutocleanSimulationTest {

  private static final ClusterPolicy CLEANING =
      new ClusterPolicy(false, 1, 1_000, 2_000, 20_000, 3);

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  @Test
  void deadMemberIsRemovedButNotBelowThreeMembers() {
    List<Node> n = scene.joined(4, CLEANING);
    n.get(3).stop();
    world.run(18_000);
    assertThat(members(n.get(0))).hasSize(4);
    world.run(14_000);
    assertThat(members(n.get(0))).hasSize(3);
    n.get(2).stop();
    world.run(60_000);
    assertThat(members(n.get(0))).hasSize(3);
  }

  @Test
  void noMemberIsRemovedWhileAutocleanIsOff() {
    List<Node> n = scene.joined(4, MANUAL);
    n.get(3).stop();
    world.run(1_000_000);
    assertThat(members(n.get(0))).hasSize(4);
  }

  @Test
  void onlyTheMajorityRemovesMembersAndTheyRejoin() {
    List<Node> n = scene.joined(5, CLEANING);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(100_000);
    assertThat(members(n.get(0))).hasSize(3);
    assertThat(members(n.get(4))).hasSize(5);
    world.heal();
    n.forEach(node -> scene.search(node, List.of()));
    world.run(20_000);
    assertThat(n).allSatisfy(node -> assertThat(members(node)).hasSize(5));
  }

  @Test
  void partitionedClusterOfThreeRemovesNoMember() {
    List<Node> n = scene.joined(3, CLEANING);
    world.cut(n.subList(0, 1), n.subList(1, 3));
    world.run(100_000);
    assertThat(n).allSatisfy(node -> assertThat(members(node)).hasSize(3));
  }

  @Test
  void neitherHalfRemovesTheOther() {
    List<Node> n = scene.joined(4, new ClusterPolicy(false, 1, 1_000, 2_000, 20_000, 1));
    n.forEach(node -> node.quorum = 1);
    world.cut(n.subList(0, 2), n.subList(2, 4));
    world.run(100_000);
    assertThat(n).allSatisfy(node -> assertThat(members(node)).hasSize(4));
  }

  @Test
  void memberUnreachableFromOnlyOnePeerIsNotRemoved() {
    List<Node> n = scene.joined(4, CLEANING);
    world.cut(n.subList(0, 1), n.subList(3, 4));
    world.run(100_000);
    assertThat(n).allSatisfy(node -> assertThat(members(node)).hasSize(4));
    assertThat(n.get(0).cluster().status().members().get(3).isRunning()).isFalse();
  }

  @Test
  void resumedMemberRemovesNoPeer() {
    List<Node> n = scene.joined(4, CLEANING);
    ClusterNode paused = n.get(0).cluster();
    n.get(0).process = Optional.empty();
    world.run(60_000);
    assertThat(members(n.get(1))).hasSize(3);
    n.get(0).process = Optional.of(paused);
    paused.tick(world.now);
    n.get(0).applyOutputs();
    assertThat(paused.roster().members()).hasSize(4);
    world.run(100);
    assertThat(members(n.get(1))).hasSize(3);
  }

  @Test
  void returningMemberResetsItsTimer() {
    List<Node> n = scene.joined(4, CLEANING);
    for (int i = 0; i < 5; i++) {
      n.get(3).stop();
      world.run(18_000);
      n.get(3).start();
      world.run(2_000);
    }
    n.get(3).stop();
    world.run(18_000);
    assertThat(members(n.get(0))).hasSize(4);
    world.run(14_000);
    assertThat(members(n.get(0))).hasSize(3);
  }

  @Test
  void noMemberIsRemovedDuringAFailover() {
    List<Node> n = scene.joined(4, CLEANING);
    n.get(0).failingOver = true;
    n.get(3).stop();
    world.run(100_000);
    assertThat(members(n.get(0))).hasSize(4);
    n.get(0).failingOver = false;
    world.run(6_000);
    assertThat(members(n.get(0))).hasSize(3);
  }

  /** The wall clock only decides which of two standalone nodes is older. */
  @ParameterizedTest
  @ValueSource(ints = {-3_600_000, 3_600_000})
  void wallClockStepsRemoveNoMember(int step) {
    List<Node> n = scene.joined(4, CLEANING);
    Roster before = n.get(0).roster();
    n.get(0).startTime += step;
    world.run(100_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster()).isEqualTo(before));
  }

  @Test
  void enablingAutocleanCountsEarlierDowntime() {
    List<Node> n = scene.joined(4, MANUAL);
    n.get(3).stop();
    world.run(60_000);
    n.subList(0, 3).forEach(node -> node.cluster().setPolicy(CLEANING));
    world.run(1_000);
    assertThat(members(n.get(0))).hasSize(3);
  }

  @Test
  void autocleanKeepsEnoughMembersForTheQuorum() {
    List<Node> n = scene.joined(4, CLEANING);
    n.forEach(node -> node.quorum = 4);
    n.get(3).stop();
    world.run(100_000);
    assertThat(members(n.get(0))).hasSize(4);
  }
}
