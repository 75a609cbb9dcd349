package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Buffers that are small for each client, but together larger than the server's memory. */
@Slow
final class ManyClientsTest {

  private static final int MEGABYTES = 64;

  /** A heap that a few thousand clients can fill. */
  private static final int FEW_MEGABYTES = 32;

  @TempDir Path directory;
  private final List<SummaryClient> clients = new ArrayList<>();

  private SummaryClient connect(ForkedServer server) throws IOException {
    SummaryClient client = new SummaryClient(server.port(), 1024);
    clients.add(client);
    return client;
  }

  @AfterEach
  void disconnect() throws IOException {
    for (SummaryClient client : clients) {
      client.close();
    }
  }

  @Test
  void anIdleConnectionDoesNotKeepItsLastRequest() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(200_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      for (int i = 0; i < 500; i++) {
        assertThat(connect(server).call(set)).isEqualTo("+OK");
      }
    }
  }

  /** Sends a request from each of many new clients during a write pause, and then ends it. */
  private List<SummaryClient> sendDuringPause(ForkedServer server, int count, List<String> request)
      throws IOException {
    SummaryClient operator = connect(server);
    assertThat(operator.call("CLIENT PAUSE 600000 WRITE")).isEqualTo("+OK");
    List<SummaryClient> writers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      SummaryClient writer = connect(server);
      assertThat(writer.call("PING")).isEqualTo("+PONG");
      writer.send(request);
      writer.flush();
      writers.add(writer);
    }
    assertThat(operator.call("CLIENT UNPAUSE")).isEqualTo("+OK");
    return writers;
  }

  @Test
  void largeRequestsThatExceedTheHeapTogetherAreReadInTurn() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(100_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory, "--appendonly", "yes")) {
      for (SummaryClient writer : sendDuringPause(server, 700, set)) {
        assertThat(writer.receive()).isEqualTo("+OK");
      }
    }
  }

  @Test
  void smallRequestsThatFillTheHeapCostSomeClientsTheirConnection() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(15_000));
    try (ForkedServer server = SmallServer.start(FEW_MEGABYTES, directory)) {
      sendDuringPause(server, 2_000, set);

      SummaryClient operator = connect(server);
      assertThat(operator.call("PING")).isEqualTo("+PONG");
      assertThat(Integer.parseInt(operator.info("connected_clients"))).isBetween(100, 2_000);
    }
  }

  @Test
  void oneMessageToManySubscribersDoesNotFillTheHeap() throws IOException {
    try (ForkedServer server = SmallServer.start(FEW_MEGABYTES, directory)) {
      for (int i = 0; i < 600; i++) {
        connect(server).call("SUBSCRIBE news");
      }
      SummaryClient publisher = connect(server);

      assertThat(publisher.call(List.of("PUBLISH", "news", "x".repeat(60_000)))).isEqualTo(":600");
      assertThat(publisher.call("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void subscribersThatDoNotReadAreDisconnectedBeforeOtherClientsSuffer() throws IOException {
    List<String> publish = List.of("PUBLISH", "news", "x".repeat(20_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      for (int i = 0; i < 20; i++) {
        connect(server).call("SUBSCRIBE news");
      }
      SummaryClient publisher = connect(server);

      String receivers;
      do {
        receivers = publisher.call(publish);
        assertThat(receivers).startsWith(":");
      } while (!receivers.equals(":0"));

      assertThat(connect(server).call("PING")).isEqualTo("+PONG");
    }
  }
}
