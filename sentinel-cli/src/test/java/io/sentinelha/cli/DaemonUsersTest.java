package io.sentinelha.cli;

import static io.sentinelha.cli.Programs.redisCli;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a supervisor loads and saves ACL users. */
@NeedsRedis
final class DaemonUsersTest {

  private final String port = "" + FreePorts.next();

  @TempDir private Path folder;

  @Test
  void usersStartWithAllChannelsIfConfigured() throws Exception {
    try (ChildProcess daemon = start("user app on nopass +@all\nacl-pubsub-default allchannels")) {
      assertThat(ask("acl dryrun app subscribe +switch-master"))
          .as(daemon.output())
          .isEqualTo("OK");
    }
  }

  @Test
  void aRuleThatNoFileCanHoldIsRefusedAndSavingGoesOn() throws Exception {
    try (ChildProcess daemon = start("")) {
      assertThat(ask("acl setuser app &" + "x".repeat(65_536))).contains("65536 bytes at most");

      assertThat(ask("acl setuser app &" + "x".repeat(65_535))).as(daemon.output()).isEqualTo("OK");
    }
  }

  private ChildProcess start(String lines) throws Exception {
    String text = "bind 127.0.0.1\nport " + port + "\n" + lines + "\n";
    Path config = Files.writeString(folder.resolve("s.conf"), text);
    ChildProcess daemon = Programs.startSentinel(folder, config.toString());
    await().atMost(Duration.ofSeconds(60)).until(() -> ask("ping").equals("PONG"));
    return daemon;
  }

  private String ask(String line) throws Exception {
    return redisCli(("-p " + port + " " + line).split(" "));
  }
}
