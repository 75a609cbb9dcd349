package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerNode;
import io.sentinelha.testkit.Soak;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The supervisor that leads a failover dies in the middle of it. */
final class LeaderFaultTest {

  private static final int DOWN_AFTER_MILLIS = 2_000;
  private static final int FAILOVER_MILLIS = 90_000;

  /** SwitchoverFaultsTest also has a leader that dies after the promotion. */
  static List<String> moments() {
    return Soak.choose(
        List.of("crash-after-election"), List.of("crash-after-election", "crash-after-promotion"));
  }

  @ParameterizedTest
  @MethodSource("moments")
  void anotherSupervisorCompletesTheFailoverOfALeaderThatDies(String moment) throws Exception {
    ContainerScenarios.with(
        DOWN_AFTER_MILLIS,
        group -> {
          ContainerNode old = group.servers().get(0);
          ContainerNode leader = group.supervisors().get(0);
          ContainerNode[] others = {group.supervisors().get(1), group.supervisors().get(2)};
          // With an unreachable quorum, the other supervisors vote but never start an election.
          ContainerFaults.setQuorum(others, 4);
          ContainerScenarios.sendExpectingOk(leader, "SENTINEL", "SIMULATE-FAILURE", moment);

          old.kill();
          leader.awaitEnd();
          ContainerFaults.setQuorum(others, 2);
          ContainerNode master = group.awaitOtherPrimary(old, FAILOVER_MILLIS, others);
          assertThat(leader.output()).contains("+elected-leader").doesNotContain("+switch-master");

          leader.restart();
          old.restart();
          group.awaitHealthy(master);
        });
  }
}
