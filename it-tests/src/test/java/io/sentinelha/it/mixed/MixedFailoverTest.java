package io.sentinelha.it.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.mixed.MixedGroup.Agreement;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sentinel HA and redis-sentinel discover each other, vote for each other, and accept each other's
 * failovers.
 */
class MixedFailoverTest {

  @TempDir Path directory;

  static Stream<List<SupervisorKind>> groups() {
    return Stream.of(SupervisorKind.MOSTLY_OURS, SupervisorKind.MOSTLY_THEIRS);
  }

  /** The leader is forced. In CI it is the one that depends on votes of the other kind. */
  static Stream<Arguments> groupsAndLeaders() {
    return groups()
        .flatMap(group ->
            Stream.of(SupervisorKind.values())
                .filter(leader -> Soak.isOn() || Collections.frequency(group, leader) == 1)
                .map(leader -> Arguments.of(group, leader)));
  }

  private static void assertEachListsTheOthersAndHasAQuorum(MixedGroup group) throws IOException {
    List<String> ids = new ArrayList<>();
    for (int i : group.all().toArray()) {
      ids.add(group.idOf(i));
    }
    assertThat(ids).doesNotHaveDuplicates();

    for (int i : group.all().toArray()) {
      List<String> others = ids.stream().filter(id -> !id.equals(ids.get(i))).toList();
      assertThat(group.each(i, "SENTINELS", "runid"))
          .as("peers that %s knows", group.kind(i))
          .containsExactlyInAnyOrderElementsOf(others);
      assertThat(group.each(i, "SENTINELS", "flags")).containsOnly("sentinel");
      assertThat(group.line(i, "SENTINEL", "CKQUORUM", ProcessGroup.NAME))
          .as("quorum at %s", group.kind(i))
          .startsWith("OK 3 usable Sentinels.");
    }
  }

  @ParameterizedTest(name = "{0} led by {1}")
  @MethodSource("groupsAndLeaders")
  void killedMasterIsReplacedByALeaderOfEitherKind(
      List<SupervisorKind> kinds, SupervisorKind leading) throws Exception {
    try (MixedGroup group = MixedGroup.start(directory, kinds)) {
      int leader = group.first(leading);
      group.onlyLeader(leader, group.first(leading.other()));
      List<Integer> before = group.mark();
      long epochBefore = Long.parseLong(group.masterFields(leader).get("config-epoch"));
      ServerProcess former = group.master();

      former.kill();
      Agreement agreed = group.awaitAgreement(former.port);

      assertThat(group.supervisorsThatLogged("+elected-leader", before)).containsExactly(leader);
      assertThat(agreed.configEpoch()).isGreaterThan(epochBefore);
      String vote = "+vote-for-leader " + group.idOf(leader) + " " + agreed.configEpoch();
      assertThat(group.supervisorsThatLogged(vote, before))
          .as("itself and at least one other voted for the leader in the epoch that was used")
          .contains(leader)
          .hasSizeGreaterThanOrEqualTo(2);
      former.restart();
      group.awaitHealthy();
      assertThat(ProcessGroup.isLinked(former.port, agreed.port())).isTrue();
    }
  }

  /** Both kinds lead in each group. */
  static Stream<List<SupervisorKind>> groupsForManualFailovers() {
    return groups().limit(Soak.choose(1, 2));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groupsForManualFailovers")
  void bothKindsDiscoverEachOtherAndAcceptAManualFailover(List<SupervisorKind> kinds)
      throws Exception {
    try (MixedGroup group = MixedGroup.start(directory, kinds)) {
      assertEachListsTheOthersAndHasAQuorum(group);
      for (SupervisorKind ordered :
          List.of(SupervisorKind.OURS, SupervisorKind.THEIRS, SupervisorKind.OURS)) {
        int leader = group.first(ordered);
        List<Integer> before = group.mark();
        Map<String, String> was = group.masterFields(leader);
        ServerProcess former = group.master();

        String reply = group.line(leader, "SENTINEL", "FAILOVER", ProcessGroup.NAME);
        assertThat(reply).as("SENTINEL FAILOVER on %s", ordered).isEqualTo("OK");
        Agreement agreed = group.awaitAgreement(former.port);

        assertThat(group.supervisorsThatLogged("+elected-leader", before)).containsExactly(leader);
        assertThat(agreed.configEpoch())
            .isGreaterThan(Long.parseLong(was.getOrDefault("config-epoch", "")));
        group.awaitHealthy();
        assertThat(ProcessGroup.isLinked(former.port, agreed.port())).isTrue();
      }
    }
  }
}
