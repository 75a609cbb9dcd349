package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the configuration entries that cluster members replicate. */
final class SharingTest {

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  @Test
  void changesNeedAMajority() {
    List<Node> n = scene.joined(3, MANUAL);
    TreeMap<String, Optional<String>> texts = new TreeMap<>(Map.of("m7", Optional.of("here")));
    n.get(1).cluster().updateSettings(world.now, 1, texts);
    assertThat(scene.outcome(n.get(1))).isEqualTo("OK");
    assertThat(n.get(2).shared).containsEntry("m7", "here");
    n.get(0).stop();
    n.get(2).stop();
    world.run(5_000);
    n.get(1).cluster().updateSettings(world.now, 1, texts);
    assertThat(scene.outcome(n.get(1))).startsWith("NO_QUORUM");
  }

  /** This lets the operator send the next command to any member. */
  @Test
  void commandCompletesWhenAllReachableMembersHaveTheChange() {
    List<Node> n = scene.joined(5, MANUAL);
    n.get(4).stop();
    world.run(5_000);
    n.get(1)
        .cluster()
        .updateSettings(world.now, 1, new TreeMap<>(Map.of("m7", Optional.of("here"))));
    n.get(1).answers.clear();
    n.get(1).applyOutputs();
    long begin = world.now;
    while (n.get(1).answers.isEmpty()) {
      world.run(1);
    }
    assertThat(n.subList(0, 4)).allSatisfy(node -> assertThat(node.shared).containsKey("m7"));
    assertThat(world.now - begin).isLessThan(200);
  }

  /** Each member submits ten changes without waiting for the others. */
  @Test
  void concurrentChangesOnAllMembersAreAllApplied() {
    List<Node> n = scene.joined(6, MANUAL);
    for (int i = 0; i < 10; i++) {
      for (Node node : n) {
        String key = node + " " + i;
        node.cluster()
            .updateSettings(world.now, i + 1, new TreeMap<>(Map.of(key, Optional.of("x"))));
        node.applyOutputs();
      }
      world.run(10);
    }
    world.run(12_000);
    assertThat(n)
        .allSatisfy(node ->
            assertThat(node.answers.values()).hasSizeGreaterThanOrEqualTo(10).containsOnly("OK"));
    assertThat(n.get(0).shared).containsKeys("sup1 0", "sup6 9");
  }
}
