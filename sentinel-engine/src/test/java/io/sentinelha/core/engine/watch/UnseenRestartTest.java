package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A supervisor that has just started finds an empty master, and a replica with keys from its AOF.
 */
final class UnseenRestartTest {

  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  @ParameterizedTest
  @CsvSource({"5, 3, true", "5, 2000, false", "600, 0, false"})
  void theMasterIsDownOnlyIfItIsNewAndCannotHaveDeletedThoseKeys(
      int uptime, int changes, boolean isDown) {
    DurableState.Primary saved =
        new DurableState.Primary(
            EngineFixture.NAME,
            EngineFixture.MASTER,
            Epoch.ZERO,
            Epoch.ZERO,
            PrimarySettings.defaults(2),
            List.of(REPLICA),
            List.of());
    EngineFixture subject =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME, Epoch.ZERO, DurableState.Identity.DEFAULT, List.of(saved)));

    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER,
        String.join(
            "\r\n",
            "run_id:1",
            "role:master",
            "uptime_in_seconds:" + uptime,
            "rdb_changes_since_last_save:" + changes,
            "rdb_last_load_keys_loaded:0",
            "master_replid:a",
            "# Keyspace"));
    subject.connect(REPLICA);
    subject.answerInfo(
        REPLICA,
        String.join(
            "\r\n",
            "run_id:2",
            "role:slave",
            "master_host:10.0.0.1",
            "master_port:6379",
            "master_link_down_since_seconds:-1",
            "slave_repl_offset:1",
            "master_replid:b",
            "# Keyspace",
            "db0:keys=1000,expires=0"));

    assertThat(subject.master().node().isDown()).isEqualTo(isDown);
  }
}
