package io.sentinelha.core.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterPolicy;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters that vote alongside a Redis Sentinel, and recovery that needs an operator. */
final class MixedClusterTest {

  private static final ClusterPolicy MANUAL = new ClusterPolicy(false, 1, 1_000, 2_000, 0, 3);
  private static final ClusterPolicy CLEANING =
      new ClusterPolicy(false, 1, 1_000, 2_000, 20_000, 3);
  private static final ClusterPolicy NOT_HEALING = new ClusterPolicy(false, 1, 1_000, 0, 0, 3);

  private MembershipSimulation world = new MembershipSimulation(1);

  private List<Node> joined(int count, ClusterPolicy rules) {
    List<Node> nodes = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      nodes.add(world.add(i, rules));
      nodes.get(i - 1).start();
    }
    for (Node node : nodes.subList(1, count)) {
      node.cluster().join(world.now, 1, nodes.get(0).self.name(), false);
      assertThat(outcome(node)).isEqualTo("OK");
    }
    return nodes;
  }

  private String outcome(Node who) {
    who.answers.clear();
    who.applyOutputs();
    world.run(6_000);
    return who.answers.getOrDefault(1L, "nothing");
  }

  private RedisSentinelVoter joinedBy(String id, List<Node> nodes) {
    RedisSentinelVoter plain = new RedisSentinelVoter(world, id, nodes.get(0).roster().cluster());
    world.plain.put(id, plain);
    nodes.forEach(plain::onHello);
    see(nodes);
    return plain;
  }

  /** Reports the visible Redis Sentinels to each node every second, as the engine does. */
  private void see(List<Node> nodes) {
    for (Node node : nodes) {
      if (node.runs()) {
        node.cluster().observeVoters(world.now, Set.copyOf(world.plain.keySet()));
        node.applyOutputs();
      }
    }
    world.at(world.now + 1_000, () -> see(nodes));
  }

  @Test
  void redisSentinelCountsAsAVoterUntilAnOperatorRemovesIt() {
    List<Node> n = joined(3, CLEANING);
    RedisSentinelVoter plain = joinedBy("p", n);
    world.run(7_000);
    assertThat(n).allSatisfy(node -> assertThat(node.roster().plain()).containsExactly("p"));
    world.plain.clear(); // It dies.
    n.get(2).stop();
    world.run(60_000); // Autoclean removes no member of a mixed group.
    assertThat(n.get(0).roster().members()).hasSize(3);
    assertThat(n.get(0).roster().plain()).containsExactly("p");

    n.get(0).cluster().forceLeave(world.now, 1, n.get(2).self.name(), false);
    assertThat(outcome(n.get(0))).startsWith("MIXED").contains("SENTINEL RESET");
    n.get(0).cluster().forceLeave(world.now, 1, n.get(2).self.name(), true);
    assertThat(outcome(n.get(0))).isEqualTo("OK");
    assertThat(n.get(1).roster().plain()).containsExactly("c", "p");
    plain.reset();
    for (String id : List.of("c", "p")) {
      n.get(1).cluster().forget(world.now, 1, id);
      assertThat(outcome(n.get(1))).isEqualTo("OK");
    }
    assertThat(n.get(0).roster().plain()).isEmpty();
    n.get(1).cluster().forget(world.now, 1, "p");
    assertThat(outcome(n.get(1))).startsWith("NOT_IN_CLUSTER");
  }

  @Test
  void brieflySeenRedisSentinelIsNotCounted() {
    List<Node> n = joined(2, MANUAL);
    joinedBy("p", n);
    world.run(3_000);
    world.plain.clear();
    world.run(10_000);
    assertThat(n.get(0).roster().isMixed()).isFalse();
  }

  /** All nodes start elections while they disagree about the voters. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  @Slow
  void anEpochHasOneLeaderAlsoWithARedisSentinel(int count) {
    for (int seed = 1; seed <= Soak.choose(50, 500); seed++) {
      world = new MembershipSimulation(seed);
      List<Node> n = joined(count, MANUAL);
      RedisSentinelVoter plain = joinedBy("p", n);
      String cluster = n.get(0).roster().cluster();
      long end = world.now + 60_000;
      long latest = world.now + 300_000;
      campaign(plain, cluster, latest);
      // Faults can deny a majority for the whole minute, and a run without a leader checks nothing.
      while (world.now < (world.elections == 0 ? latest : end)) {
        disturb(n, plain);
        world.run(world.random.nextInt(3_000));
      }
      assertThat(world.elections).isPositive();
    }
  }

  private void campaign(RedisSentinelVoter plain, String cluster, long end) {
    List<Node> all = new ArrayList<>(world.nodes.values());
    int who = world.random.nextInt(all.size() + 1);
    if (who == all.size()) {
      plain.startElection();
    } else if (all.get(who).runs() && all.get(who).roster().cluster().equals(cluster)) {
      all.get(who).startElection();
    }
    if (world.now < end) {
      world.at(world.now + 1 + world.random.nextInt(200), () -> campaign(plain, cluster, end));
    }
  }

  private void disturb(List<Node> nodes, RedisSentinelVoter plain) {
    Node node = nodes.get(world.random.nextInt(nodes.size()));
    Node other = nodes.get(world.random.nextInt(nodes.size()));
    switch (world.random.nextInt(7)) {
      case 0 -> world.cut(List.of(node, plain), nodes.stream().filter(n -> n != node).toList());
      case 1, 2 -> world.heal();
      case 3 -> node.stop();
      case 4 -> {
        if (node.runs()) {
          node.cluster().forceLeave(world.now, 1, other.self.name(), true);
          node.applyOutputs();
        }
      }
      case 5 -> {
        if (node.runs() && node.roster().members().size() == 1) {
          node.cluster().join(world.now, 1, other.self.name(), false);
          node.applyOutputs();
        }
      }
      default -> {
        if (!node.runs()) {
          node.start();
        }
      }
    }
  }

  @Test
  void minorityRecoversAfterAConfirmedCommand() {
    List<Node> n = joined(5, MANUAL);
    n.get(0).shared.put("m1", "10.0.1.1 6379 2");
    n.subList(2, 5).forEach(Node::stop);
    world.run(6_000);
    n.get(0).cluster().forceLeave(world.now, 1, n.get(2).self.name(), true);
    assertThat(outcome(n.get(0))).startsWith("NO_QUORUM");
    assertThat(goOnWithout(n.get(0), n.get(2), "yes")).startsWith("BUSY");
    String word = ClusterStatus.token(n.get(0).roster());
    assertThat(goOnWithout(n.get(0), n.get(1), word)).startsWith("BUSY");
    long before = n.get(0).roster().floor().value();

    assertThat(goOnWithout(n.get(0), n.get(2), word)).isEqualTo("OK");
    assertThat(n.get(0).roster().members()).hasSize(2);
    assertThat(n.get(0).roster()).isEqualTo(n.get(1).roster());
    assertThat(n.get(0).roster().floor().value()).isGreaterThan(before + 1_000);
    n.subList(2, 5).forEach(Node::start);
    world.run(20_000);
    assertThat(n.get(0).roster().members()).hasSize(2);
    n.get(2).cluster().join(world.now, 1, n.get(0).self.name(), false);
    assertThat(outcome(n.get(2))).startsWith("ALREADY_IN_CLUSTER");
    n.get(2).cluster().join(world.now, 1, n.get(0).self.name(), true);
    assertThat(outcome(n.get(2))).isEqualTo("OK");
    assertThat(n.get(1).roster().members()).hasSize(3);
  }

  @Test
  void soleSurvivorStaysStandaloneWhenItsPeerReturns() {
    ClusterPolicy searching = new ClusterPolicy(true, 2, 1_000, 2_000, 0, 3);
    List<Node> n = List.of(world.add(1, searching), world.add(2, searching));
    List<NodeName> names = n.stream().map(node -> node.self.name()).toList();
    n.forEach(Node::start);
    n.forEach(node -> search(node, names));
    world.run(15_000);
    assertThat(n.get(0).roster().members()).hasSize(2);
    n.get(1).stop();
    world.run(6_000);
    assertThat(goOnWithout(n.get(0), n.get(1), ClusterStatus.token(n.get(0).roster())))
        .isEqualTo("OK");
    Roster alone = n.get(0).roster();
    assertThat(n.get(0).cluster().isForcedAlone()).isTrue();
    n.get(1).start();
    world.run(60_000);
    assertThat(n.get(0).roster()).isEqualTo(alone);
  }

  private void search(Node node, List<NodeName> names) {
    if (node.runs()) {
      node.cluster().onDiscovered(world.now, names);
      node.applyOutputs();
    }
    world.at(world.now + 500 + world.random.nextInt(100), () -> search(node, names));
  }

  private String goOnWithout(Node by, Node who, String word) {
    by.cluster().forceNewCluster(world.now, 1, who.self.name(), word);
    return outcome(by);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void withoutAutohealMembersCatchUpOnRequest(int asked) {
    List<Node> n = joined(5, NOT_HEALING);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(6_000);
    n.get(0).cluster().updateSettings(world.now, 1, new TreeMap<>(Map.of("x", Optional.of("y"))));
    assertThat(outcome(n.get(0))).isEqualTo("OK");
    world.heal();
    world.run(60_000);
    assertThat(n.get(4).shared).doesNotContainKey("x");
    assertThat(n.get(0).cluster().status().members().get(4).version())
        .isLessThan(n.get(0).roster().version());
    n.get(asked).cluster().heal(world.now);
    n.get(asked).applyOutputs();
    world.run(1_000);
    assertThat(n.get(4).shared).containsEntry("x", "y");
  }
}
