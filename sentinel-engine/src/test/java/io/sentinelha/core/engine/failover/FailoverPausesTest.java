package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How one supervisor handles commands to pause failovers. */
final class FailoverPausesTest {

  private static final String ALICE = "a".repeat(40);
  private static final long WALL = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private final EngineFixture subject = EngineFixture.fresh();

  private Optional<EngineReply> order(long millis, long stamp) {
    return subject.ask(
        id -> new Event.PauseFailovers(id, EngineFixture.NAME, millis, WALL, stamp, "racks"));
  }

  private Optional<DurableState.Pause> saved() {
    return subject.lastSave().state().primaries().get(0).pause();
  }

  private Optional<EngineReply> askVote(long epoch, boolean ordered) {
    return subject.ask(id ->
        new Event.IsDownAsked(
            id,
            EngineFixture.MASTER.host(),
            EngineFixture.MASTER.port(),
            epoch,
            ALICE,
            0,
            ordered));
  }

  @Test
  void aPauseIsSavedUntilItExpires() {
    order(HOUR, 0);
    assertThat(saved()).contains(new DurableState.Pause(WALL, WALL + HOUR, "racks"));

    subject.advance(HOUR);

    assertThat(saved()).isEmpty();
    assertThat(subject.announced())
        .containsSubsequence(
            "+failover-paused master p 10.0.0.1 6379 for 3600000 ms"
                + " reason=\"paused by an operator: racks\"",
            "-failover-paused master p 10.0.0.1 6379 reason=\"the pause has expired\"");
  }

  /** After a restart the remaining time comes from the wall clock, which may have been set back. */
  @Test
  void aPauseLastsAtMostADay() {
    order(1_000 * HOUR, 5);

    assertThat(saved()).contains(new DurableState.Pause(5, WALL + 24 * HOUR, "racks"));
    assertThat(subject.master().restraint().orElseThrow().until()).isEqualTo(24 * HOUR);
  }

  @Test
  void anOlderCommandThatArrivesLateIsIgnored() {
    order(HOUR, 0);
    order(0, 0);
    order(HOUR, WALL);

    assertThat(subject.master().restraint()).isEmpty();
  }

  @Test
  void onlyAForcedFailoverGetsAVote() {
    order(HOUR, 0);

    assertThat(askVote(5, false)).contains(new EngineReply.DownState(false, "*", 0));
    assertThat(askVote(6, true)).contains(new EngineReply.DownState(false, ALICE, 6));
    order(0, 0);
    assertThat(askVote(7, false)).contains(new EngineReply.DownState(false, ALICE, 7));
  }

  @Test
  void theQuorumCheckReportsThePause() {
    assertThat(new QuorumCheck(3, true, true, subject.master().restraint()).isPassed()).isTrue();
    order(HOUR, 0);

    QuorumCheck check = new QuorumCheck(3, true, true, subject.master().restraint());
    assertThat(check.isPassed()).isFalse();
    assertThat(check.text())
        .isEqualTo(
            "PAUSED 3 usable Sentinels. Automatic failover is blocked: paused by an"
                + " operator: racks");
  }
}
