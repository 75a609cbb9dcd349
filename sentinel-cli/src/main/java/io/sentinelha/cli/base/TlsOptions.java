package io.sentinelha.cli.base;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine.Option;

/** The TLS options of client commands, named as in redis-cli. */
final class TlsOptions {

  private static final int HANDSHAKE_MILLIS = 5_000;
  private static final String PASSPHRASE_VARIABLE = "SENTINEL_KEY_PASSPHRASE";

  @Option(names = "--tls", description = "Encrypt the connection; needs --cacert.")
  private boolean isEnabled;

  @Option(names = "--cacert", paramLabel = "FILE", description = "CA certificate to trust.")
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

  /** Throws an IllegalArgumentException if an option lacks its counterpart. */
  void validate() {
    if (isUsed() && (caCertificate.isEmpty() || certificate.isEmpty() != key.isEmpty())) {
      throw new IllegalArgumentException(
          "--tls needs --cacert FILE, and --cert and --key must be given together");
    }
  }

  Socket wrap(Socket plain, String host) throws IOException {
    if (!isUsed()) {
      return plain;
    }
    try {
      SSLSocket socket = (SSLSocket) factory().createSocket(plain, host, plain.getPort(), true);
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      socket.startHandshake();
      return socket;
    } catch (IOException | CommandFailedException e) {
      plain.close();
      throw e;
    }
  }

  private SSLSocketFactory factory() throws IOException {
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
