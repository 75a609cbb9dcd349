package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A profile replaces all connection options of a secured supervisor. */
final class ProfileTest {

  @TempDir private Path directory;

  @Test
  void commandsNeedNoOtherOptionAndSkipASupervisorThatIsDown() throws Exception {
    int port = FreePorts.next();
    TestAuthority.root(directory, "ca").issue("own", "IP:127.0.0.1");
    Files.writeString(
        directory.resolve("s.conf"),
        """
        port 0
        bind 127.0.0.1
        tls-port %d
        tls-cert-file own.crt
        tls-key-file own.key
        tls-ca-cert-file ca.crt
        user default off
        user ops on >sesame +@all
        sentinel monitor orders 127.0.0.1 %d 2
        """
            .formatted(port, FreePorts.next()));
    String profile =
        Files.writeString(
                directory.resolve("profile"),
                """
                supervisors 127.0.0.1:%d,127.0.0.1:%d
                user ops
                password sesame
                cacert ca.crt
                cert own.crt
                key own.key
                """
                    .formatted(FreePorts.next(), port))
            .toString();

    try (ChildProcess daemon = Programs.startSentinel(directory, "s.conf")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> daemon.output().contains("+monitor"));

      assertThat(CliResult.of("masters", "--profile", profile).out()).contains("orders");
      assertThat(CliResult.of("masters", "--profile", profile, "-a", "x").status()).isEqualTo(7);
      CliResult untrusted = CliResult.of("masters", "--tls", "-p", "" + port);
      assertThat(untrusted.status()).isEqualTo(4);
      assertThat(untrusted.err()).contains("--cacert");
    }
  }
}
