package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.ProxyReplies.NO_SERVER;
import static io.sentinelha.proxy.session.ProxyReplies.OUTCOME_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.proxy.session.ServerInfo.Trait;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client sees what a direct connection would show it, except for a change of master. */
final class SessionContractTest {
  private final SessionHarness proxy = new SessionHarness();
  private final ProxySession session = proxy.session;

  @AfterEach
  void buffersAreReleased() {
    proxy.assertNoLeak();
  }

  /** Leaves the commands in flight on an open connection. */
  private void sendUnanswered(String... commands) {
    proxy.call("PING");
    proxy.send(commands);
  }

  @Nested
  final class Identity {
    Identity() {
      proxy.traits.add(Trait.SAW_CERTIFICATE);
      proxy.data.put("certificate login", 1);
    }

    @Test
    void clientNeverRunsAsTheUserOfTheProxysCertificate() {
      assertThat(proxy.call("WHOAMI")).contains("default");
      proxy.switchOver();
      assertThat(proxy.call("WHOAMI")).contains("default");
      proxy.call("AUTH app secret");
      proxy.switchOver();
      assertThat(proxy.call("WHOAMI")).contains("app");
    }

    @Test
    void clientIsRefusedIfTheLoginCannotBeUndone() {
      proxy.data.put("disabled RESET", 1);

      assertThat(proxy.call("INCR a")).startsWith("-ERR").contains("Enable RESET");
      assertThat(proxy.executed).doesNotContain("INCR a");
    }

    @Test
    void serverThatRefusesResetBeforeALoginServes() {
      proxy.data.clear();
      proxy.data.put("RESET needs a login", 1);

      assertThat(proxy.call("AUTH app secret")).isEqualTo("+OK\r\n");
    }

    @Test
    void serverWithoutResetServesIfItIgnoresTheCertificate() {
      proxy.data.clear();
      proxy.data.put("disabled RESET", 1);

      assertThat(proxy.call("INCR a")).isEqualTo(":1\r\n");
    }
  }

  @Nested
  final class Closing {
    @Test
    void requestsOfAClientThatHangsUpWithoutAMasterNeverRun() {
      proxy.serverUp = false;
      proxy.call("INCR a");
      session.onClientInputEnded();
      proxy.serverUp = true;
      proxy.run();

      assertThat(proxy.executed).isEmpty();
      assertThat(proxy.closed).isTrue();
    }

    @Test
    void requestsOfAClientThatHangsUpInAHoldNeverRun() {
      session.hold();
      proxy.call("INCR a");
      session.onClientInputEnded();
      session.release();
      proxy.run();

      assertThat(proxy.executed).isEmpty();
    }

    @Test
    void requestsOfAClientThatHangsUpBetweenAHoldAndTheNextConnectionNeverRun() {
      proxy.call("PING");
      proxy.switchOver();
      session.hold();
      proxy.send("INCR a");
      session.release();
      session.onClientInputEnded();
      proxy.run();

      assertThat(proxy.executed).containsExactly("PING");
      assertThat(proxy.closed).isTrue();
    }

    @Test
    void requestsOfAClientThatHangsUpWhileItsSessionIsRestoredNeverRun() {
      proxy.call("SELECT 1");
      proxy.serverUp = false;
      proxy.crash();
      proxy.call("INCR a");
      proxy.serverUp = true;
      proxy.step();
      session.onClientInputEnded();
      proxy.run();

      assertThat(proxy.executed).doesNotContain("INCR a");
      assertThat(proxy.closed).isTrue();
    }

    @Test
    void halfClosedClientIsServedOnceItsDelayedRequestsAreAnswered() {
      session.hold();
      proxy.call("INCR a");
      session.release();
      proxy.run();
      proxy.switchOver();
      proxy.send("INCR a");
      session.onClientInputEnded();

      assertThat(proxy.run()).isEqualTo(":2\r\n");
    }

    @Test
    void requestsOfAClientThatHungUpOnASilentMasterDoNotRunOnTheNext() {
      sendUnanswered("SELECT 1", "INCR a");
      session.onClientInputEnded();
      proxy.crash();
      proxy.run();

      assertThat(proxy.executed).containsExactly("PING");
    }

    @Test
    void clientThatItsServerDismissesIsDisconnected() {
      proxy.call("PING");
      assertThat(session.onServerClosed()).isTrue();
      proxy.send("INCR a");
      session.onServerLost(LinkLoss.DISMISSED);

      assertThat(proxy.run()).isEmpty();
      assertThat(proxy.closed).isTrue();
    }

