package io.sentinelha.core.link;

import static io.sentinelha.core.engine.ChannelKind.COMMAND;
import static io.sentinelha.core.engine.ChannelKind.PUBSUB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.Cause;
import io.sentinelha.core.engine.LinkRequest;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LettuceLinksTest {

  private static final String SUBSCRIBED =
      "*3\r\n$9\r\nsubscribe\r\n$18\r\n__sentinel__:hello\r\n:1";

  private final List<String> heard = new CopyOnWriteArrayList<>();

  private static Cause closed(LinksUnderTest links) throws InterruptedException {
    return links.next(Event.ChannelClosed.class).cause();
  }

  @Test
  void aSilentRefusalOrResetMeansTheProcessIsGone() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest()) {
      Endpoint address;
      try (ScriptedServer server = new ScriptedServer(ScriptedServer.resetting())) {
        address = server.address();
        links.open(address, COMMAND);
        assertThat(closed(links)).isEqualTo(Cause.RESET);
      }
      links.open(address, COMMAND);
      assertThat(closed(links)).isEqualTo(Cause.REFUSED);
      assertThat(links.log()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-ERR max number of clients reached\r\n",
        "-DENIED Redis is running in protected mode\r\n",
        "HTTP/1.1 400 Bad Request\r\n\r\n"
      })
  void anErrorBeforeClosingMeansAliveAndIsLoggedOnce(String words) throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server = new ScriptedServer(ScriptedServer.saying(words))) {
      for (int i = 0; i < 3; i++) {
        links.open(server.address(), COMMAND);
        assertThat(closed(links)).isEqualTo(Cause.OTHER);
        links.open(server.address(), PUBSUB);
        assertThat(closed(links)).isEqualTo(Cause.OTHER);
      }
      String quoted = words.strip().replaceFirst("^-", "");
      assertThat(links.log()).singleElement().asString().contains("-link-refused", quoted);
    }
  }

  @Test
  void aMissingPermissionIsLoggedOncePerConnectionAndCommand() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(ScriptedServer.answering(heard, LettuceLinksTest::onlyPing))) {
      links.open(server.address(), PUBSUB);
      links.next(Event.ChannelOpened.class);
      for (int connection = 1; connection <= 2; connection++) {
        links.open(server.address(), COMMAND);
        links.next(Event.ChannelOpened.class);
        for (int i = 0; i < 3; i++) {
          links.send(new LinkRequest.Info());
          links.send(new LinkRequest.Hello(1, "payload"));
          links.send(new LinkRequest.Ping());
          links.next(Event.PingAnswered.class);
        }
        for (String command : List.of("INFO", "PUBLISH", "CLIENT")) {
          assertThat(links.log())
              .filteredOn(line -> line.contains("to=\"" + command + "\""))
              .as(command)
              .hasSize(connection);
        }
      }
      await().until(() -> links.log().stream().anyMatch(line -> line.contains("SUBSCRIBE")));
      assertThat(links.log()).allMatch(line -> line.contains("NOPERM")).hasSize(7);
    }
  }

  @Test
  void aQueryByIpAddressReachesANodeThatIsMonitoredByName() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(ScriptedServer.answering(heard, LettuceLinksTest::onlyPing))) {
      links.open(new Endpoint("localhost", server.address().port()), COMMAND);
      links.next(Event.ChannelOpened.class);

      assertThat(links.query(server.address(), "PING")).isPresent();
    }
  }

  private static String onlyPing(String request) {
    return request.equals("PING")
        ? "+PONG"
        : "-NOPERM this user has no permissions to run the '%s' command"
            .formatted(request.split(" ", 2)[0].toLowerCase(Locale.ROOT));
  }

  @Test
  void aWrongPasswordIsLoggedOnce() throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard,
                    request ->
                        request.startsWith("AUTH")
                            ? "-WRONGPASS invalid username-password pair or user is disabled."
                            : "-NOAUTH Authentication required."))) {
      Credentials wrong = new Credentials(Optional.empty(), Optional.of("wrong"));
      links.open(server.address(), COMMAND, Effect.Audience.DATA_NODE, wrong);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.Info());
      links.send(new LinkRequest.Ping());

      assertThat(links.next(Event.PingAnswered.class).reply())
          .isEqualTo(Event.PingReply.LOCKED_OUT);
      assertThat(links.log()).singleElement().asString().contains("WRONGPASS");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-ERR AUTH <password> called without any password configured for the default user. Are you"
            + " sure your configuration is correct?",
        "-ERR Client sent AUTH, but no password is set"
      })
  void aNodeWithoutAPasswordIsNotLogged(String answer) throws Exception {
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.answering(
                    heard,
                    request ->
                        request.startsWith("AUTH")
                            ? answer
                            : request.startsWith("SUBSCRIBE") ? SUBSCRIBED : "+PONG"))) {
      Credentials needless = new Credentials(Optional.empty(), Optional.of("needless"));
      links.open(server.address(), PUBSUB, Effect.Audience.DATA_NODE, needless);
      links.open(server.address(), COMMAND, Effect.Audience.DATA_NODE, needless);
      links.next(Event.ChannelOpened.class);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.Ping());
      links.next(Event.PingAnswered.class);
      assertThat(links.log()).isEmpty();
    }
  }

  @Test
  void aUserForPeersWithoutAPasswordHasNoPartInTheLogin() throws Exception {
    Credentials userAlone = new Credentials(Optional.of("sentinel"), Optional.empty());
    try (LinksUnderTest links = new LinksUnderTest();
        ScriptedServer peer =
            new ScriptedServer(ScriptedServer.answering(heard, request -> "+PONG"))) {
      links.open(peer.address(), COMMAND, Effect.Audience.PEER, userAlone);
      links.next(Event.ChannelOpened.class);
      links.send(new LinkRequest.Ping());
      links.next(Event.PingAnswered.class);
      assertThat(heard).startsWith("AUTH " + LinksUnderTest.OWN_PASSWORD);
    }
  }

  /** Lettuce warns of every connection that is closed twice. */
  @Test
  void anOrderlyShutdownLogsNothing() throws IOException, InterruptedException {
    try (ScriptedServer server =
        new ScriptedServer(
            ScriptedServer.answering(
                heard, request -> request.startsWith("SUBSCRIBE") ? SUBSCRIBED : "+OK"))) {
      LinksUnderTest links = new LinksUnderTest();
      links.open(server.address(), PUBSUB);
      links.open(server.address(), COMMAND);
      links.next(Event.ChannelOpened.class);
      links.next(Event.ChannelOpened.class);

      links.close();

      assertThat(links.log()).isEmpty();
    }
  }
}
