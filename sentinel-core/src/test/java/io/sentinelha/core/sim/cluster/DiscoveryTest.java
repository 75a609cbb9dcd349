package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that supervisors that discover each other form one cluster. */
final class DiscoveryTest {

  private static final ClusterPolicy SEARCHING = new ClusterPolicy(true, 2, 1_000, 2_000, 0, 3);

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  /** Starts nodes together. Each one's discovery returns the first {@code found} of them. */
  private List<Node> start(int count, int found) {
    List<Node> n = scene.start(count, SEARCHING);
    n.forEach(node -> scene.search(node, names(n.subList(0, found))));
    return n;
  }

  private static List<NodeName> names(List<Node> nodes) {
    return nodes.stream().map(node -> node.self.name()).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void seedsThatStartTogetherFormOneCluster(int seed) {
    ClusterFixture fresh = new ClusterFixture(seed);
    List<Node> n = fresh.start(3, SEARCHING);
    n.forEach(node -> fresh.search(node, names(n)));
    fresh.world.run(15_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster().members()).hasSize(3));
    assertThat(n.get(1).roster()).isEqualTo(n.get(0).roster()).isEqualTo(n.get(2).roster());
  }

  @Test
  void absentSeedDoesNotBlockTheOthers() {
    List<Node> n = start(3, 3);
    n.get(2).stop();
    for (Node node : n.subList(0, 2)) {
      node.cluster().unreachable(world.now, n.get(2).self.name(), "no route to host");
      node.applyOutputs();
    }
    world.run(15_000);
    assertThat(members(n.get(0))).containsExactlyInAnyOrder("sup1", "sup2");
    assertThat(n.get(0).roster()).isEqualTo(n.get(1).roster());
    assertThat(n.get(0).news).containsOnlyOnce("+cluster-unreachable");
    int said = n.get(0).news.size();
    world.run(600_000);
    assertThat(n.get(0).news).hasSize(said);
  }

  @Test
  void lateNodeJoinsAutomatically() {
    List<Node> n = start(3, 3);
    n.get(2).stop();
    world.run(60_000);
    assertThat(members(n.get(0))).hasSize(2);
    n.get(2).start();
    world.run(5_000);
    assertThat(members(n.get(0))).hasSize(3);
    assertThat(n.get(2).roster()).isEqualTo(n.get(0).roster());
  }

  @Test
  void seedListMayBeIncomplete() {
    List<Node> n = start(5, 2);
    world.run(30_000);
    assertThat(n)
        .allSatisfy(node -> assertThat(node.roster()).isEqualTo(n.get(0).roster()))
        .allSatisfy(node -> assertThat(node.news).doesNotContain("+cluster-conflict"));
    assertThat(members(n.get(0))).hasSize(5);
  }

  @Test
  void twoHalvesDoNotBothFoundACluster() {
    List<Node> n = scene.start(4, new ClusterPolicy(true, 3, 1_000, 2_000, 0, 3));
    world.cut(n.subList(0, 2), n.subList(2, 4));
    n.forEach(node -> scene.search(node, names(n)));
    world.run(20_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster().exists()).isFalse());
    world.heal();
    world.run(20_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster().members()).hasSize(4));
  }

  @Test
  void nodeThatDisappearsFromDiscoveryStaysAMember() {
    List<Node> n = scene.start(3, SEARCHING);
    List<NodeName> found = new ArrayList<>(names(n));
    n.forEach(node -> scene.search(node, found));
    world.run(15_000);
    Roster before = n.get(0).roster();
    assertThat(before.members()).hasSize(3);
    found.remove(2);
    world.run(60_000);
    found.clear();
    world.run(60_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster()).isEqualTo(before));
  }

  /**
   * A cluster is founded by majority agreement, not under a lock. Nodes that start together form
   * one cluster, and a node that crashes at any point does not block the others.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void crashDuringFoundingDoesNotBlockTheOthers(int seed) {
    int moments = 0;
    for (int fatal = 0; fatal <= moments; fatal++) {
      ClusterFixture one = new ClusterFixture(seed);
      one.world.fatalCrashPoint = fatal;
      one.world.downMillis = 1_000_000;
      List<Node> n = one.start(3, SEARCHING);
      n.forEach(node -> one.search(node, names(n)));
      one.world.run(fatal == 0 ? 1_000 : 15_000);
      List<Node> left = n.stream().filter(Node::runs).toList();
      if (fatal == 0) {
        moments = one.world.crashPoints;
        assertThat(left.get(0).roster().members()).hasSize(3);
      } else {
        assertThat(left).hasSize(2);
        assertThat(left.get(0).roster()).isEqualTo(left.get(1).roster());
        assertThat(left.get(0).cluster().status().hasMajority()).isTrue();
      }
    }
  }
}
