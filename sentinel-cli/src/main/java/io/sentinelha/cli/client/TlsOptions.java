package io.sentinelha.cli.client;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The TLS options of client commands, named as in redis-cli. */
final class TlsOptions {

  private static final int HANDSHAKE_MILLIS = 5_000;
  private static final String CA_VARIABLE = "SENTINEL_CACERT";
  private static final String PASSPHRASE_VARIABLE = "SENTINEL_KEY_PASSPHRASE";

  private @Nullable SSLSocketFactory factory;

  @Option(names = "--tls", description = "Encrypt the connection.")
  private boolean isEnabled;

  @Option(
      names = "--cacert",
      paramLabel = "FILE",
      description =
          "CA certificate to trust (default: the environment variable "
              + CA_VARIABLE
              + ", or the JVM's authorities with a check of the host's name).")
  private String caCertificate = "";

  @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate.")
  private String certificate = "";

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key of the client certificate. If it is encrypted, set "
              + PASSPHRASE_VARIABLE
              + ".")
  private String key = "";

  private boolean isUsed() {
    return isEnabled || !(caCertificate + certificate + key).isEmpty();
  }

  /**
   * Takes what the options omit from the profile and the environment.
   *
   * @throws IllegalArgumentException if a file lacks its counterpart
   */
  void complete(Profile profile) {
    isEnabled |= profile.value("tls").equals("yes");
    if (isUsed() || !profile.value("tls").equals("no")) {
      if (caCertificate.isEmpty()) {
        caCertificate = profile.value("cacert");
      }
      if ((certificate + key).isEmpty()) {
        certificate = profile.value("cert");
        key = profile.value("key");
      }
    }
    if (isUsed() && caCertificate.isEmpty()) {
      caCertificate = System.getenv().getOrDefault(CA_VARIABLE, "");
    }
    if (certificate.isEmpty() != key.isEmpty() || (!key.isEmpty() && caCertificate.isEmpty())) {
      throw new IllegalArgumentException(
          "--cert and --key must be given together, and with --cacert");
    }
  }

  Socket wrap(Socket plain, String host) throws IOException {
    if (!isUsed()) {
      return plain;
    }
    try {
      SSLSocket socket = (SSLSocket) factory().createSocket(plain, host, plain.getPort(), true);
      if (caCertificate.isEmpty()) {
        // Public authorities also sign the certificates of unrelated servers.
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
      }
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      socket.startHandshake();
      return socket;
    } catch (IOException | CommandFailedException e) {
      plain.close();
      throw e;
    }
  }

  /** One for all connections, which then resume their sessions instead of checking certificates. */
  private synchronized SSLSocketFactory factory() throws IOException {
    if (factory == null) {
      factory = newFactory();
    }
    return factory;
  }

  private SSLSocketFactory newFactory() throws IOException {
    if (caCertificate.isEmpty()) {
      return (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    try {
      SslContextBuilder builder = SslContextBuilder.forClient();
      new TlsFiles(
              Map.of(
                  "tls-ca-cert-file",
                  caCertificate,
                  "tls-cert-file",
                  certificate,
                  "tls-key-file",
                  key,
                  "tls-key-file-pass",
                  System.getenv().getOrDefault(PASSPHRASE_VARIABLE, "")))
          .toClient(builder);
      return ((JdkSslContext) builder.build()).context().getSocketFactory();
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(
          String.valueOf(e.getMessage())
              .replace("set its passphrase", "set " + PASSPHRASE_VARIABLE)
              .replace("tls-ca-cert-file", "--cacert")
              .replaceAll("tls-(cert|key)-file", "--$1"));
    }
  }
}
