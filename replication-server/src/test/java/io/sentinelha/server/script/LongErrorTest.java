package io.sentinelha.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.ServerMain;
import io.sentinelha.testkit.ForkedServer;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An error or a status that quotes a string of a quarter of the heap does not end the server. */
@Slow
final class LongErrorTest {

  @TempDir Path folder;

  @Test
  void theScriptGetsAnError() throws Exception {
    try (ForkedServer server =
            ForkedServer.java(
                ServerMain.class,
                folder,
                "--dir",
                folder.toString(),
                "--busy-reply-threshold",
                "0");
        RawClient client = new RawClient(server.port())) {
      for (String ending :
          List.of(
              "return redis.error_reply(s)",
              "return _G[s]",
              "error(s)",
              "error({err=s})",
              "assert(false, s)",
              "return {err=s}")) {
        assertThat(run(client, ending)).as(ending).startsWith("-").contains("xxx...");
      }
      assertThat(run(client, "return {big_number=s}")).startsWith("-ERR not enough memory");
      assertThat(client.call("PING")).isEqualTo("+PONG\r\n");
    }
  }

  private static String run(RawClient client, String ending) throws IOException {
    return client.call("EVAL", "local s = string.rep('x', 7e7) " + ending, "0");
  }
}
