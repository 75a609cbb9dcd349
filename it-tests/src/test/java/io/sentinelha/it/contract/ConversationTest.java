package io.sentinelha.it.contract;

import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the replies of Sentinel HA and redis-sentinel to connection, ACL, Pub/Sub and COMMAND
 * requests, byte by byte. Neither monitors a master.
 */
@SharesCores
final class ConversationTest {

  /** Requests that Sentinel HA deliberately answers differently, and the start of its reply. */
  private static final Map<String, String> DIFFERENT =
      Map.of(
          // Harmless to serve; old clients and health checks send it.
          "quit",
          "+OK|<end>",
          // Added in Redis 7.2; client libraries send it when they connect.
          "client setinfo lib-name x",
          "+OK|",
          // Redis 7.0 replies OK, overflows, and does not pause.
          "client pause 9223372036854775807",
          "-ERR timeout is out of range|",
          // Help texts are generated from Sentinel HA's own command table.
          "client help",
          "*35|+CLIENT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:|+ID|",
          "command help",
          "*17|+COMMAND <subcommand> [<arg> [value] [opt] ...]. Subcommands are:|",
          "acl help",
          "*27|+ACL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:|+CAT [");

  private record Sides(ComparedSupervisor real, ComparedSupervisor ours) implements AutoCloseable {

    static Sides start(Path directory, String... lines) throws IOException {
      ComparedSupervisor real = side("redis", Product.REDIS_SENTINEL, directory, lines);
      try {
        return new Sides(real, side("ours", Product.SUPERVISOR, directory, lines));
      } catch (IOException | RuntimeException e) {
        real.supervisor().close();
        throw e;
      }
    }

    private static ComparedSupervisor side(
        String kind, List<String> program, Path directory, String... lines) throws IOException {
      ServerProcess process = Standalone.start(directory.resolve(kind), program, lines);
      until(kind + " answers", () -> !Query.text(process.port, "PING").isEmpty());
      return new ComparedSupervisor(
          kind, process, new ReplyMasking().with("laddr=127.0.0.1:" + process.port, "my address"));
    }

    /** Sends the same requests to both, on one connection each, and compares the replies. */
    void assertSame(String opening, List<String> steps) throws IOException {
      try (RawClient their = real.open();
          RawClient our = ours.open()) {
        their.callInline(opening);
        our.callInline(opening);
        for (String step : steps) {
          assertThat(ours.ask(our, step))
              .as("after '%s': %s", opening, step)
              .isEqualTo(real.ask(their, step));
        }
      }
    }

    void assertSameAlone(String step) throws IOException {
      assertThat(alone(ours, step)).as(step).isEqualTo(alone(real, step));
    }

    static String alone(ComparedSupervisor side, String step) throws IOException {
      try (RawClient wire = side.open()) {
        return side.ask(wire, step);
      }
    }

    @Override
    public void close() {
      real.supervisor().close();
      ours.supervisor().close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void conversationsAreTheSame(int protocol, @TempDir Path directory) throws IOException {
    try (Sides sides = Sides.start(directory)) {
      for (List<String> steps :
          List.of(
              Conversations.BASICS,
              Conversations.HELLO,
              Conversations.CLIENT,
              Conversations.REPLY,
              Conversations.TRACKING,
              Conversations.COMMAND,
              Conversations.ACL,
              Conversations.USERS,
              Conversations.PUBSUB)) {
        sides.assertSame("hello " + protocol, steps);
      }
    }
  }

  @Test
  void unauthenticatedClientsGetTheSameReplies(@TempDir Path directory) throws IOException {
    try (Sides sides = Sides.start(directory, "requirepass secret")) {
      sides.assertSame("", Conversations.BEFORE_AUTH);
      for (String bytes : List.of("*11", "*1\r\n$16385", "post", "*abc", "nosuch\r\nhost: a")) {
        sides.assertSameAlone(bytes);
      }
      sides.assertSame("auth secret", Conversations.PASSWORDS);
    }
  }

  @Test
  void rawInputIsParsedTheSame(@TempDir Path directory) throws IOException {
    try (Sides sides = Sides.start(directory)) {
      for (String bytes : Conversations.STREAMS) {
        sides.assertSameAlone(bytes);
      }
      for (String bytes : Conversations.LONG_LINES) {
        try (RawClient their = sides.real().open();
            RawClient our = sides.ours().open()) {
          assertThat(our.sendRaw(bytes).takeAll()).isEqualTo(their.sendRaw(bytes).takeAll());
        }
      }
    }
  }

  @Test
  void everyListedDifferenceStillExists(@TempDir Path directory) throws IOException {
    try (Sides sides = Sides.start(directory)) {
      for (Map.Entry<String, String> each : DIFFERENT.entrySet()) {
        String our = Sides.alone(sides.ours(), each.getKey());
        assertThat(our).as(each.getKey()).startsWith(each.getValue());
        assertThat(our).isNotEqualTo(Sides.alone(sides.real(), each.getKey()));
      }
    }
  }
}
