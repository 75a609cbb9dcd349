package io.sentinelha.core.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Nodes that find each other through a port mapper: Erlang's epmd or the built-in one. */
@NeedsLinux
final class PortMapperTest {

  private static final String HOST = "127.0.0.1";

  /** A few ports in a row that are probably free, and a mapper at another. */
  private final BusPorts ports = ports();

  private static BusPorts ports() {
    int mapper = FreePorts.next();
    int lowest = FreePorts.next();
    return new BusPorts(BusPorts.Mode.MAPPER, 0, mapper, lowest, lowest + 20);
  }

  private BusTestNode.Plan mapped(String name) {
    BusTestNode.Plan plan = BusTestNode.named(name);
    return new BusTestNode.Plan(
        new NodeName(name, HOST, 0),
        plan.cluster(),
        plan.secret(),
        ports,
        plan.limits(),
        plan.tls(),
        plan.finder());
  }

  private Process epmd(String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("epmd", "-port", Integer.toString(ports.mapper()));
    builder.command().addAll(List.of(arguments));
    builder.environment().put("ERL_EPMD_ADDRESS", HOST);
    return builder.redirectErrorStream(true).start();
  }

  private String names() throws IOException {
    return new String(epmd("-names").getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static void talk(BusTestNode a, BusTestNode b, String word) {
    a.send(b, word);
    b.awaitReceived(a.name().name() + ": " + word);
  }

  @Test
  void theFirstSupervisorOfAHostStartsAMapperForAll() throws IOException {
    try (BusTestNode a = mapped("a").start();
        BusTestNode b = mapped("b").start()) {
      talk(a, b, "hello");
      talk(b, a, "hello");
      assertThat(a.bus.port()).isNotEqualTo(b.bus.port());
      assertThat(names()) // Erlang's own tool understands it.
          .contains("name a at port " + a.bus.port())
          .contains("name b at port " + b.bus.port());
    }
  }

  @Test
  void whenTheMapperEndsConnectionsGoOnAndTheNextOneKnowsAll() throws IOException {
    BusTestNode a = mapped("a").start();
    try (BusTestNode b = mapped("b").start();
        BusTestNode c = mapped("c").start()) {
      talk(b, c, "before");
      a.close(); // It was the mapper.
      talk(b, c, "after");
      await()
          .atMost(BusTestNode.TIMEOUT)
          .until(() -> names().contains("name b ") && names().contains("name c "));
      try (BusTestNode again = mapped("a").start()) {
        talk(again, b, "I am back");
      }
    } finally {
      a.close();
    }
  }

  @Test
  void erlangsMapperServes() throws IOException, InterruptedException {
    Process epmd = epmd();
    try {
      await().atMost(BusTestNode.TIMEOUT).until(() -> names().contains("up and running"));
      try (BusTestNode a = mapped("a").start();
          BusTestNode b = mapped("b").start()) {
        talk(a, b, "hello");
        assertThat(names()).contains("name a at port " + a.bus.port());
        epmd.destroy();
        epmd.waitFor(BusTestNode.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        talk(a, b, "still here");
        await() // One of them has taken its place.
            .atMost(BusTestNode.TIMEOUT)
            .until(() -> names().contains("name a ") && names().contains("name b "));
      }
    } finally {
      epmd.destroyForcibly();
    }
  }

  @Test
  void aNameThatIsTakenOnTheHostIsRefused() throws IOException {
    try (BusTestNode a = mapped("a").start()) {
      assertThatIOException()
          .isThrownBy(() -> mapped("a").start())
          .withMessageStartingWith("the port mapper of this host already knows the name a: stop");
      assertThat(a.bus.refused()).isZero();
    }
  }

  @Test
  void aNodeThatTheMapperDoesNotKnowCannotBeReached() throws IOException {
    try (BusTestNode a = mapped("a").start()) {
      a.send(new NodeName("b", HOST, 0), "hello");
      assertThat(a.awaitReason())
          .isEqualTo(
              "the port mapper at 127.0.0.1:%d does not know b: start the supervisor there, with"
                      .formatted(ports.mapper())
                  + " the same cluster.port-mode");
    }
  }

  @Test
  void aHostWithoutAMapperCannotBeReached() throws IOException {
    try (BusTestNode a =
        BusTestNode.named("a").ports(ports).start()) { // Its own name says its port.
      a.send(new NodeName("b", HOST, 0), "hello");
      assertThat(a.awaitReason())
          .startsWith("the port mapper at 127.0.0.1:" + ports.mapper() + " refuses connections");
    }
  }

  @Test
  void portsThatAreAllInUseAreNamed() throws IOException {
    BusPorts one =
        new BusPorts(BusPorts.Mode.MAPPER, 0, ports.mapper(), ports.lowest(), ports.lowest());
    try (BusTestNode a = mapped("a").ports(one).start()) {
      assertThatIOException()
          .isThrownBy(() -> mapped("b").ports(one).start())
          .withMessage(
              "all ports from %1$d to %1$d are in use: raise cluster.listen-max"
                  .formatted(a.bus.port()));
    }
  }
}
