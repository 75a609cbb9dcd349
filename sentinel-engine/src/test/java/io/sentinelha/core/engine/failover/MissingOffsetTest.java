package io.sentinelha.core.engine.failover;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static io.sentinelha.core.engine.machine.EngineFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A switchover waits for the master's offset, which some servers do not report. */
final class MissingOffsetTest {

  private final ThreeNodeFixture trio = new ThreeNodeFixture("none");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSwitchoverIsRefused(boolean isCoordinatedFailover) {
    trio.subject.answerInfo(MASTER, "role:master\r\nmaster_replid:" + "b".repeat(40));

    var reply =
        trio.subject.ask(id ->
            isCoordinatedFailover
                ? new Event.HandOver(id, NAME)
                : new Event.Switchover(id, NAME, Optional.empty(), 5_000));

    assertThat(reply).get().asString().contains("has no replication offset");
    assertThat(trio.events()).doesNotContain("+try-failover");
  }
}
