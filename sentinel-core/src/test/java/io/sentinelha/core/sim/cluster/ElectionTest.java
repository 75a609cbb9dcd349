package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.roster.Roster;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests leader elections during membership changes. */
final class ElectionTest {

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  /** The simulation itself checks for one leader per epoch and one member list per version. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void electionsSucceedDuringMembershipChanges(long seed) {
    ClusterFixture one = new ClusterFixture(seed);
    List<Node> n = one.joined(6, MANUAL);
    Random random = one.world.random;
    int withLeader = 0;
    for (int round = 0; round < 200; round++) {
      Node node = n.get(random.nextInt(n.size()));
      Node other = n.get(random.nextInt(n.size()));
      switch (random.nextInt(3)) {
        case 0 -> node.cluster().leave(one.world.now, 0, false);
        case 1 -> node.cluster().forceLeave(one.world.now, 0, other.self.name(), false);
        default -> node.cluster().join(one.world.now, 0, other.self.name(), false);
      }
      node.applyOutputs();
      int before = one.world.leaders.size();
      one.elect(n, 500);
      withLeader += one.world.leaders.size() > before ? 1 : 0;
    }
    assertThat(withLeader).isGreaterThan(150);
    assertThat(n).anyMatch(node -> node.roster().version() > 1);
  }

  @Test
  void removedMemberIsNotElectedAndLearnsOfItsRemoval() {
    List<Node> n = scene.joined(4, MANUAL);
    Node removed = n.get(3);
    world.cut(n.subList(0, 3), n.subList(3, 4));
    world.run(5_000);
    assertThat(scene.forceLeave(n.get(0), removed)).isEqualTo("OK");
    world.heal();
    removed.startElection();
    world.run(50);
    assertThat(world.leaders).isEmpty();
    world.run(2_000);
    assertThat(members(removed)).containsExactly("sup4");
  }

  @Test
  void learnerNeitherVotesNorReceivesVotes() {
    List<Node> n = scene.start(3, MANUAL);
    assertThat(scene.join(n.get(1), n.get(0), false)).isEqualTo("OK");
    Node learner = n.get(2);
    learner.cluster().join(world.now, 1, n.get(0).self.name(), false);
    learner.applyOutputs();
    while (learner.disk.pledge().isEmpty()) {
      world.run(1);
    }
    Roster list = n.get(0).roster();
    Epoch next = list.floor().next();
    assertThat(n.get(0).cluster().mayVote("b", list.electorate(), next)).isTrue();
    assertThat(n.get(0).cluster().mayVote("c", list.electorate(), next)).isFalse();
    assertThat(learner.cluster().mayVote("a", list.electorate(), next)).isFalse();
  }
}
