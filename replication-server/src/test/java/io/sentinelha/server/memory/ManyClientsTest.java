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

  @TempDir Path directory;
  private final List<SummaryClient> clients = new ArrayList<>();

  private SummaryClient connect(ForkedServer server) throws IOException {
    SummaryClient client = new SummaryClient(server.port());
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
