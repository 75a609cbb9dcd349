package io.sentinelha.resp.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.sentinelha.resp.file.BoundedFiles;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;

/**
 * Builds TLS contexts from a snapshot of the {@code tls-*} directives. Unusable settings or files
 * throw {@link IllegalArgumentException} with a message for the operator.
 */
public final class TlsFiles {

  /** A supervisor's directive; the data server has no such setting. */
  public static final String VERIFY_HOSTNAMES = "tls-verify-hostnames";

  static final int SESSION_CACHE_SIZE = 20_480;
  static final int SESSION_SECONDS = 300;
  static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  /** What a {@code tls-session-cache-timeout} of 0 stands for. */
  private static final Duration JVM_SESSION_TIMEOUT = Duration.ofDays(1);

  private final Map<String, String> values;
  private final AtomicBoolean serverNeedsJdk;

  public TlsFiles(Map<String, String> values) {
    this(values, new AtomicBoolean());
  }

  /**
   * @param serverNeedsJdk see {@link TlsPolicy}
   */
  TlsFiles(Map<String, String> values, AtomicBoolean serverNeedsJdk) {
    this.values = new LinkedHashMap<>(values);
    this.serverNeedsJdk = serverNeedsJdk;
  }

  Map<String, String> values() {
    return values;
  }

  private String value(String name) {
    return values.getOrDefault(name, "");
  }

  /** Builds the context for incoming connections. */
  public SslContext server() {
    return fastest("incoming connections", serverPolicy());
  }

  /** Throws what {@link #server} would, without loading a native library. */
  public void checkServer() {
    jdkContext(serverPolicy());
  }

  /**
   * Builds the context for incoming connections of the cluster bus. With {@code
   * tls-expected-peer-name}, a peer needs a certificate of that name, whatever clients need.
   */
  public SslContext peerServer() {
    PeerNames names = new PeerNames(peerNames().expected(), false);
    String clients = names.isEnabled() ? "yes" : value("tls-auth-clients");
    return fastest("the cluster bus's listener", serverPolicy(clients, names));
  }

  TlsPolicy serverPolicy() {
    return serverPolicy(value("tls-auth-clients"), new PeerNames(List.of(), false));
  }

  private TlsPolicy serverPolicy(String clients, PeerNames names) {
    if (value("tls-cert-file").isEmpty() || value("tls-key-file").isEmpty()) {
      throw new IllegalArgumentException("TLS needs tls-cert-file and tls-key-file");
    }
    boolean asks = !clients.equals("no");
    if (asks && !hasAuthorities()) {
      throw new IllegalArgumentException(
          "tls-ca-cert-file is needed to check certificates of clients: set it, or"
              + " tls-auth-clients no");
    }
    long seconds = sessionLimit("tls-session-cache-timeout", SESSION_SECONDS);
    var listener =
        new TlsPolicy.Listener(
            !asks
                ? ClientAuth.NONE
                : clients.equals("optional") ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE,
            !value("tls-session-caching").equals("no"),
            sessionLimit("tls-session-cache-size", SESSION_CACHE_SIZE),
            seconds == 0 ? JVM_SESSION_TIMEOUT : Duration.ofSeconds(seconds));
    return policy("tls-", names, Optional.of(listener));
  }

  private TlsPolicy clientPolicy() {
    if (!hasAuthorities()) {
      throw new IllegalArgumentException("tls-replication needs tls-ca-cert-file");
    }
    String kind = value("tls-client-cert-file").isEmpty() ? "tls-" : "tls-client-";
    return policy(kind, peerNames(), Optional.empty());
  }

