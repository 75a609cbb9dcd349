package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Changes a group whose servers have renamed CONFIG, except for one replica. */
@NeedsRedis
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HardenedGroupTest {

  private SupervisedGroup group;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    String rename = "rename-command CONFIG hidden-name";
    group =
        SupervisedGroup.start(
            folder,
            Optional.of(ServerBinary.REDIS),
            List.of(rename),
            1,
            List.of("sentinel rename-command m CONFIG hidden-name"),
            List.of());
    Daemon plain = group.servers.get(2);
    plain.stop();
    Files.writeString(plain.file, Files.readString(plain.file).replace(rename, ""));
    plain.start();
    group.awaitReplication();
  }

  @AfterAll
  void stop() {
    group.close();
  }

  @Test
  void commandsUseTheNameThatEachNodeKnows() throws IOException {
    CliResult result = group.cli("set-server", "slowlog-max-len", "77");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(result.toString()).doesNotContain("hidden-name");
    for (Daemon server : group.servers) {
      assertThat(server.file).content().contains("slowlog-max-len 77");
    }
    assertThat(group.cli("call", "CONFIG", "GET", "slowlog-max-len").out()).contains("77");
  }

  @Test
  void callPassesOnArgumentsThatBeginLikeOptions() throws IOException {
    CliResult result = group.cli("call", "ACL", "SETUSER", "app", "+@all", "-append", "-hset");

    assertThat(result.status()).as(result.toString()).isZero();
    assertThat(group.master().run("ACL GETUSER app")).contains("-append", "-hset");
    assertThat(group.cli("call", "ECHO", "-1").out()).isEqualToIgnoringNewLines("-1");
    assertThat(group.cli("call", "--", "ECHO", "--x").out()).isEqualToIgnoringNewLines("--x");
    assertThat(group.cli("call", "DEL", "k", "--nod", "x").status()).isEqualTo(2);
  }

  @Test
  void callStillTakesShortOptionsWithAnAttachedValue() {
    String port = "-p" + group.supervisors.get(0).port;

    assertThat(CliResult.of("call", "-h127.0.0.1", "m", "PING", port).out()).contains("PONG");
    CliResult ambiguous = CliResult.of("call", port, "m", "RPUSH", "list", "a", "-abc");
    assertThat(ambiguous.status()).isEqualTo(2);
    assertThat(ambiguous.err()).contains("put -- before").doesNotContain("bc");
  }
}
