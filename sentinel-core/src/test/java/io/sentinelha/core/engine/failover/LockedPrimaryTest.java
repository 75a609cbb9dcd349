package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.machine.Subject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that rejects the login is replaced only if it is dead or has no connected replica. */
final class LockedPrimaryTest {

  private final Trio trio = new Trio("none");

  @BeforeEach
  void itIsKeptWhileItAnswersAndHasAReplica() {
    trio.pass(20_000, Trio.LINKED, this::refuse);

    assertThat(trio.events())
        .containsOnlyOnce("+odown", "+failover-held-back")
        .doesNotContain("+try-failover");
  }

  @Test
  void itIsReplacedWhenItFallsSilentBeforeTheReplicasNotice() {
    trio.pass(3_500, Trio.LINKED, () -> {});

    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void itIsReplacedWhenNoReplicaIsLinkedToIt() {
    trio.pass(500, Trio.UNLINKED, this::refuse);

    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void itIsUpAgainWhenItAcceptsTheLogin() {
    trio.pass(5_000, Trio.LINKED, () -> trio.pong(Subject.PRIMARY, PingReply.PONG));

    assertThat(trio.events()).contains("-odown").doesNotContain("+try-failover");
  }

  private void refuse() {
    trio.pong(Subject.PRIMARY, PingReply.LOCKED_OUT);
  }
}
