package io.sentinelha.bench.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A CA and one certificate with P-256 keys, and the settings that use them.
 *
 * @param mutual whether clients must present the certificate too
 */
public record Certificates(Path directory, boolean mutual) {

  public static Certificates create(Path directory, boolean mutual)
      throws IOException, InterruptedException {
    Certificates files = new Certificates(directory, mutual);
    files.openssl("-subj /CN=ca -keyout ca.key -out ca.crt");
    files.openssl(
        "-subj /CN=node -keyout node.key -out node.crt -CA ca.crt -CAkey ca.key"
            + " -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1");
    Files.writeString(
        files.bundle(), Files.readString(files.certificate()) + Files.readString(files.key()));
    return files;
  }

  private void openssl(String options) throws IOException, InterruptedException {
    String line = "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 " + options;
    Process process =
        new ProcessBuilder(line.split(" "))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("cannot create a certificate; OpenSSL 3 is needed: " + output);
    }
  }

  public Path authority() {
    return directory.resolve("ca.crt");
  }

  private Path certificate() {
    return directory.resolve("node.crt");
  }

  private Path key() {
    return directory.resolve("node.key");
  }

  /** The certificate and its key in one file, for HAProxy. */
  public Path bundle() {
    return directory.resolve("node.pem");
  }

  /** The lines of a configuration file that has TLS everywhere. */
  public String directives(int port) {
    return """
    bind 127.0.0.1
    port 0
    tls-port %s
    tls-replication yes
    tls-auth-clients %s
    tls-cert-file "%s"
    tls-key-file "%s"
    tls-ca-cert-file "%s"
    """
        .formatted(port, mutual ? "yes" : "no", certificate(), key(), authority());
  }

  /** For clients in this process, which present no certificate. */
  public SSLContext clientContext() throws IOException {
    try (InputStream in = Files.newInputStream(authority())) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLSv1.2"); // It resumes without a key exchange.
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot trust " + authority(), e);
    }
  }

  /** The options of redis-cli and redis-benchmark. */
  public List<String> clientOptions() {
    List<String> options = new ArrayList<>(List.of("--tls", "--cacert", authority().toString()));
    if (mutual) {
      options.addAll(List.of("--cert", certificate().toString(), "--key", key().toString()));
    }
    return options;
  }
}
