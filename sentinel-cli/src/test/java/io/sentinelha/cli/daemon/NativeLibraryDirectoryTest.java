package io.sentinelha.cli.daemon;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsLinux
final class NativeLibraryDirectoryTest {

  @ParameterizedTest
  @CsvSource({"tmp, uses BoringSSL", "tmp work, because BoringSSL cannot be loaded"})
  void tlsWorksDespiteNoexecMounts(String mounted, String logged, @TempDir Path directory)
      throws Exception {
    TestAuthority own = TestAuthority.loopback(directory, "own");
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    Files.createDirectory(directory.resolve("work"));
    Path log = directory.resolve("log");
    int port = FreePorts.next();
    String script =
        "for d in $0; do mount -t tmpfs -o noexec none $d || exit; done; cd work && exec \"$@\"";
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", script));
    command.addAll(List.of(mounted, System.getProperty("java.home") + "/bin/java"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.sentinelha.cli.Main"));
    command.addAll(List.of("server", "--port", "0", "--bind", "127.0.0.1"));
    command.addAll(List.of("--tls-port", "" + port, "--tls-auth-clients", "no"));
    command.addAll(List.of("--tls-cert-file", "" + own.certificateFile()));
    command.addAll(List.of("--tls-key-file", "" + own.keyFile()));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().keySet().removeAll(List.of("RUNTIME_DIRECTORY", "STATE_DIRECTORY"));

    Process server = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(log).content().contains("Ready to accept"));
      assertThat(log).content().contains(logged);
      try (Socket client = own.context(own).getSocketFactory().createSocket("127.0.0.1", port)) {
        client.getOutputStream().write("PING\r\nQUIT\r\n".getBytes(US_ASCII));
        assertThat(client.getInputStream()).hasContent("+PONG\r\n+OK\r\n");
      }
    } finally {
      server.destroyForcibly().waitFor();
    }
  }
}
