package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionHarness.encode;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SharedStreamTest {
  private static final SharedLogin LOGIN =
      new SharedLogin(List.of("AUTH", "app", "secret"), true, List.of("SELECT", "2"));

  private final BufferBudget budget = new BufferBudget(1 << 20);
  private final StringBuilder sent = new StringBuilder();
  private final List<String> received = new ArrayList<>();
  private final SharedStream stream =
      new SharedStream(LOGIN, true, budget, bytes -> sent.append(new String(bytes, ISO_8859_1)));

  private SharedStream.Sender client(String name) {
    return new SharedStream.Sender() {
      @Override
      public void onSharedReplies(ByteBuf replies) {
        received.add(name + " " + replies.toString(ISO_8859_1));
        replies.release();
      }

      @Override
      public void onSharedLost() {
        received.add(name + " lost");
      }

      @Override
      public boolean awaitsReplies() {
        return true;
      }
    };
  }

  private void receive(String bytes) {
    stream.onData(Unpooled.copiedBuffer(bytes, ISO_8859_1));
  }

  private void logIn(int steps) {
    stream.onConnected();
    receive("+OK\r\n".repeat(steps));
  }

  @AfterEach
  void assertNoLeak() {
    stream.close();
    assertThat(budget.used()).isZero();
  }

  @Test
  void itDropsTheLoginOfTheCertificateAndTakesThatOfItsClients() {
    logIn(5);

    assertThat(stream.stage()).isEqualTo(SharedStream.Stage.READY);
    assertThat(sent.toString())
        .startsWith(
            encode("RESET", "AUTH app secret", "HELLO 3 SETNAME " + SharedStream.NAME, "SELECT 2"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void anyRefusalEndsIt(int step) {
    logIn(step);

    receive("-NOPERM\r\n");

    assertThat(stream.stage()).isEqualTo(SharedStream.Stage.REFUSED);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 100})
  void eachClientGetsItsOwnRepliesHoweverTheyArrive(int chunk) {
    logIn(5);
    stream.keepAlive();
    stream.expect(1, client("a"));
    stream.expect(3, client("b"));
    stream.expect(2, client("c"));
    String transaction = "+OK\r\n+QUEUED\r\n*1\r\n$1\r\n*\r\n";
    String replies = "%1\r\n+proto\r\n:3\r\n-ERR no\r\n" + transaction + ":1\r\n:";

    for (int at = 0; at < replies.length(); at += chunk) {
      receive(replies.substring(at, Math.min(replies.length(), at + chunk)));
    }
    stream.close();

    assertThat(received).containsExactly("a -ERR no\r\n", "b " + transaction, "c lost");
  }

  @Test
  void aReplyWithoutARequestBreaksIt() {
    logIn(6);

    assertThat(stream.stage()).isEqualTo(SharedStream.Stage.BROKEN);
  }
}
