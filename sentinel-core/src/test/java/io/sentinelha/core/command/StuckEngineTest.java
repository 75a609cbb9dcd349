package io.sentinelha.core.command;

import static io.sentinelha.core.command.SupervisorUnderTest.unused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.NullTransport;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StuckEngineTest {

  private final StringBuilder received = new StringBuilder();

  @ParameterizedTest
  @CsvSource({"'', +PONG", "secret, -NOAUTH"})
  void pingFailsWithOrWithoutALoginWhileTheEngineIsStuck(String password, String healthy)
      throws Exception {
    SentinelServer server =
        new SentinelServer(
            new SplittableRandom(1),
            (millis, task) -> () -> {},
            new SentinelCommands(
                EngineFixture.fresh()::view,
                () -> 0,
                unused(EngineGateway.class),
                unused(ProcessAccess.class),
                unused(Overview.class),
                Optional::empty),
            registry -> {},
            reason -> {});
    server.settings().load("requirepass", List.of(password));
    server.open();

    server.engineChecked(false);
    assertThat(ping(server)).startsWith(healthy);
    for (int i = 0; i < 4; i++) {
      server.engineChecked(false);
    }
    assertThat(ping(server)).startsWith("-STUCK");
    server.engineChecked(true);
    assertThat(ping(server)).startsWith(healthy);
  }

  private String ping(SentinelServer server) {
    received.setLength(0);
    ServerClient client =
        server
            .clients()
            .open(
                new NullTransport() {
                  @Override
                  public void write(byte[] bytes, int from, int length) {
                    received.append(new String(bytes, from, length, UTF_8));
                  }
                });
    server.dispatcher().execute(client, Args.of("PING"));
    client.reply().drain();
    return received.toString();
  }
}
