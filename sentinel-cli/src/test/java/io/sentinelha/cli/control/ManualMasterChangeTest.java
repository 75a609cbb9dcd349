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
}