  private TlsPolicy policy(String kind, PeerNames names, Optional<TlsPolicy.Listener> listener) {
    requireReadable();
    try {
      List<X509Certificate> authorities = authorities();
      List<X509Certificate> certificates = new ArrayList<>();
      Optional<KeyManagerFactory> keys = Optional.empty();
      if (!value(kind + "cert-file").isEmpty()) {
        CertificateAndKey own = own(kind, authorities);
        keys = Optional.of(own.keyManagers());
        certificates.add(own.chain().get(0));
      }
      if (listener.filter(port -> port.clients() == ClientAuth.NONE).isEmpty()) {
        certificates.addAll(authorities);
      }
      return new TlsPolicy(
          keys,
          hasAuthorities() ? Optional.of(trustManager(authorities, names)) : Optional.empty(),
          certificates,
          protocols(),
          !value("tls-ciphers").isBlank(),
          !value("tls-ciphersuites").isBlank(),
          value("tls-groups").isBlank() ? List.of() : KeyExchangeGroups.parse(value("tls-groups")),
          listener,
          serverNeedsJdk);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  /** The JDK's context is always built, so that both providers accept the same settings. */
  private SslContext fastest(String connections, TlsPolicy policy) {
    return TlsProviders.choose(connections, policy, jdkContext(policy));
  }

  SslContext jdkContext(TlsPolicy policy) {
    TlsPolicy.Listener listener = policy.listener().orElse(null);
    if (listener == null) {
      return build(toClient(SslContextBuilder.forClient(), policy));
    }
    SslContextBuilder builder =
        SslContextBuilder.forServer(policy.keys().orElseThrow())
            .sslProvider(SslProvider.JDK)
            .protocols(policy.protocols())
            .sessionCacheSize(listener.cacheSize())
            .sessionTimeout(listener.timeout().toSeconds())
            .clientAuth(listener.clients());
    enable(serverCiphers(), builder);
    policy.trust().ifPresent(builder::trustManager);
    return listener.resumes() ? build(builder) : new NonResumingContext(() -> build(builder));
  }

  private long sessionLimit(String name, long otherwise) {
    return value(name).isEmpty() ? otherwise : Long.parseLong(value(name));
  }

  private SslContext build(SslContextBuilder builder) {
    try {
      return KeyExchangeGroups.restrict(builder.build(), value("tls-groups"));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Loads this process's certificate and key.
   *
   * @param kind the prefix of the directives: {@code tls-} or {@code tls-client-}
   */
  private CertificateAndKey own(String kind, List<X509Certificate> authorities)
      throws IOException, GeneralSecurityException {
    File certificate = new File(value(kind + "cert-file"));
    File key = new File(value(kind + "key-file"));
    String password = value(kind + "key-file-pass");
    return CertificateAndKey.read(certificate, key, password.isEmpty() ? null : password)
        .withIntermediates(authorities);
  }

  private PeerNames peerNames() {
    return new PeerNames(
        PeerNames.parse(value("tls-expected-peer-name")), value(VERIFY_HOSTNAMES).equals("yes"));
  }

  private static TrustManager trustManager(List<X509Certificate> authorities, PeerNames names)
      throws IOException, GeneralSecurityException {
    return new PeerTrustManager(PemReader.trustManager(authorities), names);
  }

  /** Builds the context for outgoing connections; see {@link #clientHandler}. */
  public SslContext client() {
    return fastest("outgoing connections", clientPolicy());
  }

  /** Throws what {@link #client} would, without loading a native library. */
  public void checkClient() {
    jdkContext(clientPolicy());
  }

  /**
   * Creates the handler of an outgoing connection.
   *
   * @param host the peer as it is configured, not what it resolves to; a name is also sent as SNI
   */
  public static SslHandler clientHandler(SslContext context, Channel channel, String host) {
    // Without a port no session is resumed, so each connection checks the current certificate.
    return context.newHandler(channel.alloc(), host, -1);
  }

  /**
   * Adds the client certificate, if any, the trusted CAs and the check of the peer's name. It
   * selects the JDK's provider, which blocking sockets need.
   */
  public void toClient(SslContextBuilder builder) {
    toClient(builder, clientPolicy());
  }

  private SslContextBuilder toClient(SslContextBuilder builder, TlsPolicy policy) {
    enable(ciphers(), builder);
    policy.keys().ifPresent(builder::keyManager);
    return builder
        .sslProvider(SslProvider.JDK)
        .endpointIdentificationAlgorithm(null)
        .trustManager(policy.trust().orElseThrow())
        .protocols(policy.protocols());
  }

  private static IllegalArgumentException unusable(Exception e) {
    if (String.valueOf(e.getMessage()).startsWith("tls-")) {
      return new IllegalArgumentException(e.getMessage(), e);
    }
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return new IllegalArgumentException(
        "cannot load the TLS certificate, key or CA certificates: " + cause.getMessage(), e);
  }

  private static void enable(Optional<List<String>> ciphers, SslContextBuilder builder) {
    ciphers.ifPresentOrElse(builder::ciphers, () -> builder.ciphers(null, CipherSuites::byDefault));
  }

  private Optional<List<String>> ciphers() {
    return CipherSuites.of(value("tls-ciphers"), value("tls-ciphersuites"));
  }

  /** The JVM cannot use given DH parameters, so DHE is disabled rather than possibly weaker. */
  private Optional<List<String>> serverCiphers() {
    return value("tls-dh-params-file").isEmpty()
        ? ciphers()
        : CipherSuites.withoutDhe(value("tls-ciphers"), value("tls-ciphersuites"));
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

  private List<X509Certificate> authorities() throws IOException, GeneralSecurityException {
    if (!hasAuthorities()) {
      return List.of();
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path file : authorityFiles()) {
      all.writeBytes(BoundedFiles.bytes(file));
      all.write('\n');
    }
    return PemReader.certificates(new ByteArrayInputStream(all.toByteArray()));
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
    values.forEach((name, value) -> {
      if (name.endsWith("-file") && !value.isEmpty()) {
        files.put(name, Path.of(value));
      }
    });
    return files;
  }

  private void requireReadable() {
    for (Map.Entry<String, Path> file : files().entrySet()) {
      try {
        BoundedFiles.bytes(file.getValue());
      } catch (IOException e) {
        throw new IllegalArgumentException(
            file.getKey() + " " + file.getValue() + " cannot be read (" + IoReason.of(e) + ")", e);
      }
    }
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
    Map<String, Path> files = files();
    files.keySet().removeIf(name -> !name.endsWith("cert-file"));
    files.forEach(
        (name, file) -> certificates(file).forEach(c -> warn(name + " " + file, c, now, all)));
    return all;
  }

  private static List<X509Certificate> certificates(Path file) {
    try (var in = new ByteArrayInputStream(BoundedFiles.bytes(file))) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (IOException | CertificateException e) {
      return List.of(); // Building the context reports the error.
    }
  }

  private static void warn(
      String which, X509Certificate certificate, Instant now, List<String> into) {
    CertificateValidity validity = CertificateValidity.of(certificate);
    String advice =
        switch (validity.stage(now)) {
          case INVALID ->
              now.isBefore(validity.begin())
                  ? "connections with it fail until then"
                  : "connections with it fail, replace it";
          case OVERDUE, EXPIRING -> "replace it before then; no restart is needed";
          case VALID -> "";
        };
    if (!advice.isEmpty()) {
      into.add(which + ": " + validity.describe(now) + ": " + advice);
    }
  }

  /** The {@link #path} of each of this process's own certificates, by its directive and file. */
  public Map<String, List<X509Certificate>> ownPaths() {
    Map<String, List<X509Certificate>> paths = new LinkedHashMap<>();
    for (String name : List.of("tls-cert-file", "tls-client-cert-file")) {
      if (!value(name).isEmpty()) {
        paths.put(name + " " + value(name), path(certificates(Path.of(value(name)))));
      }
    }
    return paths;
  }

  /**
   * The certificates that must be valid for a chain to be accepted, from its first one to the root.
   * A chain or a CA file may hold others, such as an expired predecessor of a CA.
   */
  public List<X509Certificate> path(List<X509Certificate> chain) {
    List<X509Certificate> trusted = authoritiesOrNone();
    List<X509Certificate> path = new ArrayList<>();
    Optional<X509Certificate> next = chain.stream().findFirst();
    while (next.isPresent() && !path.contains(next.get())) {
      X509Certificate last = next.get();
      path.add(last);
      next = issuer(last, trusted).or(() -> issuer(last, chain));
    }
    return path;
  }

  private static Optional<X509Certificate> issuer(
      X509Certificate issued, List<X509Certificate> candidates) {
    return candidates.stream()
        .filter(candidate -> CertificateAndKey.isIssuer(candidate, issued))
        .max(Comparator.comparing(X509Certificate::getNotAfter));
  }

  private List<X509Certificate> authoritiesOrNone() {
    try {
      return authorities();
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return List.of(); // Building the context reports the error.
    }
  }
}
