package io.sentinelha.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Roster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterCommandsTest {

  @ParameterizedTest
  @CsvSource({
    "sup2@10.0.0.2:7000, sup3, sup3@10.0.0.2",
    "sup2@[fd00::2]:7000, sup3, sup3@fd00::2",
    "sup2@10.0.0.2, sup3@10.0.0.3, sup3@10.0.0.3",
  })
  void aNameWithoutAHostIsOnThatOfTheNodeThatIsAsked(String asked, String text, String name) {
    ClusterMember self = new ClusterMember(NodeName.parse(asked), "b".repeat(40));
    ClusterStatus status =
        new ClusterStatus(self, Roster.NONE, false, false, Optional.empty(), List.of());
    assertThat(ClusterCommands.name(text, status)).hasToString(name);
  }
}
