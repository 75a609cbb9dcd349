package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Written data survives a restart, even if settings or users have changed. */
final class RestartTest {

  @TempDir Path folder;
  private final AtomicInteger status = new AtomicInteger(-1);

  private interface Work {
    void with(RawClient client) throws IOException;
  }

  private void run(Work work, String... directives) throws Exception {
    List<String> all = new ArrayList<>(List.of("--port", "0", "--dir", folder.toString()));
    all.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    all.addAll(List.of(directives));
    try (DataServer server = DataServer.start(ServerConfig.of(all), status::set);
        RawClient client = new RawClient(server.listen())) {
      await().until(() -> status.get() >= 0 || !client.call("PING").startsWith("-LOADING"));
      work.with(client);
    }
  }

  @Test
  void restrictedCommandsAreReplayedFromTheAof() throws Exception {
    String[] renamed = {"--rename-command", "DEL", "", "--rename-command", "SET", "put"};
    run(
        client -> {
          client.call("PUT", "a", "1", "PX", "1");
          await().until(() -> client.call("GET", "a").equals("$-1\r\n"));
          client.call("PUT", "b", "1", "EX", "1000");
        },
        renamed);
    run(client -> assertThat(client.call("GET", "b")).isEqualTo("$1\r\n1\r\n"), renamed);
    assertThat(status).hasValue(-1);
  }

  @Test
  void transactionsAreReplayedRegardlessOfAcls() throws Exception {
    run(client -> {
      client.call("MULTI");
      client.call("SET", "a", "1");
      client.call("SET", "b", "2");
      assertThat(client.call("EXEC")).isEqualTo("*2\r\n+OK\r\n+OK\r\n");
    });
    run(
        client -> {
          assertThat(client.call("SET", "a", "3")).startsWith("-NOPERM");
          assertThat(client.call("MGET", "a", "b")).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n2\r\n");
        },
        "--user",
        "default on nopass ~* -@all +ping +mget");
  }

  @Test
  void savedStringsMayExceedTheCurrentLengthLimit() throws Exception {
    String half = "x".repeat(700_000);
    run(client -> {
      client.call("APPEND", "a", half);
      client.call("APPEND", "a", half);
      client.call("SETRANGE", "b", "1500000", "x");
      client.call("SETBIT", "c", "16000000", "1");
    });
    run(
        client -> {
          assertThat(client.call("STRLEN", "a")).isEqualTo(":1400000\r\n");
          assertThat(client.call("STRLEN", "b")).isEqualTo(":1500001\r\n");
          assertThat(client.call("STRLEN", "c")).isEqualTo(":2000001\r\n");
          assertThat(client.call("APPEND", "a", "x")).startsWith("-ERR string exceeds");
        },
        "--proto-max-bulk-len",
        "1mb");
  }
}
