package io.sentinelha.proxy.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.sentinelha.proxy.session.SpareSubscription.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SpareSubscriptionTest {
  private static final String EXPIRIES = "SUBSCRIBE __keyevent@0__:expired";

  private final SessionHarness h = new SessionHarness();
  private final StringBuilder sent = new StringBuilder();

  private SpareSubscription open() {
    return open("SUBSCRIBE c");
  }

  private SpareSubscription open(String subscription) {
    h.call("AUTH app secret", subscription);
    SpareSubscription spare =
        h.session.prepare(true, bytes -> sent.append(new String(bytes, ISO_8859_1)));
    spare.onConnected();
    return spare;
  }

  private SpareSubscription ready() {
    return ready("SUBSCRIBE c");
  }

  private SpareSubscription ready(String subscription) {
    SpareSubscription spare = open(subscription);
    feed(spare, "+RESET\r\n+OK\r\n*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n");
    return spare;
  }

  private static void feed(SpareSubscription spare, String bytes) {
    spare.onServerData(Unpooled.copiedBuffer(bytes, ISO_8859_1));
  }

  private static String message(String text) {
    return SessionHarness.encode("message c " + text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*2\r\n$4\r\npong\r\n$0\r\n\r\n", "+PONG\r\n", "-NOPERM no ping\r\n"})
  void onlyMessagesBehindTheReplyToPingAreKept(String reply) {
    SpareSubscription spare = ready();
    String large = message("x".repeat(100_000));
    feed(spare, message("early") + large.substring(0, 80_000));
    h.session.hold();
    spare.takeOver();
    feed(spare, large.substring(80_000) + message("pong"));
    assertThat(spare.stage()).isEqualTo(Stage.SKIPPING);

    feed(spare, reply + message("new"));

    assertThat(spare.stage()).isEqualTo(Stage.CURRENT);
    assertThat(spare.rest().toString(ISO_8859_1)).isEqualTo(message("new"));
    assertThat(h.received).isEmpty();
    assertThat(sent)
        .hasToString(SessionHarness.encode("RESET", "AUTH app secret", "subscribe c", "PING"));
    spare.close();
    h.assertNoLeak();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "message __keyevent@0__:expired k",
        "message __keyspace@0__:k\r\nk evicted",
        "pmessage * __keyevent@12__:hexpired k",
        "pmessage * __keyevent@0__:sexpired k",
        "pmessage * __subkeyspace@0__:k hexpired|1:f"
      })
  void firstExpiryOfTheTargetEndsTheFormerMastersMessages(String event) {
    SpareSubscription spare = ready(EXPIRIES);
    h.session.hold();
    String replicated =
        SessionHarness.encode(
            "message __keyevent@0__:del expired",
            "message __keyspace@0__:expired del",
            "message c expired");
    String own = SessionHarness.encode(event, "message __keyevent@0__:del k");
    feed(spare, replicated + own);
    assertThat(spare.canTakeOver()).isTrue();
    spare.takeOver();
    feed(spare, own + "+PONG\r\n" + message("new"));

    assertThat(spare.stage()).isEqualTo(Stage.CURRENT);
    assertThat(spare.rest().toString(ISO_8859_1)).isEqualTo(own + own + message("new"));
    spare.close();
    h.assertNoLeak();
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 200"})
  void expiriesOutsideAHoldOrBeyondTheLimitEndTheSpare(boolean isHeld, int count) {
    SpareSubscription spare = ready(EXPIRIES);
    if (isHeld) {
      h.session.hold();
    }
    for (int i = 0; i < count && spare.stage() == Stage.READY; i++) {
      feed(spare, SessionHarness.encode("message __keyevent@0__:expired " + "k".repeat(50_000)));
    }
    assertThat(spare.stage()).isEqualTo(Stage.REFUSED);
    spare.close();
    h.assertNoLeak();
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE __keyevent@0__:expired, false",
    "SUBSCRIBE __keyspace@0__:k, false",
    "SUBSCRIBE __keyevent@0__:set, true",
    "SUBSCRIBE news, true"
  })
  void subscriberWithoutASpareMovesOnlyIfNoExpiryCanReachIt(String subscription, boolean moves) {
    h.call(subscription);
    h.switchOver();
    assertThat(h.closed).isEqualTo(!moves);
  }

  @Test
  void takesOverOnlyAHeldSessionThatHasNotChanged() {
    SpareSubscription spare = ready();
    assertThat(spare.canTakeOver()).isFalse();
    h.session.hold();
    assertThat(spare.canTakeOver()).isTrue();

    h.session.release();
    h.call("SUBSCRIBE more");
    h.session.hold();
    assertThat(spare.canTakeOver()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"WRONGPASS no,REFUSED", "ERR max number of clients reached,BROKEN"})
  void refusalLeavesTheClientAlone(String error, Stage stage) {
    SpareSubscription spare = open();
    feed(spare, "+RESET\r\n-" + error + "\r\n");

    assertThat(spare.stage()).isEqualTo(stage);
    assertThat(h.closed).isFalse();
    assertThat(h.received).isEmpty();
  }
}
