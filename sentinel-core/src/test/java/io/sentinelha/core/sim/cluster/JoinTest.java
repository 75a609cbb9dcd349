package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.Roster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests joining a cluster. */
final class JoinTest {

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  @Test
  void joiningNodeAdoptsTheClustersConfiguration() {
    List<Node> n = scene.start(2, MANUAL);
    assertThat(scene.join(n.get(1), n.get(0), false)).isEqualTo("OK");
    assertThat(members(n.get(0))).containsExactly("sup1", "sup2");
    assertThat(n.get(1).roster()).isEqualTo(n.get(0).roster());
    assertThat(n.get(1).roster().version()).isEqualTo(2);
    assertThat(n.get(1).shared).containsOnlyKeys("m1");
  }

  @Test
  void joiningItselfIsIgnored() {
    List<Node> n = scene.start(1, MANUAL);
    assertThat(scene.join(n.get(0), n.get(0), false)).isEqualTo("IGNORED");
  }

  @Test
  void nodeThatLostItsDiskReplacesItsOldEntry() {
    List<Node> n = scene.joined(3, MANUAL);
    Node again = n.get(2).replacement("z");
    world.replace(n.get(2), again);
    again.start();
    assertThat(scene.join(again, n.get(0), false)).isEqualTo("OK");
    assertThat(members(n.get(0))).containsExactly("sup1", "sup2", "sup3");
    assertThat(n.get(0).roster().has("c")).isFalse();
  }

  @Test
  void unansweredJoinChangesNothing() {
    List<Node> n = scene.start(2, MANUAL);
    Roster before = n.get(1).roster();
    n.get(0).stop();
    assertThat(scene.join(n.get(1), n.get(0), false)).startsWith("NODE_DOWN");
    assertThat(n.get(1).roster()).isEqualTo(before);
    assertThat(n.get(1).shared).containsOnlyKeys("m2");
    n.get(1).cluster().join(world.now, 1, n.get(0).self.name(), false);
    n.get(1).cluster().unreachable(world.now, n.get(0).self.name(), "wrong secret");
    assertThat(scene.outcome(n.get(1))).isEqualTo("NODE_DOWNwrong secret");
  }

  @Test
  void memberCannotJoinAgain() {
    List<Node> n = scene.joined(2, MANUAL);
    assertThat(scene.join(n.get(1), n.get(0), false)).startsWith("ALREADY_IN_CLUSTER");
    n.get(0).stop();
    assertThat(scene.join(n.get(1), n.get(0), false)).startsWith("ALREADY_IN_CLUSTER");
  }

  @Test
  void joiningAnotherClusterLeavesTheOldOneFirst() {
    List<Node> n = scene.joined(3, MANUAL);
    Node fourth = world.add(4, MANUAL);
    fourth.start();
    assertThat(scene.join(n.get(2), fourth, false)).isEqualTo("OK");
    assertThat(members(n.get(0))).containsExactly("sup1", "sup2");
    assertThat(members(n.get(2))).containsExactly("sup4", "sup3");
  }

  @Test
  void oldClusterMustAgreeUnlessForced() {
    List<Node> n = scene.joined(3, MANUAL);
    Node fourth = world.add(4, MANUAL);
    fourth.start();
    world.cut(n.subList(0, 2), List.of(n.get(2)));
    world.run(5_000);
    assertThat(scene.join(n.get(2), fourth, false)).startsWith("OLD_CLUSTER_NO_QUORUM");
    assertThat(members(n.get(2))).hasSize(3);
    assertThat(scene.join(n.get(2), fourth, true)).isEqualTo("OK");
    assertThat(members(n.get(2))).containsExactly("sup4", "sup3");
    assertThat(members(n.get(0))).hasSize(3);
  }

  @Test
  void undecidedJoinKeepsTheOldConfiguration() {
    List<Node> n = scene.start(2, MANUAL);
    Node joining = n.get(1);
    joining.cluster().join(world.now, 1, n.get(0).self.name(), false);
    joining.applyOutputs();
    while (joining.disk.pledge().isEmpty()) {
      world.run(1);
    }
    n.get(0).stop();
    assertThat(scene.outcome(joining)).startsWith("UNDECIDED");
    assertThat(members(joining)).containsExactly("sup2");
    assertThat(joining.shared).containsOnlyKeys("m2");
    n.get(0).start();
    world.run(3_000);
    assertThat(joining.roster()).isEqualTo(n.get(0).roster());
    assertThat(joining.shared).containsOnlyKeys("m1");
  }

  @Test
  void forcedJoinOverridesAnUndecidedOne() {
    List<Node> n = scene.start(3, MANUAL);
    n.get(1).cluster().join(world.now, 1, n.get(0).self.name(), false);
    n.get(1).applyOutputs();
    while (n.get(1).disk.pledge().isEmpty()) {
      world.run(1);
    }
    n.get(0).stop();
    assertThat(scene.outcome(n.get(1))).startsWith("UNDECIDED");
    assertThat(scene.join(n.get(1), n.get(2), false)).startsWith("BUSY");
    assertThat(scene.join(n.get(1), n.get(2), true)).isEqualTo("OK");
    assertThat(members(n.get(1))).containsExactly("sup3", "sup2");
    n.get(0).start();
    world.run(5_000);
    assertThat(members(n.get(1))).containsExactly("sup3", "sup2");
    assertThat(members(n.get(0))).containsExactly("sup1");
  }

  @Test
  void concurrentJoinsBothSucceed() {
    List<Node> n = scene.start(3, MANUAL);
    n.get(1).cluster().join(world.now, 1, n.get(0).self.name(), false);
    n.get(2).cluster().join(world.now, 1, n.get(0).self.name(), false);
    n.get(1).applyOutputs();
    assertThat(scene.outcome(n.get(2))).isEqualTo("OK");
    assertThat(n.get(1).answers).containsEntry(1L, "OK");
    assertThat(n.get(0).roster().version()).isEqualTo(3);
    assertThat(members(n.get(0))).containsExactlyInAnyOrder("sup1", "sup2", "sup3");
  }

  @Test
  void mutualJoinsFormOneCluster() {
    List<Node> n = scene.start(2, MANUAL);
    n.get(0).cluster().join(world.now, 1, n.get(1).self.name(), false);
    n.get(1).cluster().join(world.now, 1, n.get(0).self.name(), false);
    n.get(0).applyOutputs();
    scene.outcome(n.get(1));
    assertThat(n.get(0).roster()).isEqualTo(n.get(1).roster());
    assertThat(members(n.get(0))).hasSize(2);
    assertThat(n.get(0).shared).hasSize(1).isEqualTo(n.get(1).shared);
  }
}
