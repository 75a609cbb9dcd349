package io.sentinelha.it.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server without maxmemory whose heap is small. */
final class FullHeapTest {

  private static final String VALUE = "x".repeat(16_000);

  @Test
  void writesAreRefusedAndWhatIsThereIsServed(@TempDir Path folder) throws Exception {
    int port = Ports.free(1).get(0);
    List<String> command =
        List.of(
            "env",
            "SENTINEL_JAVA_OPTS=-Xmx256m",
            Product.launcher(),
            "server",
            "--port",
            "" + port,
            "--save",
            "");
    try (ServerProcess server = ServerProcess.start(command, folder, "server", port)) {
      Await.ready(port);
      try (RespClient client = new RespClient(server.port, Bundled.PATIENCE_MILLIS)) {
        assertThat(
                ask(
                    client,
                    "EVAL",
                    "local t = {} for i = 1, 1e9 do t[i] = ARGV[1] .. i end",
                    "0",
                    VALUE))
            .contains("not enough memory");
        String answer = "OK";
        for (int key = 0; answer.equals("OK"); key++) {
          answer = ask(client, "SET", "key" + key, VALUE);
        }

        assertThat(answer).startsWith("OOM").contains("-Xmx");
        assertThat(ask(client, "GET", "key0")).isEqualTo(VALUE);
        assertThat(ask(client, "FLUSHALL")).isEqualTo("OK");
        assertThat(ask(client, "SET", "key0", VALUE)).isEqualTo("OK");
      }
    }
  }

  private static String ask(RespClient client, String... words) throws IOException {
    client.send(words);
    return RespClient.text(client.receive(Bundled.PATIENCE_MILLIS));
  }
}
