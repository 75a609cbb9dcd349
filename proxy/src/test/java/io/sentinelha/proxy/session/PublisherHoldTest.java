package io.sentinelha.proxy.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The second part of a hold, in which subscribers move and only publishers wait. */
final class PublisherHoldTest {
  private final SessionHarness h = new SessionHarness();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUBLISH c m",
        "SPUBLISH c m",
        "EVAL x 0",
        "EVALSHA_RO x 0",
        "FCALL f 0",
        "JSON.GET k",
        "RENAMED c m",
        "PUBSUB NUMSUB c"
      })
  void requestThatConcernsSubscribersWaitsAlsoInAPipeline(String request) {
    h.session.hold();
    h.call("GET a", request, "GET b");

    h.session.holdOnlyPublishing();
    h.run();
    assertThat(h.executed).containsExactly("GET a");

    h.session.release();
    h.run();
    assertThat(h.executed).containsExactly("GET a", request, "GET b");
  }

  @Test
  void transactionThatWasOpenWaits() {
    h.call("MULTI", "PUBLISH c m");
    h.session.hold();
    h.session.holdOnlyPublishing();
    assertThat(h.call("EXEC")).isEmpty();

    h.session.release();
    assertThat(h.run()).startsWith("*1");
  }

  @ParameterizedTest
  @CsvSource({
    "subscribe,news,false",
    "subscribe,*,false",
    "psubscribe,news.*,false",
    "subscribe,__keyevent@0__:set,true",
    "psubscribe,*,true",
    "psubscribe,_[_]key*,true",
    "psubscribe,__key*,true"
  })
  void subscriptionThatAWriteCanReachIsRecognized(String command, String name, boolean observes) {
    SessionState state = new SessionState();
    state.apply(CommandKind.SUBSCRIPTION, List.of(command, name));
    assertThat(state.observesKeys()).isEqualTo(observes);

    state.apply(CommandKind.SUBSCRIPTION, List.of(command.replace("sub", "unsub")));
    assertThat(state.observesKeys()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"news,true", "__keyspace@0__:a,false"})
  void onlyASubscriberThatNoWriteReachesMovesAfterWritesResume(String channel, boolean moves) {
    h.call("SUBSCRIBE " + channel);
    h.session.hold();
    assertThat(h.session.canMoveLater()).isEqualTo(moves);

    h.session.leave();
    h.session.holdOnlyPublishing();
    h.run();
    h.session.release();
    assertThat(h.closed).isEqualTo(!moves);
  }

  @ParameterizedTest
  @CsvSource({"PING,true", "SUBSCRIBE news,false"})
  void blockedReaderMovesAfterWritesResumeUnlessItIsSubscribed(String before, boolean moves) {
    String read = "XREAD BLOCK 0 STREAMS s 1-0";
    h.call("HELLO 3", before, read);
    assertThat(h.executed).endsWith(read);

    h.session.hold();
    assertThat(h.session.canMoveLater()).isEqualTo(moves);

    h.switchOver();
    h.run();
    assertThat(h.closed).isFalse();
    assertThat(h.executed).filteredOn(read::equals).hasSize(2);
  }
}
