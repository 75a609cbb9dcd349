package io.sentinelha.resp.net;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.sentinelha.resp.lines.IoReason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds TLS contexts from a snapshot of the {@code tls-*} directives. Unusable settings or files
 * throw {@link IllegalArgumentException} with a message for the operator.
 */
public final class TlsFiles {

  static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

  private final Map<String, String> values;

  public TlsFiles(Map<String, String> values) {
    this.values = new LinkedHashMap<>(values);
  }

  private String value(String name) {
    return values.getOrDefault(name, "");
  }

  private static @Nullable String password(String text) {
    return text.isEmpty() ? null : text;
  }

  /** Builds the context for incoming connections. */
  public SslContext server() {
    if (value("tls-cert-file").isEmpty() || value("tls-key-file").isEmpty()) {
      throw new IllegalArgumentException("TLS needs tls-cert-file and tls-key-file");
    }
    String clients = value("tls-auth-clients");
    boolean asks = !clients.equals("no");
    if (asks && !hasAuthorities()) {
      throw new IllegalArgumentException(
          "tls-ca-cert-file is needed to check certificates of clients: set it, or"
              + " tls-auth-clients no");
    }
    requireReadable();
    try {
      CertificateAndKey own = own("tls-");
      SslContextBuilder builder =
          SslContextBuilder.forServer(own.key(), own.certificates())
              .sslProvider(SslProvider.JDK)
              .protocols(protocols())
              .clientAuth(
                  !asks
                      ? ClientAuth.NONE
                      : clients.equals("optional") ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE);
      ciphers().ifPresent(builder::ciphers);
      if (hasAuthorities()) {
        builder.trustManager(new ByteArrayInputStream(authorities()));
      }
      return builder.build();
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  /**
   * Loads this process's certificate and key.
   *
   * @param kind the prefix of the directives: {@code tls-} or {@code tls-client-}
   */
  private CertificateAndKey own(String kind) throws IOException, GeneralSecurityException {
    return CertificateAndKey.read(
        new File(value(kind + "cert-file")),
        new File(value(kind + "key-file")),
        password(value(kind + "key-file-pass")));
  }

  /** Builds the context for outgoing connections; see {@link #toClient}. */
  public SslContext client() {
    SslContextBuilder builder = SslContextBuilder.forClient();
    toClient(builder);
    try {
      return builder.build();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Adds the client certificate, if any, and the trusted CAs. As in Redis, the peer's host name is
   * not verified, because peers are often known only by IP address.
   */
  public void toClient(SslContextBuilder builder) {
    if (!hasAuthorities()) {
      throw new IllegalArgumentException("tls-replication needs tls-ca-cert-file");
    }
    requireReadable();
    try {
      builder
          .sslProvider(SslProvider.JDK)
          .endpointIdentificationAlgorithm(null)
          .trustManager(PemReader.certificates(new ByteArrayInputStream(authorities())))
          .protocols(protocols());
      ciphers().ifPresent(builder::ciphers);
      String kind = value("tls-client-cert-file").isEmpty() ? "tls-" : "tls-client-";
      if (!value(kind + "cert-file").isEmpty()) {
        CertificateAndKey own = own(kind);
        builder.keyManager(own.key(), own.certificates());
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  private static IllegalArgumentException unusable(Exception e) {
    if (String.valueOf(e.getMessage()).startsWith("tls-")) {
      return new IllegalArgumentException(e.getMessage(), e);
    }
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return new IllegalArgumentException(
        "cannot load the TLS certificate, key or CA certificates: " + cause.getMessage(), e);
  }

  private Optional<List<String>> ciphers() {
    return CipherSuites.of(value("tls-ciphers"), value("tls-ciphersuites"));
  }

  /** The enabled protocols. Older versions may be listed as well but are ignored. */
  private List<String> protocols() {
    String wanted = value("tls-protocols").trim();
    List<String> words = wanted.isEmpty() ? PROTOCOLS : List.of(wanted.split(" +"));
    List<String> supported =
        PROTOCOLS.stream().filter(name -> words.stream().anyMatch(name::equalsIgnoreCase)).toList();
    for (String word : words) {
      if (supported.isEmpty() || !word.matches("(?i)TLSv1([.][123])?")) {
        throw new IllegalArgumentException(
            "tls-protocols supports " + String.join(" and ", PROTOCOLS) + ", not " + word);
      }
    }
    return supported;
  }

  private boolean hasAuthorities() {
    return !value("tls-ca-cert-file").isEmpty() || !value("tls-ca-cert-dir").isEmpty();
  }

  private byte[] authorities() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path file : authorityFiles()) {
      all.writeBytes(Files.readAllBytes(file));
      all.write('\n');
    }
    return all.toByteArray();
  }

  private List<Path> authorityFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    if (!value("tls-ca-cert-file").isEmpty()) {
      files.add(Path.of(value("tls-ca-cert-file")));
    }
    if (!value("tls-ca-cert-dir").isEmpty()) {
      try (Stream<Path> inside = Files.list(Path.of(value("tls-ca-cert-dir")))) {
        inside.filter(Files::isRegularFile).sorted().forEach(files::add);
      }
    }
    return files;
  }

  /** The configured files, by directive. */
  private Map<String, Path> files() {
    Map<String, Path> files = new LinkedHashMap<>();
    values.forEach(
        (name, value) -> {
          if (name.endsWith("-file") && !value.isEmpty()) {
            files.put(name, Path.of(value));
          }
        });
    return files;
  }

  private void requireReadable() {
    files()
        .forEach(
            (name, file) -> {
              try {
                Files.readAllBytes(file);
              } catch (IOException e) {
                throw new IllegalArgumentException(
                    name + " " + file + " cannot be read (" + IoReason.of(e) + ")", e);
              }
            });
  }

  /** The modification times and sizes of the files, as a cheap way to detect changes. */
  List<Long> state() {
    List<Long> state = new ArrayList<>();
    try {
      List<Path> all = new ArrayList<>(files().values());
      all.addAll(authorityFiles());
      for (Path file : all) {
        state.add(Files.exists(file) ? Files.getLastModifiedTime(file).toMillis() : -1);
        state.add(Files.exists(file) ? Files.size(file) : -1);
      }
    } catch (IOException e) {
      state.add(-1L); // The reload reports the error.
    }
    return state;
  }

  /** Warnings about certificates that have expired, expire soon or are not yet valid. */
  public List<String> warnings(Instant now) {
    List<String> all = new ArrayList<>();
    files()
        .forEach(
            (name, file) -> {
              if (name.endsWith("cert-file")) {
                certificates(file).forEach(c -> warn(name + " " + file, c, now, all));
              }
            });
    return all;
  }

  private static List<X509Certificate> certificates(Path file) {
    try (var in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (IOException | CertificateException e) {
      return List.of(); // Building the context reports the error.
    }
  }

  private static void warn(
      String which, X509Certificate certificate, Instant now, List<String> into) {
    Instant end = certificate.getNotAfter().toInstant();
    Instant begin = certificate.getNotBefore().toInstant();
    String subject = which + ": the certificate of " + certificate.getSubjectX500Principal();
    if (end.isBefore(now)) {
      into.add(subject + " has expired at " + end + ": connections with it fail, replace it");
    } else if (begin.isAfter(now)) {
      into.add(subject + " is not valid before " + begin + ": connections with it fail until then");
    } else if (end.isBefore(now.plus(EXPIRY_WARNING))) {
      into.add(subject + " expires at " + end + ": replace it before then; no restart is needed");
    }
  }
}
