package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The supervisor that leads a failover dies in the middle of it. */
final class LeaderFaultTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 90_000;

  @ParameterizedTest
  @ValueSource(strings = {"crash-after-election", "crash-after-promotion"})
  void anotherSupervisorCompletesTheFailoverOfALeaderThatDies(String moment) throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          ContainerNode leader = group.supervisors().get(0);
          List<ContainerNode> others = group.supervisors().subList(1, 3);
          // With an unreachable quorum, the other supervisors vote but never start an election.
          for (ContainerNode other : others) {
            ContainerScenarios.sendExpectingOk(
                other, "SENTINEL", "SET", ContainerGroup.NAME, "quorum", "4");
          }
          ContainerScenarios.sendExpectingOk(leader, "SENTINEL", "SIMULATE-FAILURE", moment);

          old.kill();
          leader.awaitEnd();
          for (ContainerNode other : others) {
            ContainerScenarios.sendExpectingOk(
                other, "SENTINEL", "SET", ContainerGroup.NAME, "quorum", "2");
          }
          ContainerNode master =
              group.awaitOtherPrimary(old, FAILOVER_MILLIS, others.toArray(ContainerNode[]::new));
          assertThat(leader.output()).contains("+elected-leader").doesNotContain("+switch-master");

          leader.restart();
          old.restart();
          group.awaitHealthy(master);
        });
  }
}
