package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.testkit.EachTlsProvider;
import io.sentinelha.testkit.NeedsLinux;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys as openssl writes them. */
@NeedsLinux
@EachTlsProvider
final class OpenSslKeyTest {

  @TempDir private Path folder;

  /** Runs a command line that prints a key, and makes a certificate for it. */
  private TlsFiles files(String making, String password) throws Exception {
    String script =
        making
            + " > key.pem && openssl req -x509 -subj /CN=test -key key.pem -passin pass:word"
            + " -out cert.pem";
    Process openssl =
        new ProcessBuilder("sh", "-c", script)
            .directory(folder.toFile())
            .redirectError(new File("/dev/null"))
            .start();
    assertThat(openssl.waitFor()).as(script).isZero();
    return new TlsFiles(
        Map.of(
            "tls-cert-file",
            "" + folder.resolve("cert.pem"),
            "tls-key-file",
            "" + folder.resolve("key.pem"),
            "tls-key-file-pass",
            password,
            "tls-ca-cert-file",
            "" + folder.resolve("cert.pem")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "openssl genrsa -traditional",
        "openssl genrsa -traditional -aes256 -passout pass:word",
        "openssl genrsa -traditional -des3 -passout pass:word",
        "openssl genrsa -aes128 -passout pass:word",
        "openssl ecparam -genkey -name prime256v1",
        "openssl ecparam -genkey -name secp521r1 | sed 's/$/\\r/'",
        "openssl genpkey -algorithm ed25519"
      })
  void aKeyOfAnyUsualFormIsTaken(String making) throws Exception {
    TlsFiles files = files(making, "word");

    try (var connection = new EmbeddedTlsConnection(files.server(), files.client(), -1)) {
      assertThat(connection.isEstablished()).isTrue();
    }
  }

  @Test
  void aWrongPassphraseIsNamed() throws Exception {
    TlsFiles files = files("openssl genrsa -traditional -aes256 -passout pass:word", "other");

    assertThatThrownBy(files::server).hasMessageContaining("passphrase");
  }
}
