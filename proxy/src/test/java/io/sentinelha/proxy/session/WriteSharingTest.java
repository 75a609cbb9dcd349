package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionHarness.encode;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests take a shared connection, and that their order is kept. */
final class WriteSharingTest {
  private final SessionHarness client = new SessionHarness();

  WriteSharingTest() {
    client.traits.add(ServerInfo.Trait.CONFIRMS_WRITES);
    client.shares = true;
  }

  @AfterEach
  void assertNoLeak() {
    client.assertNoLeak();
  }

  private String confirm() {
    String early = client.run();
    client.session.onConfirmed(true);
    return early + client.run();
  }

  private void callOnOwnConnection(String... commands) {
    client.send(commands);
    confirm();
    assertThat(client.shared).isEmpty();
  }

  /** The first write shows that the login may write, and the second starts the idle time. */
  private void qualify() {
    callOnOwnConnection("MULTI", "INCR a", "EXEC");
    callOnOwnConnection("INCR a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INCR a",
        "set get get ex 10",
        "SET a 1;HSET b c d",
        "MULTI;INCR a;EXEC;DEL a",
      })
  void writesWithShortRepliesShare(String pipeline) {
    qualify();

    client.send(pipeline.split(";"));

    assertThat(client.shared).containsExactly(encode(pipeline.split(";")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET a",
        "SET a 1 NX GeT",
        "GETDEL a",
        "LPOP a",
        "EVAL x 0",
        "FLUSHALL",
        "UNKNOWN a",
        "INCR a;GET a",
        "MULTI;INCR a",
        "MULTI;INCR a;EXEC now",
        "MULTI;MULTI;EXEC",
        "MULTI;SELECT 1;EXEC",
        "INCR a;EXEC",
      })
  void otherRequestsDoNot(String pipeline) {
    qualify();

    callOnOwnConnection(pipeline.split(";"));
  }

  @Test
  void norDoLargeInlineOrIncompleteOnes() {
    qualify();

    callOnOwnConnection("SET a " + "x".repeat(SharedStream.MAX_TURN_BYTES));
    callOnOwnConnection(Collections.nCopies(65, "DEL a").toArray(String[]::new));
    client.sendRaw(encode("INCR a") + "*2\r\n");
    confirm();
    client.session.onServerLost(LinkLoss.SWITCH);
    client.sendRaw("$3\r\nDEL\r\n$1\r\na\r\n");
    confirm();
    callOnOwnConnection("INCR a");
    client.sendRaw("INCR a\r\n");

    assertThat(client.shared).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WATCH a",
        "MULTI",
        "WAIT 1 0",
        "CLIENT TRACKING ON",
        "CLIENT NO-TOUCH ON",
        "SUBSCRIBE news",
        "AUTH other secret",
        "RESET"
      })
  void norDoesAClientWithStateOfItsOwnOrANewUser(String command) {
    qualify();
    callOnOwnConnection(command);

    callOnOwnConnection("INCR a");
  }

  @Test
  void aTransactionSharesOnlyAfterOneHasEnded() {
    callOnOwnConnection("INCR a");
    callOnOwnConnection("INCR a");
    callOnOwnConnection("MULTI", "DISCARD");

    callOnOwnConnection("MULTI", "INCR a", "EXEC");
  }

  @Test
  void nothingSharesUnlessWritesAreConfirmed() {
    client.traits.clear();
    qualify();

    callOnOwnConnection("INCR a");
  }

  @Test
  void theSharedConnectionHasTheClientsLogin() {
    callOnOwnConnection("AUTH app secret", "HELLO 3", "SELECT 2", "CLIENT SETNAME mine");
    qualify();

    client.send("INCR a");

    assertThat(client.sharedLogin)
        .isEqualTo(new SharedLogin(List.of("AUTH", "app", "secret"), true, List.of("SELECT", "2")))
        .asString()
        .doesNotContain("secret");
  }

  @Test
  void aLaterRequestWaitsForTheExecutionAndItsReplyForTheConfirmation() {
    qualify();
    client.executed.clear();
    client.send("INCR b");
    assertThat(client.call("GET b")).isEmpty();
    assertThat(client.executed).isEmpty();

    client.data.put("0b", 1);
    client.answerShared(":1\r\n");

    assertThat(client.run()).isEmpty();
    assertThat(client.executed).containsExactly("GET b");
    assertThat(confirm()).isEqualTo(":1\r\n:1\r\n");
  }

  @Test
  void aClientThatOnlyWritesIsNotIdleOnItsOwnConnection() {
    qualify();
    client.now += WriteSharing.MAX_IDLE_MILLIS;

    callOnOwnConnection("INCR a");

    client.send("INCR a");
    assertThat(client.shared).hasSize(1);
  }

  @Test
  void aWaitCoversTheSharedWrites() {
    qualify();
    client.send("INCR a");
    client.answerShared(":3\r\n");
    confirm();

    assertThat(client.call("WAIT 2 0")).isEqualTo(":1\r\n");

    assertThat(client.executed).endsWith("PUBLISH __sentinel__:barrier ", "WAIT 2 0");
  }

  @Test
  void aSwitchWaitsForASharedWrite() {
    qualify();
    client.send("INCR a");

    client.session.hold();

    assertThat(client.session.isQuiet()).isFalse();
    client.answerShared(":3\r\n");
    assertThat(confirm()).isEqualTo(":3\r\n");
    assertThat(client.session.isQuiet()).isTrue();
  }

  @Test
  void aSharedWriteIsNotSentAgainAfterACrash() {
    qualify();
    client.executed.clear();
    client.send("INCR a");

    client.crash();

    assertThat(client.call("GET a")).startsWith("-UNCONFIRMED").endsWith(":2\r\n");
    assertThat(client.executed).containsExactly("GET a");
  }

  @Test
  void aBundledServerGetsNoSharedTransaction() {
    client.traits.add(ServerInfo.Trait.MAY_BE_BUNDLED);
    qualify();

    callOnOwnConnection("MULTI", "INCR a", "EXEC");
    client.send("INCR a");

    assertThat(client.shared).containsExactly(encode("INCR a"));
  }
}
