package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.FenceOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What replicas may answer to the leader that cuts them off. */
final class LosslessTest {

  private final Trio trio = new Trio("lossless");

  @BeforeEach
  void thePrimaryIsSilentAndALeaderElected() {
    trio.pass(2_500, Trio.UNLINKED, () -> {});
    assertThat(trio.events()).contains("+elected-leader").doesNotContain("+selected-slave");
  }

  @ParameterizedTest
  @EnumSource(names = {"FENCED", "UNKNOWN"})
  void oneThatIsLoadingDoesNotCountUntilItKnowsWhatItHas(FenceOutcome outcome) {
    Trio.REPLICAS.forEach(replica -> answer(replica, outcome, 1));
    trio.report(Trio.FIRST, Trio.UNLINKED);
    trio.report(Trio.SECOND, Trio.UNLINKED + "\r\nloading:1");
    trio.subject.pass(600);
    assertThat(trio.events()).doesNotContain("+selected-slave");

    trio.report(Trio.SECOND, Trio.UNLINKED);
    trio.subject.pass(100);
    assertThat(trio.events()).contains("+selected-slave");
  }

  @Test
  void aLaterEpochIsAdoptedUnlessItIsAbsurd() {
    answer(Trio.FIRST, FenceOutcome.STALE, 999_999_999_999_999_999L);
    assertThat(trio.subject.view().currentEpoch().value()).isEqualTo(1);

    answer(Trio.SECOND, FenceOutcome.STALE, 7);
    assertThat(trio.subject.view().currentEpoch().value()).isEqualTo(7);
  }

  @Test
  void aReplicaThatKeepsMoreThanTheNewPrimaryIsNotToldOnceMore() {
    Trio.REPLICAS.forEach(replica -> answer(replica, FenceOutcome.FENCED, 1));
    trio.pass(200, Trio.UNLINKED, () -> {});
    String refusing =
        "role:slave\r\nmaster_host:10.0.0.2\r\nmaster_port:6379\r\nmaster_link_status:down"
            + "\r\nmaster_lost_writes:1";
    for (int i = 0; i < 5; i++) {
      trio.pong(Trio.FIRST, Event.PingReply.PONG);
      trio.subject.tell(Trio.FIRST, "role:master");
      trio.subject.pass(100);
    }
    assertThat(trio.events()).contains("+slave-reconf-sent").doesNotContain("+switch-master");

    trio.subject.tell(Trio.SECOND, refusing);
    trio.subject.pass(100);

    assertThat(trio.events()).contains("+switch-master").doesNotContain("+slave-reconf-sent-be");
  }

  /** The first one is a former primary of stream c, which has never reached the present one. */
  @ParameterizedTest
  @CsvSource({"c, 10.0.0.2", "d, 10.0.0.3"})
  void aFormerPrimaryThatKeepsItsWritesIsChosenUnlessAnotherMayHaveLaterOnes(
      String streamOfSecond, String chosen) {
    Trio.REPLICAS.forEach(replica -> answer(replica, FenceOutcome.FENCED, 1));
    keeps(Trio.FIRST, "c", 2_000, -1);
    keeps(Trio.SECOND, streamOfSecond, 1_500, 1);
    trio.subject.pass(600);

    assertThat(trio.subject.announced())
        .filteredOn(line -> line.startsWith("+selected-slave"))
        .singleElement()
        .asString()
        .contains(chosen);
  }

  private void keeps(Endpoint replica, String stream, long offset, int secondsWithoutLink) {
    trio.subject.tell(
        replica,
        String.join(
            "\r\n",
            "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379\r\nmaster_link_status:down",
            "master_link_down_since_seconds:" + secondsWithoutLink,
            "master_lost_writes:1",
            "master_replid:" + stream.repeat(40),
            "slave_repl_offset:" + offset,
            "master_repl_offset:" + offset));
  }

  private void answer(Endpoint replica, FenceOutcome outcome, long epoch) {
    Effect.Open open = trio.subject.channel(replica);
    trio.subject.feed(new Event.FenceAnswered(open.link(), open.attempt(), outcome, epoch, 1_000));
  }
}
