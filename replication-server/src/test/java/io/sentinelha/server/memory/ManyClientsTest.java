package io.sentinelha.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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
  private final List<RawClient> clients = new ArrayList<>();

  private RawClient connect(ForkedServer server) throws IOException {
    RawClient client = new RawClient(server.port(), SmallServer.PATIENCE);
    clients.add(client);
    return client;
  }

  @AfterEach
  void disconnect() throws IOException {
    for (RawClient client : clients) {
      client.close();
    }
  }

  @Test
  void anIdleConnectionDoesNotKeepItsLastRequest() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(200_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      for (int i = 0; i < 500; i++) {
        assertThat(connect(server).summarize(set)).isEqualTo("+OK");
      }
    }
  }

  /** Sends a request from each of many new clients during a write pause, and then ends it. */
  private List<RawClient> sendDuringPause(ForkedServer server, int count, List<String> request)
      throws IOException {
    RawClient operator = connect(server);
    assertThat(operator.summarize("CLIENT PAUSE 600000 WRITE")).isEqualTo("+OK");
    List<RawClient> writers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      RawClient writer = connect(server);
      assertThat(writer.summarize("PING")).isEqualTo("+PONG");
      writer.queue(request);
      writer.flush();
      writers.add(writer);
    }
    assertThat(operator.summarize("CLIENT UNPAUSE")).isEqualTo("+OK");
    return writers;
  }

  @Test
  void largeRequestsThatExceedTheHeapTogetherAreReadInTurn() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(100_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory, "--appendonly", "yes")) {
      for (RawClient writer : sendDuringPause(server, 700, set)) {
        assertThat(writer.receiveSummary()).isEqualTo("+OK");
      }
    }
  }

  @Test
  void smallRequestsThatExceedTheHeapTogetherAreReadInTurn() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(15_000));
    try (ForkedServer server = SmallServer.start(FEW_MEGABYTES, directory)) {
      for (RawClient writer : sendDuringPause(server, 2_000, set)) {
        assertThat(writer.receiveSummary()).isEqualTo("+OK");
      }
    }
  }

  @Test
  void repliesThatExceedTheMemoryTogetherAreSentInTurn() throws Exception {
    ExecutorService readers = Executors.newCachedThreadPool();
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      RawClient operator = connect(server);
      for (int i = 0; i < 240; i++) {
        operator.summarize(List.of("RPUSH", "jobs", "x".repeat(50_000)));
      }
      operator.summarize("CLIENT PAUSE 600000 WRITE");
      List<Future<String>> replies = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        RawClient reader = connect(server);
        reader.queue(List.of("INCR", "reads")).queue(List.of("LRANGE", "jobs", "0", "-1")).flush();
        replies.add(readers.submit(() -> reader.receiveSummary() + reader.receiveSummary()));
      }
      operator.summarize("CLIENT UNPAUSE");

      for (Future<String> reply : replies) {
        assertThat(reply.get()).matches("(?s):\\d+\\*240\\s.*");
      }
      assertThat(operator.call("GET", "reads")).isEqualTo("$2\r\n20\r\n");
    } finally {
      readers.shutdownNow();
    }
  }

  @Test
  void aReplyIsRefusedIfTheClientsBeforeItNeverRead() throws IOException {
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      RawClient operator = connect(server);
      for (int i = 0; i < 400; i++) {
        operator.summarize(List.of("RPUSH", "jobs", "x".repeat(50_000)));
      }
      String header;
      do {
        header = connect(server).send("LRANGE", "jobs", "0", "-1").takeUntil("\r\n");
      } while (header.startsWith("*"));

      assertThat(header).startsWith("-OOM");
    }
  }

  @Test
  void oneMessageToManySubscribersDoesNotFillTheHeap() throws IOException {
    try (ForkedServer server = SmallServer.start(FEW_MEGABYTES, directory)) {
      for (int i = 0; i < 600; i++) {
        connect(server).summarize("SUBSCRIBE news");
      }
      RawClient publisher = connect(server);

      assertThat(publisher.summarize(List.of("PUBLISH", "news", "x".repeat(60_000))))
          .isEqualTo(":600");
      assertThat(publisher.summarize("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void subscribersThatDoNotReadAreDisconnectedBeforeOtherClientsSuffer() throws IOException {
    List<String> publish = List.of("PUBLISH", "news", "x".repeat(20_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      for (int i = 0; i < 20; i++) {
        connect(server).summarize("SUBSCRIBE news");
      }
      RawClient publisher = connect(server);

      String receivers;
      do {
        receivers = publisher.summarize(publish);
        assertThat(receivers).startsWith(":");
      } while (!receivers.equals(":0"));

      assertThat(connect(server).summarize("PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void longNamesAndTheirListAreRefusedWhenTheyFillTheHeap() throws IOException {
    List<String> setName = List.of("CLIENT", "SETNAME", "n".repeat(100_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      RawClient operator = connect(server);
      String reply;
      do {
        reply = connect(server).summarize(setName);
      } while (reply.equals("+OK"));

      assertThat(reply).startsWith("-OOM");
      assertThat(operator.summarize("CLIENT LIST")).startsWith("-OOM");
      assertThat(operator.summarize("CLIENT SETNAME operator")).isEqualTo("+OK");
    }
  }

  @Test
  void requestsBehindABlockedOneStayInTheSocket() throws IOException {
    List<String> set = List.of("SET", "key", "x".repeat(10_000));
    try (ForkedServer server = SmallServer.start(MEGABYTES, directory)) {
      RawClient operator = connect(server);
      List<RawClient> consumers = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        RawClient consumer = connect(server);
        consumer.queue(List.of("BLPOP", "jobs", "0"));
        for (int sent = 0; sent < 6; sent++) {
          consumer.queue(set);
        }
        consumer.flush();
        consumers.add(consumer);
        assertThat(operator.summarize("PING")).isEqualTo("+PONG");
      }

      for (int i = 0; i < consumers.size(); i++) {
        operator.call("RPUSH", "jobs", "job");
      }

      for (RawClient consumer : consumers) {
        assertThat(consumer.receiveSummary()).startsWith("*2");
        for (int i = 0; i < 6; i++) {
          assertThat(consumer.receiveSummary()).isEqualTo("+OK");
        }
      }
    }
  }
}
