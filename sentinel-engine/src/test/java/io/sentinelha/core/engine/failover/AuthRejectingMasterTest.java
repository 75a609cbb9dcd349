package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that rejects the login is replaced only if it is dead or has no connected replica. */
final class AuthRejectingMasterTest {

  private final ThreeNodeFixture trio = new ThreeNodeFixture("none");

  @BeforeEach
  void itIsKeptWhileItAnswersAndHasAReplica() {
    trio.advance(20_000, ThreeNodeFixture.LINKED, this::refuse);

    assertThat(trio.events())
        .containsOnlyOnce("+odown", "+failover-held-back")
        .doesNotContain("+try-failover");
  }

  @Test
  void itIsReplacedWhenItFallsSilentBeforeTheReplicasNotice() {
    trio.advance(3_500, ThreeNodeFixture.LINKED, () -> {});

    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void itIsReplacedWhenNoReplicaIsLinkedToIt() {
    trio.advance(500, ThreeNodeFixture.UNLINKED, this::refuse);

    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void itIsUpAgainWhenItAcceptsTheLogin() {
    trio.advance(
        5_000, ThreeNodeFixture.LINKED, () -> trio.pong(EngineFixture.MASTER, PingReply.PONG));

    assertThat(trio.events()).contains("-odown").doesNotContain("+try-failover");
  }

  @Test
  void itIsKeptWhenTheReplicasAcceptANewPasswordFirst() {
    trio.subject.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of("auth-pass", "right")));

    trio.advance(1_500, ThreeNodeFixture.LINKED, () -> {});

    assertThat(trio.events()).doesNotContain("+try-failover");
  }

  @Test
  void itIsKeptWhenTheReplicasRejectTheLoginToo() {
    for (int i = 0; i < 200; i++) {
      trio.subject.advance(100);
      ThreeNodeFixture.REPLICAS.forEach(replica -> trio.pong(replica, PingReply.LOCKED_OUT));
      refuse();
    }

    assertThat(trio.events()).doesNotContain("+try-failover");
  }

  @Test
  void itIsReplacedAtTheDeadlineIfNoClientWrites() {
    trio.advance(60_000, ThreeNodeFixture.LINKED, this::refuse);

    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void itIsKeptBeyondTheDeadlineWhileItsReplicasReceiveWrites() {
    for (int write = 1; write <= 100; write++) {
      trio.advance(1_000, afterWrites(write), this::refuse);
    }
    trio.advance(30_000, afterWrites(100), this::refuse);

    assertThat(trio.events()).doesNotContain("+try-failover");
  }

  private static String afterWrites(int count) {
    return "%s\r\nrdb_changes_since_last_save:%s\r\nslave_repl_offset:%s"
        .formatted(ThreeNodeFixture.LINKED, count, 1_000 + count);
  }

  private void refuse() {
    trio.pong(EngineFixture.MASTER, PingReply.LOCKED_OUT);
  }
}
