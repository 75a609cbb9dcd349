package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ModeClientTest {

  @Test
  void anAcceptedChangeWhoseResultCannotBeReadIsInDoubt() throws Exception {
    IoEventLoopGroup loops = EventLoops.create(1, "stub");
    ServerIdentity identity = new ServerIdentity("7.0.15", "sentinel", Optional.empty());
    try (StandIn stub = new StandIn(loops, identity, Map.of(), ModeClientTest::acceptOnlyRole)) {
      ModeClient group =
          new ModeClient(
              SupervisorClient.ofSource(Optional.empty(), "127.0.0.1:" + stub.port(), true),
              "orders",
              new Progress(new PrintWriter(Writer.nullWriter())));

      assertThatExceptionOfType(CommandFailedException.class)
          .isThrownBy(() -> group.change(ModeStatus.of(Map.of("role", "standby")), Kind.PRIMARY))
          .satisfies(e -> assertThat(e.status()).isEqualTo(CommandFailedException.IN_DOUBT));
    } finally {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private static void acceptOnlyRole(CommandRegistry registry) {
    registry
        .line("sentinel|-2|admin|0 0 0||||sentinel|2.8.4||Answers")
        .on(
            "sentinel",
            call -> {
              if (call.args().count() > 2 && call.args().text(2).equals("ROLE")) {
                call.reply().ok();
              } else {
                call.reply().error("ERR shutting down");
              }
            });
  }
}
