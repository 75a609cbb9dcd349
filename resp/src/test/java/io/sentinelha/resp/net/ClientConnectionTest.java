package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.resp.logs.Logs;
import io.sentinelha.resp.server.DeferredReply;
import io.sentinelha.resp.server.PipelinedReply;
import io.sentinelha.testkit.RawClient;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the lifecycle of a connection: reply order, half-closing, protocol errors and limits. */
final class ClientConnectionTest {

  private final SocketTestServer server;

  ClientConnectionTest() throws Exception {
    server = new SocketTestServer();
  }

  @BeforeEach
  void clearLogs() throws Exception {
    Logs.clear();
  }

  @AfterEach
  void end() throws Exception {
    server.close();
  }

  @Test
  void requestMayArriveInPieces() throws Exception {
    try (RawClient slow = server.client();
        RawClient other = server.client()) {
      String request = "*2\r\n$4\r\nECHO\r\n$5\r\nhello\r\n";
      for (int i = 0; i < request.length(); i++) {
        slow.sendRaw(request.substring(i, i + 1));
        other.expect("+PONG\r\n", "ping");
      }
      slow.expect("$5\r\nhello\r\n");
    }
  }

  @Test
  void halfClosedClientGetsAllItsReplies() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("PING\r\n".repeat(5000)).endOutput();
      client.expect("+PONG\r\n".repeat(5000)).expectEnd();
    }
  }

  @Test
  void partialRequestIsDiscardedOnDisconnect() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("*2\r\n$4\r\nECHO\r\n$5\r\nhe").endOutput().expectEnd();
    }
    assertAlone();
  }

  private void assertAlone() throws Exception {
    try (RawClient client = server.client()) {
      await().until(() -> client.summarize("client list").lines().count() == 1);
    }
  }

  @Test
  void closingConnectionWaitsForItsLastReply() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("last\r\nping\r\n");
      server.promise().complete(reply -> reply.simple("now"));
      client.expect("+now\r\n").expectEnd();
    }
  }

  @Test
  void deferredReplyBlocksLaterRequests() throws Exception {
    try (RawClient client = server.client();
        RawClient other = server.client()) {
      client.sendRaw("ping a\r\nlater\r\nping b\r\n").expect("$1\r\na\r\n");
      DeferredReply promise = server.promise();
      other.expect("+PONG\r\n", "ping");
      promise.complete(reply -> reply.simple("now"));
      client.expect("+now\r\n$1\r\nb\r\n");
    }
  }

  @Test
  void deferredReplyReachesAHalfClosedClient() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("later\r\nping\r\n").endOutput();
      server.promise().complete(reply -> reply.simple("now"));
      client.expect("+now\r\n+PONG\r\n").expectEnd();
    }
  }

  @Test
  void pipelinedRepliesKeepTheirOrderWhileLaterRequestsRun() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("ping a\r\nsoon\r\nping b\r\nsoon\r\nping c\r\n").expect("$1\r\na\r\n");
      PipelinedReply first = server.openReply();
      server.openReply().complete(reply -> reply.simple("second"));
      first.complete(reply -> reply.simple("first"));
      client.expect("+first\r\n$1\r\nb\r\n+second\r\n$1\r\nc\r\n");
      client.expect("+PONG\r\n", "ping");
    }
  }

  @Test
  void connectionClosesOnlyAfterPipelinedReplies() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("soon\r\nsoon\r\nquit\r\n");
      PipelinedReply first = server.openReply();
      server.openReply().complete(reply -> reply.error("ERR second"));
      first.complete(reply -> reply.simple("first"));
      client.expect("+first\r\n-ERR second\r\n+OK\r\n").expectEnd();
    }
  }

  @Test
  void clientReplyModeAlsoSuppressesLateReplies() throws Exception {
    try (RawClient client = server.client()) {
      client.sendRaw("client reply skip\r\nsoon\r\nping\r\n");
      server.openReply().complete(reply -> reply.simple("now"));
      client.expect("+PONG\r\n");
    }
  }

  @Test
  void replyForADisconnectedClientIsDropped() throws Exception {
    DeferredReply promise;
    try (RawClient client = server.client()) {
      client.sendRaw("later\r\n");
      promise = server.promise();
    }
    promise.complete(reply -> reply.simple("now"));
    assertAlone();
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST / HTTP/1.1\r\n", "host: example.org\r\n", "*1\r\n$4\r\npost\r\n"})
  void httpClientIsDisconnectedWithoutAReply(String bytes) throws Exception {
    for (int i = 0; i < 3; i++) {
      try (RawClient client = server.client()) {
        client.sendRaw(bytes + "\r\nPING\r\n").expectEnd();
      }
    }
    assertThat(Logs.lines()).filteredOn(line -> line.contains("sent an HTTP request")).hasSize(1);
  }

  @Test
  void protocolErrorFollowsEarlierRepliesAndClosesTheConnection() throws Exception {
    try (RawClient client = server.client()) {
      client
          .sendRaw("PING\r\n*1\r\nPING\r\nPING\r\n")
          .expect("+PONG\r\n-ERR Protocol error: expected '$', got 'P'\r\n")
          .expectEnd();
    }
  }

  @Test
  void aLargeArgumentArrivesWhole() throws Exception {
    try (RawClient client = server.client()) {
      String large = "0123456789abcdef".repeat(1 << 20);
      client.send("echo", large).expect("$" + large.length() + "\r\n");
      assertThat(client.take(large.length()).equals(large)).isTrue();
    }
  }

  @Test
  void clientDataIsNotLogged() throws Exception {
    try (RawClient client = server.client()) {
      client.send("auth", "s3cret").receive();
      client.send("s3cret", "s3cret").receive();
      client.expect("-ERR internal error\r\n", "fail", "s3cret");
    }
    assertThat(Logs.lines())
        .anySatisfy(line -> assertThat(line).contains("command fail failed"))
        .noneSatisfy(line -> assertThat(line).contains("s3cret"));
  }

  @Test
  void clientsAreKilledByAddressIdAndType() throws Exception {
    try (RawClient killer = server.client();
        RawClient one = server.client().expect("+PONG\r\n", "ping");
        RawClient two = server.client();
        RawClient three = server.client()) {
      killer.expect(
          "+OK\r\n",
          "client",
          "kill",
          SocketAddresses.of(one.socket().getLocalSocketAddress(), null));
      one.expectEnd();
      long id = Long.parseLong(two.summarize("client id").substring(1));
      killer.expect(":1\r\n", "client", "kill", "id", "" + id);
      killer.expect(":0\r\n", "client", "kill", "id", "" + id);
      two.expectEnd();
      three.send("subscribe", "x").receive();
      killer.expect(":1\r\n", "client", "kill", "type", "pubsub");
      three.expectEnd();
      killer.sendRaw("ping\r\nclient kill type normal skipme no\r\nping\r\n");
      killer.expect("+PONG\r\n:1\r\n").expectEnd();
    }
  }

  @Test
  void clientSetinfoRecordsTheLibrary() throws Exception {
    try (RawClient client = server.client()) {
      client.expect("+OK\r\n", "client", "setinfo", "lib-name", "jedis");
      client.expect("+OK\r\n", "client", "setinfo", "LIB-VER", "8.0.2");
      assertThat(client.call("client", "info"))
          .contains(
              "addr=" + SocketAddresses.of(client.socket().getLocalSocketAddress(), null),
              "laddr=" + SocketAddresses.of(client.socket().getRemoteSocketAddress(), null),
              "cmd=client|info")
          .endsWith("lib-name=jedis lib-ver=8.0.2\n\r\n");
    }
  }

  @Test
  void aRequestBeyondTheLimitEndsTheConnection() throws Exception {
    try (SocketTestServer small = new SocketTestServer(Map.of("client-query-buffer-limit", "1mb"));
        RawClient client = small.client()) {
      client.sendRaw("*3\r\n$4\r\necho\r\n$900000\r\n" + "x".repeat(900_000) + "\r\n");
      try {
        client.sendRaw("$900000\r\n" + "x".repeat(400_000));
      } catch (UncheckedIOException e) {
        // The server has already closed it.
        assertThat(e).hasCauseInstanceOf(SocketException.class);
      }
      client.expectEnd();
    }
  }
}
