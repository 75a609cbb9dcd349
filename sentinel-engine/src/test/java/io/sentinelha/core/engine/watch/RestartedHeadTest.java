package io.sentinelha.core.engine.watch;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standby's head has restarted, and has other data than its replica. */
final class RestartedHeadTest {
  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);
  private static final Endpoint LINK = new Endpoint("10.0.0.9", 6390);

  private static String info(String runId, Endpoint from, boolean isLinked, String history) {
    return String.join(
        "\r\n",
        "run_id:" + runId,
        "role:slave",
        "master_host:" + from.host(),
        "master_port:" + from.port(),
        "master_link_status:" + (isLinked ? "up" : "down"),
        "master_replid:" + history,
        "master_repl_offset:100",
        "slave_repl_offset:100",
        "rdb_last_load_keys_loaded:5",
        "# Keyspace",
        "db0:keys=5,expires=0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itHasLostDataUnlessItHasCopiedTheSource(boolean isLinked) {
    DurableState.Primary saved =
        new DurableState.Primary(
            EngineFixture.NAME,
            MASTER,
            Epoch.ZERO,
            Epoch.ZERO,
            PrimarySettings.defaults(2).withStandbyLink(Optional.of(LINK)),
            List.of(REPLICA),
            List.of());
    EngineFixture subject =
        new EngineFixture(
            new DurableState(
                EngineFixture.ME, Epoch.ZERO, DurableState.Identity.DEFAULT, List.of(saved)));
    subject.connect(MASTER);
    subject.connect(REPLICA);
    subject.answerInfo(MASTER, info("a", LINK, true, "first"));
    subject.answerInfo(REPLICA, info("b", MASTER, true, "first"));
    subject.advance(100);

    subject.answerInfo(MASTER, info("c", LINK, isLinked, "second"));
    subject.answerInfo(REPLICA, info("b", MASTER, false, "first"));

    assertThat(subject.master().node().isDown()).isNotEqualTo(isLinked);
  }
}
