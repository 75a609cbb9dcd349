package io.sentinelha.proxy.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.OnExecFailure;
import io.sentinelha.testkit.Soak;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Interrupts whole conversations after each step, with requests and replies cut into pieces. */
final class SwitchAtEveryPointTest {
  private static final List<String> CONVERSATIONS =
      List.of(
          "INCR a,GET a,INCR b,GET a,GET b,INCR c,GET c",
          "AUTH app secret,AUTH other wrong,SELECT 3,CLIENT SETNAME n,INCR a,WHOAMI,RESET,WHOAMI",
          "MULTI,INCR a,GET a,EXEC,MULTI,INCR b,INCR c,EXEC,MULTI,INCR d,DISCARD,GET d",
          "MULTI,INCR a,GET,INCR b,EXEC,GET a,EXEC",
          "MULTI,SELECT 2,INCR a,BLPOP q 0,DISCARD,MULTI,SELECT 4,INCR b,EXEC,INCR c,WHOAMI",
          "SUBSCRIBE x y,PING,SUBSCRIBE z,UNSUBSCRIBE x,PING,UNSUBSCRIBE,INCR a,WHOAMI",
          "HELLO 3,SUBSCRIBE x y,INCR a,MULTI,INCR b,EXEC,WHOAMI,UNSUBSCRIBE,WHOAMI");

  /** Parts that may follow each other in any order. */
  private static final List<String> PARTS =
      List.of(
          "INCR a",
          "GET a",
          "GET",
          "WHOAMI",
          "SELECT 1",
          "SELECT 2",
          "HELLO 2",
          "HELLO 3",
          "RESET",
          "EXEC",
          "AUTH app secret",
          "AUTH other wrong",
          "CLIENT SETNAME n",
          "INCR b,WAIT 1 0",
          "SCRIPT LOAD s",
          "WATCH a,UNWATCH",
          "MULTI,INCR a,WHOAMI,EXEC",
          "MULTI,SELECT 3,INCR a,EXEC",
          "MULTI,INCR a,GET,EXEC",
          "MULTI,INCR a,RESET",
          "SUBSCRIBE x y,PING,UNSUBSCRIBE",
          "SUBSCRIBE x,RESET");

  static Stream<Arguments> generatedConversations() {
    return IntStream.range(0, Soak.count("proxy.seeds", 40, 400))
        .mapToObj(Random::new)
        .map(random ->
            Arguments.of(
                random
                    .ints(8, 0, PARTS.size())
                    .mapToObj(PARTS::get)
                    .collect(Collectors.joining(",")),
                5 + random.nextInt(100)));
  }

  static Stream<Arguments> conversations() {
    return CONVERSATIONS.stream()
        .flatMap(text -> Stream.of(7, 40, 10_000).map(chunk -> Arguments.of(text, chunk)));
  }

  /** Returns false if the conversation was over before that step. */
  private static boolean play(
      SessionHarness harness,
      String conversation,
      int chunk,
      int at,
      Consumer<SessionHarness> fault) {
    String bytes = SessionHarness.encode(conversation.split(","));
    harness.chunk = chunk;
    int sent = 0;
    for (int step = 0; ; step++) {
      if (step == at) {
        fault.accept(harness);
      }
      if ((step % 2 == 0 || !harness.step()) && sent < bytes.length()) {
        harness.sendRaw(bytes.substring(sent, Math.min(bytes.length(), sent + chunk)));
        sent += chunk;
      } else if (sent >= bytes.length() && step % 2 == 0 && !harness.step()) {
        return step >= at;
      }
    }
  }

  private static String direct(String conversation, Map<String, Integer> data) {
    ModelServer server = new ModelServer(data);
    StringBuilder replies = new StringBuilder();
    for (String command : conversation.split(",")) {
      replies.append(server.execute(List.of(command.split(" "))));
    }
    return replies.toString();
  }

  @ParameterizedTest
  @MethodSource({"conversations", "generatedConversations"})
  void plannedSwitchChangesNeitherRepliesNorData(String conversation, int chunk) {
    Map<String, Integer> data = ModelServer.emptyData();
    String expected = direct(conversation, data);
    boolean interrupted = true;
    for (int at = 0; interrupted; at++) {
      SessionHarness harness = new SessionHarness();
      interrupted = play(harness, conversation, chunk, at, SessionHarness::switchOver);

      assertThat(harness.run()).as("switch at step %d", at).isEqualTo(expected);
      assertThat(harness.data).isEqualTo(data);
      assertThat(harness.closed).isFalse();
      harness.assertNoLeak();
    }
  }

  @ParameterizedTest
  @MethodSource("conversations")
  void crashRepeatsNoWriteAndLosesNoneSilently(String conversation, int chunk) {
    for (OnExecFailure onExecFailure : OnExecFailure.values()) {
      crashAtEveryStep(conversation, chunk, onExecFailure);
    }
  }

  private static void crashAtEveryStep(
      String conversation, int chunk, OnExecFailure onExecFailure) {
    Map<String, Integer> data = ModelServer.emptyData();
    String expected = direct(conversation, data);
    boolean interrupted = true;
    for (int at = 0; interrupted; at++) {
      SessionHarness harness = new SessionHarness(false, onExecFailure);
      interrupted = play(harness, conversation, chunk, at, SessionHarness::crash);
      String replies = harness.run();

      assertThat(data).as("crash at step %d", at).containsAllEntriesOf(harness.data);
      if (harness.closed && onExecFailure != OnExecFailure.ERROR) {
        assertThat(conversation).containsAnyOf("SUBSCRIBE", "MULTI");
      } else if (harness.closed) {
        assertThat(conversation).containsAnyOf("SUBSCRIBE", "MULTI,SELECT");
      } else if (replies.contains(ProxyReplies.OUTCOME_UNKNOWN)) {
        assertThat(FrameFuzzTest.split(replies)).hasSameSizeAs(FrameFuzzTest.split(expected));
      } else {
        assertThat(replies).as("crash at step %d", at).isEqualTo(expected);
        assertThat(harness.data).isEqualTo(data);
      }
      harness.assertNoLeak();
    }
  }
}
