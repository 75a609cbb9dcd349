package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests autoheal: members catch up after a partition. */
final class AutohealSimulationTest {

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  private static void assertEqual(List<Node> nodes) {
    assertThat(nodes)
        .allSatisfy(node -> assertThat(node.roster()).isEqualTo(nodes.get(0).roster()))
        .allSatisfy(node -> assertThat(node.shared).isEqualTo(nodes.get(0).shared));
  }

  private static long heals(List<Node> nodes) {
    return nodes.stream().flatMap(n -> n.news.stream()).filter("+cluster-heal"::equals).count();
  }

  @Test
  void partitionedMembersCatchUpAfterADelay() {
    List<Node> n = scene.joined(5, MANUAL);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(6_000);
    assertThat(scene.share(n.get(0), "x", "y")).isEqualTo("OK");
    world.heal();
    world.run(2_000);
    assertThat(n.get(4).shared).doesNotContainKey("x");
    world.run(4_000);
    assertThat(n.get(4).shared).containsEntry("x", "y");
    assertThat(n.get(3).roster()).isEqualTo(n.get(0).roster());
  }

  @Test
  void minorityChangesNothing() {
    List<Node> n = scene.joined(5, MANUAL);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(6_000);
    assertThat(scene.share(n.get(4), "x", "y")).startsWith("NO_QUORUM");
    assertThat(n.get(4).shared).doesNotContainKey("x");
    world.heal();
    world.run(10_000);
    assertThat(n.get(0).shared).doesNotContainKey("x");
    assertEqual(n);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void withoutAMajorityNoLeaderIsElectedAndNothingDiverges(int count) {
    List<Node> n = scene.joined(count, MANUAL);
    Roster before = n.get(0).roster();
    world.cut(n.subList(0, 2), n.subList(2, count));
    if (count == 3) {
      world.cut(n.subList(0, 1), n.subList(1, 2));
    }
    world.run(1_000);
    scene.elect(n, 20_000);
    assertThat(world.leaders).isEmpty();
    world.heal();
    world.run(5_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster()).isEqualTo(before));
    assertThat(n).allSatisfy(node -> assertThat(node.life).isEqualTo(1));
    scene.elect(n, 5_000);
    assertThat(world.leaders).isNotEmpty();
  }

  @Test
  void healingDoesNotNeedTheOldestMember() {
    List<Node> n = scene.joined(5, MANUAL);
    n.get(0).stop();
    world.run(6_000);
    world.cut(n.subList(1, 4), n.subList(4, 5));
    world.run(6_000);
    assertThat(scene.share(n.get(2), "x", "y")).isEqualTo("OK");
    world.heal();
    world.run(8_000);
    assertEqual(n.subList(1, 5));
    assertThat(n.get(4).shared).containsEntry("x", "y");
    assertThat(heals(n)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 5_000, 7_000})
  void flappingLinkDoesNotCauseConstantHealing(int millis) {
    List<Node> n = scene.joined(5, MANUAL);
    long end = world.now + 60_000;
    for (int i = 0; world.now < end; i++) {
      world.cut(n.subList(0, 3), n.subList(3, 5));
      n.get(0)
          .cluster()
          .updateSettings(world.now, 0, new TreeMap<>(Map.of("x", Optional.of("" + i))));
      n.get(0).applyOutputs();
      world.run(millis);
      world.heal();
      world.run(millis);
    }
    assertThat(heals(n)).isLessThanOrEqualTo(2 * 60_000 / MANUAL.healAfter());
    world.run(10_000);
    assertEqual(n);
    assertThat(members(n.get(4))).hasSize(5);
  }

  /** The second partition starts at every point of the recovery from the first. */
  @Test
  void interruptedHealingIsRetried() {
    for (int after = 0; after < 4_000; after += 50) {
      ClusterFixture one = new ClusterFixture(after);
      List<Node> n = one.joined(3, MANUAL);
      one.world.cut(n.subList(0, 2), n.subList(2, 3));
      one.world.run(6_000);
      assertThat(one.share(n.get(0), "x", "y")).isEqualTo("OK");
      one.world.heal();
      one.world.run(after);
      one.world.cut(n.subList(0, 2), n.subList(2, 3));
      one.world.run(6_000);
      one.world.heal();
      one.world.run(6_000);
      assertEqual(n);
      assertThat(n.get(2).cluster().status().hasMajority()).isTrue();
    }
  }

  /** Only messages from the first node to the second are dropped. */
  @Test
  void oneWayPartitionCausesNeitherHealingNorRemoval() {
    List<Node> n = scene.joined(4, new ClusterPolicy(false, 1, 1_000, 2_000, 20_000, 3));
    world.cutOneWay(n.get(0), n.get(1));
    world.run(10_000);
    assertThat(scene.share(n.get(0), "x", "y")).isEqualTo("OK");
    assertThat(scene.share(n.get(1), "z", "y")).isEqualTo("OK");
    world.run(100_000);
    assertEqual(n);
    assertThat(members(n.get(0))).hasSize(4);
    assertThat(heals(n)).isZero();
    scene.elect(n, 5_000);
    assertThat(world.leaders).isNotEmpty();
  }

  /** The partition starts at every point of an election. */
  @Test
  void partitionDuringAnElectionLeavesAtMostOneLeader() {
    int elected = 0;
    for (int after = 0; after < 50; after++) {
      ClusterFixture one = new ClusterFixture(after);
      List<Node> n = one.joined(5, MANUAL);
      n.get(4).startElection();
      n.get(0).startElection();
      one.world.run(after);
      one.world.cut(n.subList(0, 3), n.subList(3, 5));
      one.world.run(50);
      int leaders = one.world.leaders.size();
      assertThat(leaders).isLessThanOrEqualTo(1);
      elected += leaders;
      one.elect(n.subList(3, 5), 5_000);
      assertThat(one.world.leaders).hasSize(leaders);
      one.world.heal();
      one.elect(n, 5_000);
      assertThat(one.world.leaders).hasSizeGreaterThan(leaders);
    }
    assertThat(elected).isBetween(1, 49);
  }

  @Test
  void consecutivePartitionsConverge() {
    List<Node> n = scene.joined(5, MANUAL);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(6_000);
    assertThat(scene.share(n.get(0), "x", "first")).isEqualTo("OK");
    world.heal();
    world.cut(n.subList(0, 2), n.subList(2, 5));
    world.run(6_000);
    assertThat(scene.share(n.get(4), "x", "second")).isEqualTo("OK");
    world.heal();
    world.run(8_000);
    assertEqual(n);
    assertThat(n.get(0).shared).containsEntry("x", "second");
  }
}