    @Test
    void requestThatArrivesAfterACrashIsForwarded() {
      proxy.call("PING");
      session.onServerClosed();
      proxy.send("INCR a");
      proxy.crash();

      assertThat(proxy.run()).isEqualTo(":1\r\n");
    }

    @Test
    void lengthBeyondTheLimitIsRefusedBeforeItsDataArrives() {
      proxy.sendRaw("*2\r\n$4\r\nECHO\r\n$2000000000\r\n");

      assertThat(proxy.run()).contains("client-query-buffer-limit");
    }

    @Test
    void skippedReplyDoesNotEndTheSessionAtASwitch() {
      assertThat(proxy.call("CLIENT REPLY SKIP", "INCR a", "INCR a")).isEqualTo(":2\r\n");
      proxy.call("CLIENT REPLY SKIP");
      proxy.switchOver();

      assertThat(proxy.call("INCR a", "GET a")).isEqualTo(":3\r\n");
    }
  }

  @Nested
  final class Resending {
    @Test
    void readSurvivesOneFailedServerOnly() {
      sendUnanswered("GET a");
      proxy.crash();
      proxy.step();
      proxy.crash();

      assertThat(proxy.call("GET b")).isEqualTo(OUTCOME_UNKNOWN + ":0\r\n");
    }

    @Test
    void readDoesNotReturnToTheServerThatWasGivenUp() {
      sendUnanswered("GET a");
      session.onServerLost(LinkLoss.GIVEN_UP);

      assertThat(proxy.call("GET b")).isEqualTo(OUTCOME_UNKNOWN + ":0\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EVAL_RO slow 0", "FCALL_RO slow 0", "KEYS *"})
    void costlyReadIsNotCarriedToTheNextMaster(String command) {
      sendUnanswered(command);
      proxy.crash();

      assertThat(proxy.run()).isEqualTo(OUTCOME_UNKNOWN);
    }

