package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsLinux
final class EncryptedClientKeyTest {

  @TempDir private Path directory;
  private final int port = FreePorts.next();

  @Test
  void thePassphraseComesFromTheEnvironment() throws Exception {
    TestAuthority root = TestAuthority.root(directory, "root");
    TestAuthority own = root.issue("own");
    Files.copy(root.certificateFile(), directory.resolve("ca"));
    Files.copy(own.certificateFile(), directory.resolve("cert"));
    Files.copy(own.keyFile(), directory.resolve("plain"));
    run(0, List.of("openssl pkcs8 -topk8 -in plain -passout pass:sesame -out key".split(" ")));
    Files.writeString(
        directory.resolve("s.conf"),
        """
        port 0
        bind 127.0.0.1
        tls-port %d
        tls-cert-file cert
        tls-key-file plain
        tls-ca-cert-file ca
        sentinel monitor orders 127.0.0.1 %d 2
        """
            .formatted(port, FreePorts.next()));

    try (ChildProcess daemon = Programs.startSentinel(directory, "s.conf")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> daemon.output().contains("+monitor"));

      assertThat(run(0, masters("sesame"))).contains("orders");
      assertThat(run(1, masters(""))).contains("SENTINEL_KEY_PASSPHRASE");
      assertThat(run(1, masters("barley"))).contains("passphrase").doesNotContain("barley");
    }
  }

  private List<String> masters(String passphrase) {
    List<String> command = new ArrayList<>(List.of("env", "SENTINEL_KEY_PASSPHRASE=" + passphrase));
    command.addAll(
        Programs.sentinel("masters", "--port=" + port, "--cacert=ca", "--cert=cert", "--key=key"));
    return command;
  }

  private String run(int expectedStatus, List<String> command) throws Exception {
    try (ChildProcess process = ChildProcess.start(directory, command)) {
      assertThat(process.awaitExit()).as(process.output()).isEqualTo(expectedStatus);
      return process.output();
    }
  }
}
