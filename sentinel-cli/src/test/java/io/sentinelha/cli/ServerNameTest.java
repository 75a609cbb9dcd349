package io.sentinelha.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the JDK's provider, like BoringSSL, serves a client whatever name it has dialled. */
final class ServerNameTest {

  @Test
  void aNameThatIsNoStrictHostNameIsIgnored(@TempDir Path directory) throws Exception {
    TestAuthority own = TestAuthority.loopback(directory, "own");
    int port = FreePorts.next();
    Path file =
        Files.write(
            directory.resolve("sentinel.conf"),
            List.of(
                "port 0",
                "bind 127.0.0.1",
                "tls-port " + port,
                "tls-auth-clients yes", // This selects the JDK's provider.
                "tls-cert-file " + own.certificateFile(),
                "tls-key-file " + own.keyFile(),
                "tls-ca-cert-file " + own.certificateFile()));
    ChildProcess supervisor =
        ChildProcess.listening(Programs.sentinel(file.toString()), port, directory.resolve("log"));

    try (supervisor) {
      for (String name : List.of("redis_1", "db.example.", "::1")) {
        try (var socket =
            (SSLSocket) own.context(own).getSocketFactory().createSocket("127.0.0.1", port)) {
          SSLParameters parameters = socket.getSSLParameters();
          parameters.setServerNames(
              List.of(
                  new SNIServerName(StandardConstants.SNI_HOST_NAME, name.getBytes(US_ASCII)) {}));
          socket.setSSLParameters(parameters);
          socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));

          assertThat(socket.getInputStream().readNBytes(5)).asString(US_ASCII).isEqualTo("+PONG");
        }
      }
    }
  }
}