    @Test
    void errorDoesNotDenyThatASentCommandWasExecuted() {
      sendUnanswered("GET a");
      proxy.serverUp = false;
      proxy.crash();
      proxy.send("GET b");
      session.failWaitingRequests();

      assertThat(proxy.run()).isEqualTo(OUTCOME_UNKNOWN + NO_SERVER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void scriptIsResentAfterARoleChangeOnlyIfItCouldNotWrite(boolean readOnly) {
      if (readOnly) {
        proxy.traits.add(Trait.READ_ONLY);
      }
      sendUnanswered("EVALSHA sha 0");
      session.onServerLost(LinkLoss.SWITCH);

      assertThat(proxy.run()).isEqualTo(readOnly ? ProxyReplies.OK : OUTCOME_UNKNOWN);
    }

    @Test
    void stalledServerIsLeftOnlyIfNoRequestFails() {
      sendUnanswered("GET a");
      proxy.serverId = "b";
      session.flee();
      assertThat(proxy.server).isNull();
      assertThat(proxy.run()).isEqualTo(":0\r\n");

      proxy.send("INCR a");
      session.flee();
      assertThat(proxy.run()).isEqualTo(":1\r\n");
    }
  }

  @Nested
  final class Subscribers {
    private static final String BURST = SessionHarness.encode("message x hi").repeat(2_000);

    Subscribers() {
      proxy.call("SUBSCRIBE x");
    }

    @Test
    void crashDisconnects() {
      proxy.crash();

      assertThat(proxy.closed).isTrue();
    }

    @Test
    void releaseBeforeTheNewSubscriptionDisconnects() {
      session.hold();
      proxy.serverUp = false;
      session.leave();
      proxy.run();
      assertThat(proxy.closed).isFalse();
      session.release();

      assertThat(proxy.closed).isTrue();
    }

    @Test
    void demotionMovesASubscriberThatHasCaughtUp() {
      proxy.fromServer.append(BURST);
      session.hold();
      assertThat(proxy.run()).isEqualTo(BURST);
      session.onServerClosed();
      session.onServerLost(LinkLoss.SWITCH);
      proxy.run();
      session.release();

      assertThat(proxy.closed).isFalse();
      assertThat(proxy.executed).endsWith("subscribe x");
    }

    @Test
    void demotionDisconnectsASubscriberThatMayHaveABacklog() {
      session.hold();
      proxy.fromServer.append(BURST);
      proxy.step();
      session.onServerClosed();
      session.onServerLost(LinkLoss.SWITCH);

      assertThat(proxy.closed).isTrue();
    }

    @Test
    void subscriberThatDoesNotReadDelaysASwitchOnlyBriefly() {
      proxy.fromServer.append(BURST);
      proxy.run();
      session.onClientWritable(false);
      session.hold();
      assertThat(session.isQuiet()).isFalse();
      proxy.now += 500;
      assertThat(session.isQuiet()).isTrue();
      session.leave();
      session.onTick();

      assertThat(proxy.closed).isTrue();
    }
  }

  @Nested
  final class Cursors {
    private String scan(SessionHarness through, String cursor) {
      return through.call("SCAN " + cursor).split("\r\n", -1)[2];
    }

    @Test
    void iterationContinuesThroughAnotherProxyAndRestartsOnAnotherServer() {
      String cursor = scan(proxy, "0");
      SessionHarness other = new SessionHarness();
      scan(other, cursor);
      other.switchOver();
      scan(other, cursor);

      assertThat(other.executed).containsExactly("SCAN 7", "SCAN 0");
      assertThat(Long.parseLong(cursor)).isLessThan(1L << 53);
    }

    @Test
    void sessionFollowsACursorToItsServerButSendsNothingElseThere() {
      proxy.otherServerId = "b";
      proxy.call("PING");
      proxy.traits.add(Trait.SCAN_ONLY);
      proxy.send("SCAN " + ScanCursors.forClient("14", "b"), "INCR a");
      while (!proxy.executed.contains("SCAN 14")) {
        assertThat(proxy.step()).isTrue();
      }
      ModelServer visited = proxy.server;
      proxy.traits.clear();

      assertThat(proxy.run()).contains(ScanCursors.forClient("21", "b")).endsWith(":1\r\n");
      assertThat(proxy.server).isNotSameAs(visited);
    }

    @Test
    void cursorsInTheResultsOfATransactionNameTheirServer() {
      String scan = proxy.call("SCAN 0");
      proxy.chunk = 1;
      proxy.call("MULTI", "INCR a", "SCAN 0", "INCR a", "SCAN 0");

      assertThat(proxy.call("EXEC", "INCR a"))
          .isEqualTo("*4\r\n:1\r\n" + scan + ":2\r\n" + scan + ":3\r\n");
    }

    @Test
    void transactionWithACursorIsNotReplayedOnAnotherServer() {
      proxy.call("MULTI", "SCAN " + ScanCursors.forClient("14", "a"));
      proxy.switchOver();

      assertThat(proxy.call("EXEC")).isEmpty();
      assertThat(proxy.closed).isTrue();
    }
  }

  @Nested
  final class Drains {
    private void sendPipeline(int length) {
      sendUnanswered(Collections.nCopies(length, "INCR a").toArray(String[]::new));
    }

    @Test
    void holdWaitsOnlyForASmallPartOfAPipeline() {
      sendPipeline(4_000);
      session.hold();
      proxy.run();
      assertThat(proxy.data).containsEntry("0a", PipelineWindow.INITIAL);
      session.release();

      assertThat(proxy.run()).endsWith(":4000\r\n");
    }

    @Test
    void pipelinesInQuickSuccessionAreSentWholeUntilAPause() {
      String[] pipeline = Collections.nCopies(1_000, "INCR a").toArray(String[]::new);
      proxy.call(pipeline);
      assertThat(executedBeforeAHold(pipeline)).isEqualTo(1_000);
      proxy.now += 1_000;

      assertThat(executedBeforeAHold(pipeline)).isEqualTo(PipelineWindow.INITIAL);
    }

    private int executedBeforeAHold(String[] pipeline) {
      proxy.executed.clear();
      proxy.send(pipeline);
      session.hold();
      proxy.run();
      int count = proxy.executed.size();
      session.release();
      proxy.run();
      return count;
    }

    @Test
    void fewerSlowCommandsAreInFlight() {
      sendPipeline(4_000);
      proxy.now += 5_000;
      while (proxy.received.isEmpty()) {
        proxy.step();
      }
      session.hold();
      proxy.run();

      assertThat(proxy.data).containsEntry("0a", PipelineWindow.INITIAL + 16);
    }

    @Test
    void smallRequestsCountAgainstTheMemoryLimit() {
      session.hold();
      proxy.send("ECHO " + "x".repeat(1_000));

      assertThat(proxy.budget.used()).isGreaterThan(1_000);
    }
  }
}
