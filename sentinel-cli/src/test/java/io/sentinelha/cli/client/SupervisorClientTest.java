package io.sentinelha.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SupervisorClientTest {

  /** An address for documentation. It only names the reporter, and is never contacted. */
  private static final Endpoint REMOTE = new Endpoint("203.0.113.7", 26379);

  private static final Endpoint LOCAL = new Endpoint("127.0.0.1", 26379);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Access ANONYMOUS = Access.of(Connection.Encryption.NONE, Credentials.NONE);

  private final IoEventLoopGroup loops = EventLoops.create(1, "stand-in");
  private final List<StandIn> processes = new ArrayList<>();

  @AfterEach
  void stop() {
    processes.forEach(StandIn::close);
    loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private Endpoint start(String password) throws Exception {
    ServerIdentity identity = new ServerIdentity("7.0.15", "standalone", Optional.empty());
    StandIn process = new StandIn(loops, identity, Map.of("requirepass", password), registry -> {});
    processes.add(process);
    return new Endpoint("127.0.0.1", process.port());
  }

  private static SupervisorClient client(Endpoint supervisor, Access access) {
    return new SupervisorClient(
        () -> new SupervisorClient.Route(List.of(supervisor), access, "", Optional.empty()));
  }

  @Test
  void aRemoteSupervisorsLoopbackAddressesAreNotContactedOnThisMachine() throws Exception {
    Endpoint unrelated = start("");
    SupervisorClient remote = client(REMOTE, ANONYMOUS);
    String why = "loopback address on the machine of " + REMOTE;

    assertThatThrownBy(() -> remote.at(unrelated).open())
        .hasMessageContaining(why)
        .isInstanceOfSatisfying(
            CommandFailedException.class,
            e -> assertThat(e.status()).isEqualTo(CommandFailedException.UNREACHABLE));
    assertThatThrownBy(() -> remote.at(unrelated).openAsNode()).hasMessageContaining(why);
    assertThatThrownBy(() -> remote.openDataNode(unrelated)).hasMessageContaining(why);
    assertThatThrownBy(() -> remote.connectToDataNode(unrelated, TIMEOUT))
        .hasMessageContaining(why);
  }

  @Test
  void aDataNodeGetsItsOwnLoginOrElseThatOfTheSupervisors() throws Exception {
    Endpoint node = start("right");
    Credentials right = Credentials.NONE.withPassword("right");
    Credentials wrong = Credentials.NONE.withPassword("wrong");

    assertThat(ping(node, right, Credentials.NONE)).isEqualTo("PONG");
    assertThat(ping(node, wrong, right)).isEqualTo("PONG");
    assertThatThrownBy(() -> ping(node, right, wrong)).hasMessageStartingWith("WRONGPASS");
  }

  @Test
  void onlyADataNodeMayRefuseALoginThatItDoesNotNeed() throws Exception {
    Endpoint open = start("");
    Credentials unknown = Credentials.NONE.withUser("admin").withPassword("secret");

    assertThat(ping(open, unknown, Credentials.NONE)).isEqualTo("PONG");
    assertThatThrownBy(
            () -> client(open, Access.of(Connection.Encryption.NONE, unknown)).open(TIMEOUT))
        .hasMessageContainingAll(
            "denied access", "(set REDISCLI_AUTH to the supervisors' password");
  }

  private static String ping(Endpoint node, Credentials atSupervisors, Credentials atNodes)
      throws IOException {
    Access access = new Access(Connection.Encryption.NONE, atSupervisors, atNodes);
    try (Connection connection = client(LOCAL, access).connectToDataNode(node, TIMEOUT)) {
      return RespClient.text(connection.call("PING"));
    }
  }

  @Test
  void aLocalSupervisorsLoopbackPeersAreContacted() throws Exception {
    try (SupervisorConnection peer = client(LOCAL, ANONYMOUS).at(start("")).open(TIMEOUT)) {
      assertThat(peer.send(List.of("PING")).text()).isEqualTo("PONG");
    }
  }
}
