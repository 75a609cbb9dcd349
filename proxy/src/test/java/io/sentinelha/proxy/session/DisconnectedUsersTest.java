package io.sentinelha.proxy.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job queue gets its disconnect, while other clients of that proxy get an error. */
final class DisconnectedUsersTest {
  private final SessionHarness client = new SessionHarness();

  @ParameterizedTest
  @CsvSource({"jobs, true", "app, false"})
  void aWriteInACrash(String user, boolean isDisconnected) {
    client.call("AUTH " + user + " secret");
    client.send("INCR a");

    client.crash();

    assertThat(client.run().startsWith("-UNCONFIRMED")).isEqualTo(!isDisconnected);
    assertThat(client.closed).isEqualTo(isDisconnected);
  }

  @ParameterizedTest
  @CsvSource({"AUTH jobs secret, true", "HELLO 3 AUTH jobs secret, true", "AUTH jobs, false"})
  void aLoginWithoutAMaster(String login, boolean isSilent) {
    client.serverUp = false;
    client.call(login);

    client.session.failWaitingRequests();

    assertThat(client.run().isEmpty()).isEqualTo(isSilent);
    assertThat(client.closed).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"jobs, true", "app, false"})
  void aWriteThatABundledServerCouldNotConfirm(String user, boolean isDisconnected) {
    client.call("AUTH " + user + " secret");
    client.send("INCR a");

    client.session.onServerData(client.buffer("-UNCONFIRMED no replica has answered\r\n"));

    assertThat(client.closed).isEqualTo(isDisconnected);
  }
}
