package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped HAProxy configuration routes clients to the current master. */
final class HaproxyTest {

  @TempDir private Path directory;

  @Test
  void oneAddressFollowsTheMasterThoughASupervisorIsGone() throws Exception {
    try (HttpGroup http = HttpGroup.start(directory);
        ServerProcess proxy = proxy(http)) {
      ProcessGroup group = http.group();
      awaitWrite(proxy, group.master());
      ServerProcess second = group.switchover();
      awaitWrite(proxy, second);
      group.awaitHealthy(second);

      group.supervisors().get(0).kill();
      ServerProcess third = group.awaitFailover(group.killMaster());
      awaitWrite(proxy, third);

      try (RespClient direct = group.connect(third)) {
        assertThat(RespClient.text(direct.call("GET", "through"))).isEqualTo(third.name());
      }
    }
  }

  private ServerProcess proxy(HttpGroup http) throws IOException {
    int port = Ports.free(1).get(0);
    Files.writeString(
        directory.resolve("haproxy.cfg"),
        http.example("haproxy.cfg").replace("bind :6379", "bind 127.0.0.1:" + port));
    return ServerProcess.start(
        List.of("haproxy", "-db", "-n", "100", "-f", "haproxy.cfg"), directory, "haproxy", port);
  }

  private static void awaitWrite(ServerProcess proxy, ServerProcess master) {
    Await.until(
        "a write reaches " + master.name(),
        HttpGroup.WAIT_MILLIS,
        () -> {
          try (RespClient client = new RespClient(proxy.port, 1_000)) {
            return RespClient.text(client.call("INFO", "server"))
                    .contains("tcp_port:" + master.port)
                && RespClient.text(client.call("SET", "through", master.name())).equals("OK");
          }
        });
  }
}
