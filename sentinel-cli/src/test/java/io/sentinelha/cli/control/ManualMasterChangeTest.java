package io.sentinelha.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of replicas that switchover and failover print. */
final class ManualMasterChangeTest {

  @ParameterizedTest
  @CsvSource({
    "slave, link ok",
    "'slave,disconnected', unreachable",
    "'s_down,slave,disconnected', DOWN"
  })
  void aDeadReplicaIsNotShownWithItsLastLinkStatus(String flags, String shown) {
    assertThat(ManualMasterChange.state(Map.of("flags", flags, "master-link-status", "ok")))
        .isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource({
    "master, 40, 40, false",
    "'master,disconnected', 40, 900, true",
    "'s_down,master,disconnected', 40, 9000, true",
    "'s_down,master,disconnected', 5000, 9000, false"
  })
  void aMasterRefusesFromItsFirstErrorUntilItIsSilent(
      String flags, String sinceReply, String sinceValidReply, boolean isRefusing) {
    Map<String, String> master =
        Map.of(
            "flags", flags, "last-ping-reply", sinceReply, "last-ok-ping-reply", sinceValidReply);

    assertThat(ManualMasterChange.isRefusing(master)).isEqualTo(isRefusing);
  }
}
