package io.sentinelha.core.sim.cluster;

import static io.sentinelha.core.sim.cluster.ClusterFixture.MANUAL;
import static io.sentinelha.core.sim.cluster.ClusterFixture.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.sim.cluster.MembershipSimulation.Node;
import io.sentinelha.quorum.roster.ClusterStatus;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests leaving a cluster and removing members by command. */
final class LeaveTest {

  private final ClusterFixture scene = new ClusterFixture();
  private final MembershipSimulation world = scene.world;

  @Test
  void nodeThatLeftDoesNotRejoinAfterARestart() {
    List<Node> n = scene.joined(3, MANUAL);
    assertThat(scene.leave(n.get(2))).isEqualTo("OK");
    n.get(2).stop();
    n.get(2).start();
    n.get(2).cluster().onDiscovered(world.now, List.of(n.get(0).self.name()));
    n.get(2).applyOutputs();
    world.run(30_000);
    assertThat(members(n.get(2))).containsExactly("sup3");
    assertThat(n.get(2).shared).isEmpty();
    assertThat(members(n.get(0))).containsExactly("sup1", "sup2");
  }

  @Test
  void standaloneNodeCannotLeave() {
    List<Node> n = scene.start(1, MANUAL);
    assertThat(scene.leave(n.get(0))).startsWith("NOT_IN_CLUSTER");
  }

  @Test
  void leavingNeedsAMajority() {
    List<Node> n = scene.joined(3, MANUAL);
    n.get(0).stop();
    n.get(1).stop();
    world.run(5_000);
    assertThat(scene.leave(n.get(2))).startsWith("NO_QUORUM");
    assertThat(members(n.get(2))).hasSize(3);
  }

  @Test
  void leavingMustKeepEnoughMembersForTheQuorum() {
    List<Node> n = scene.joined(3, MANUAL);
    n.get(2).quorum = 3;
    assertThat(scene.leave(n.get(2))).startsWith("QUORUM_TOO_HIGH");
    assertThat(members(n.get(0))).hasSize(3);
  }

  @Test
  void forceLeaveRemovesOnlyOtherMembers() {
    List<Node> n = scene.joined(3, MANUAL);
    assertThat(scene.forceLeave(n.get(0), n.get(0))).isEqualTo("IGNORED");
    Node stranger = world.add(9, MANUAL);
    assertThat(scene.forceLeave(n.get(0), stranger)).startsWith("NOT_IN_CLUSTER");
    assertThat(scene.forceLeave(n.get(0), n.get(2))).isEqualTo("OK");
    assertThat(members(n.get(2))).containsExactly("sup3");
    assertThat(n.get(2).shared).isEmpty();
  }

  @Test
  void memberRemovedWhileDownLearnsOfItOnRestart() {
    List<Node> n = scene.joined(3, MANUAL);
    n.get(2).stop();
    world.run(5_000);
    assertThat(scene.forceLeave(n.get(0), n.get(2))).isEqualTo("OK");
    n.get(2).start();
    world.run(5_000);
    assertThat(members(n.get(2))).containsExactly("sup3");
    assertThat(members(n.get(0))).containsExactly("sup1", "sup2");
    assertThat(n.get(2).disk.away()).isTrue();
  }

  @Test
  void eachSideOfAPartitionReportsItsReachableMembers() {
    List<Node> n = scene.joined(5, MANUAL);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(6_000);
    for (Node node : n) {
      boolean isMajority = n.indexOf(node) < 3;
      ClusterStatus status = node.cluster().status();
      assertThat(status.hasMajority()).isEqualTo(isMajority);
      assertThat(running(status, true)).isEqualTo(isMajority ? "sup1 sup2 sup3" : "sup4 sup5");
      assertThat(running(status, false)).isEqualTo(isMajority ? "sup4 sup5" : "sup1 sup2 sup3");
    }
  }

  private static String running(ClusterStatus status, boolean isRunning) {
    return status.members().stream()
        .filter(row -> row.isRunning() == isRunning && row.silentMillis() > 0 != isRunning)
        .map(row -> row.member().name().name())
        .collect(Collectors.joining(" "));
  }

  @Test
  void minorityCannotRemoveMembers() {
    List<Node> n = scene.joined(5, MANUAL);
    world.cut(n.subList(0, 3), n.subList(3, 5));
    world.run(5_000);
    assertThat(scene.forceLeave(n.get(3), n.get(0))).startsWith("NO_QUORUM");
    assertThat(scene.forceLeave(n.get(0), n.get(4))).isEqualTo("OK");
    world.heal();
    world.run(10_000);
    assertThat(members(n.get(4))).containsExactly("sup5");
    assertThat(members(n.get(3))).hasSize(4);
  }
}
