package io.sentinelha.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.lines.NewerCommands;
import io.sentinelha.resp.server.Command;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.server.replication.FieldExpiryParityTest;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command tables must match the COMMAND output of redis-server. */
@NeedsRedis
final class CommandTableTest {

  /** The notes of a key specification, which the bundled server omits. */
  private static final Pattern NOTES =
      Pattern.compile("\\*8\r\n\\$5\r\nnotes\r\n\\$\\d+\r\n[^\r]*\r\n");

  /** Subcommands, which are queried individually. */
  private static final Pattern SUBCOMMANDS =
      Pattern.compile("\\*\\d+\r\n\\*10\r\n.*", Pattern.DOTALL);

  @TempDir Path folder;

  @Test
  void everyCommandIsDescribedAsARealServerDescribesIt() throws Exception {
    try (RealServer redis = RealServer.start(folder);
        DataServer server =
            DataServer.start(
                ServerConfig.of(List.of("--port", "0", "--dir", folder.toString())), status -> {});
        RawClient real = new RawClient(redis.port());
        RawClient ours = new RawClient(server.listen())) {
      assertThat(names())
          .containsAll(
              real.call("COMMAND", "LIST")
                  .lines()
                  .filter(line -> line.matches("[a-z].*"))
                  .toList());
      for (String name : names()) {
        if (!isNewer(name)) {
          assertThat(description(ours, name)).as(name).isEqualTo(description(real, name));
        }
      }
    }
  }

  @Test
  void newerCommandsAreDescribedAsByRedis8OrValkey9() throws Exception {
    try (RealServer redis = RealServer.start(ServerBinary.REDIS_8, folder);
        RealServer valkey = RealServer.start(ServerBinary.VALKEY_9, folder);
        DataServer server =
            DataServer.start(
                ServerConfig.of(List.of("--port", "0", "--dir", folder.toString())), status -> {});
        RawClient ofRedis = new RawClient(redis.port());
        RawClient ofValkey = new RawClient(valkey.port());
        RawClient ours = new RawClient(server.listen())) {
      for (String name : names().stream().filter(CommandTableTest::isNewer).toList()) {
        assertThat(description(ours, name))
            .as(name)
            .isIn(description(ofRedis, name), description(ofValkey, name));
      }
    }
  }

  /** WITHSCORE has changed the arity of two older commands. */
  private static boolean isNewer(String name) {
    return NewerCommands.has(name) || name.matches("z(rev)?rank");
  }

  private static List<String> names() {
    List<String> names = new ArrayList<>();
    for (Command command : new TestEngine(TestEngine.allFamilies()).engine.commands().all()) {
      names.add(command.fullName());
      command.subcommands().forEach(sub -> names.add(sub.fullName()));
    }
    names.removeAll(FieldExpiryParityTest.COMMANDS); // That test compares them with Redis 8.
    names.removeIf(name -> name.startsWith("replication")); // Redis has no REPLICATION command.
    return names;
  }

  private static String description(RawClient client, String name) throws IOException {
    String reply = NOTES.matcher(client.call("COMMAND", "INFO", name)).replaceAll("*6\r\n");
    return reply.substring(0, 9) + SUBCOMMANDS.matcher(reply.substring(9)).replaceAll("");
  }
}
