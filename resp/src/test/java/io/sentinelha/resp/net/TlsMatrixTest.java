package io.sentinelha.resp.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.SslContext;
import io.sentinelha.resp.net.CertificateCase.Sides;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.Soak;
import io.sentinelha.testkit.TestAuthority.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows each {@link CertificateCase} to both providers and to redis-server, from each of them, as a
 * server's chain and as a client's. The manual lists the differences that this test allows.
 */
@NeedsLinux
@NeedsRedis
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TlsMatrixTest {

  private static final List<String> PROVIDERS = List.of("jdk", "native");
  private static final String REDIS = "redis";

  /** One end of a connection, which keeps its contexts as a process does. */
  private static final class End {
    final String peer;
    final Map<String, String> directives;
    private final Map<Boolean, SslContext> contexts = new HashMap<>();

    End(String peer, Map<String, String> files, String... more) {
      this.peer = peer;
      directives = new HashMap<>(files);
      for (int i = 0; i < more.length; i += 2) {
        directives.put(more[i], more[i + 1]);
      }
    }

    boolean isRedis() {
      return peer.equals(REDIS);
    }

    SslContext context(boolean isServer) {
      Function<TlsFiles, SslContext> build = isServer ? TlsFiles::server : TlsFiles::client;
      System.setProperty(TlsProviders.PROPERTY, peer);
      try {
        return contexts.computeIfAbsent(isServer, key -> build.apply(new TlsFiles(directives)));
      } finally {
        System.clearProperty(TlsProviders.PROPERTY);
      }
    }
  }

  /** What each end saw. The end that is redis-server repeats the other's failure. */
  private record Outcome(Optional<Throwable> atServer, Optional<Throwable> atClient) {
    Outcome(Optional<Throwable> atBoth) {
      this(atBoth, atBoth);
    }

    boolean isAccepted() {
      return atServer.isEmpty() && atClient.isEmpty();
    }
  }

  private final LoopbackTls loopback = new LoopbackTls();
  private final int redisPort = FreePorts.next();
  private RealServer redis;
  private RawClient admin;

  @BeforeAll
  void startRedis(@TempDir Path directory) throws Exception {
    List<String> options =
        new ArrayList<>(List.of("--tls-port", "" + redisPort, "--tls-replication", "yes"));
    CertificateCase.of("ordinary")
        .write(directory)
        .verifier()
        .forEach((name, value) -> options.addAll(List.of("--" + name, value)));
    redis = RealServer.start(directory, options.toArray(String[]::new));
    admin = new RawClient(redis.port());
  }

  @AfterAll
  void stop() throws IOException {
    loopback.close();
    admin.close();
    redis.close();
  }

  @ParameterizedTest
  @MethodSource("io.sentinelha.resp.net.CertificateCase#all")
  void aChainGetsTheSameVerdictEverywhere(CertificateCase chain, @TempDir Path directory)
      throws Exception {
    Sides sides = chain.write(directory);
    List<String> surprises = new ArrayList<>();
    boolean isFull = Soak.isOn() || chain.concernsHandshake();
    for (String protocol : isFull ? TlsFiles.PROTOCOLS : List.of("TLSv1.3")) {
      for (boolean isServer : List.of(true, false)) {
        // Without client certificates, BoringSSL serves by default.
        String[] more = {"tls-protocols", protocol, "tls-auth-clients", isServer ? "no" : "yes"};
        for (List<String> pair : pairs(chain, isFull)) {
          End holder = new End(pair.get(0), sides.holder(), more);
          End verifier = new End(pair.get(1), sides.verifier(), more);
          String where = "%s, a %s, %s: ".formatted(protocol, isServer ? "server" : "client", pair);
          surprise(chain, holder, verifier, isServer).ifPresent(s -> surprises.add(where + s));
        }
      }
    }
    assertThat(surprises).isEmpty();
  }

  /** The holders and verifiers. In the short form too, each peer has each of these roles. */
  private static List<List<String>> pairs(CertificateCase chain, boolean isFull) {
    List<List<String>> pairs = new ArrayList<>();
    for (String provider : PROVIDERS) {
      if (chain.includesRedis()) {
        pairs.add(List.of(provider, REDIS));
        pairs.add(List.of(REDIS, provider));
      }
      if (isFull || !chain.includesRedis()) {
        PROVIDERS.forEach(other -> pairs.add(List.of(provider, other)));
      }
    }
    return pairs;
  }

  private Optional<String> surprise(
      CertificateCase chain, End holder, End verifier, boolean isServer) throws IOException {
    Outcome outcome = isServer ? connect(holder, verifier) : connect(verifier, holder);
    if (verifier.peer.equals("native") && !chain.hasCommonKey()) {
      if (!isServer) {
        return Optional.empty(); // This is why only the value "native" lets it verify clients.
      }
      outcome = connect(holder, verifier); // The first failure selects the JDK's provider.
    }
    Optional<String> refusal = chain.refusal(isServer);
    boolean accepts = refusal.isEmpty() != (verifier.isRedis() && chain.redisDiffers(isServer));
    if (outcome.isAccepted() != accepts) {
      return Optional.of(accepts ? "refused, " + outcome : "accepted");
    }
    Optional<Throwable> failure = isServer ? outcome.atClient() : outcome.atServer();
    return failure
        .filter(any -> !verifier.isRedis())
        .map(thrown -> String.valueOf(thrown.getMessage()))
        .filter(message -> !Pattern.compile(refusal.orElseThrow()).matcher(message).find())
        .map(message -> "the cause is not named in '" + message + "'");
  }

  @ParameterizedTest
  @CsvSource({
    "DNS:db.example, db.example, '', true",
    "DNS:db.example, DB.Example., '', true",
    "DNS:db.example, other.example, '', false",
    "DNS:*.db.example, a.db.example, '', true",
    "DNS:*.db.example, a.b.db.example, '', false",
    "DNS:redis_1.example, redis_1.example, '', true",
    "DNS:db, db, '', true",
    "IP:127.0.0.1, 127.0.0.1, '', true",
    "IP:::1, ::1, '', true",
    "IP:127.0.0.2, 127.0.0.1, '', false",
    "DNS:localhost, 127.0.0.1, '', false",
    "URI:spiffe://example/db, leaf, '', true",
    "DNS:db.example, 127.0.0.1, other.example db.example, true",
    "DNS:db.example, db.example, other.example, false"
  })
  void aNameGetsTheSameVerdictEverywhere(
      String certified, String host, String expected, boolean matches, @TempDir Path directory)
      throws Exception {
    Sides sides =
        CertificateCase.of(certified)
            .change("leaf", any -> Request.of("leaf", certified).with())
            .write(directory);
    for (String provider : PROVIDERS) {
      String[] names = {TlsFiles.VERIFY_HOSTNAMES, "yes", "tls-expected-peer-name", expected};
      End client = new End(provider, sides.verifier(), names);
      for (String peer : List.of("jdk", "native", REDIS)) {
        End server = new End(peer, sides.holder(), "tls-auth-clients", "no");

        Optional<Throwable> failure = connect(server, client, host).atClient();

        String where = peer + " to " + provider;
        if (matches) {
          assertThat(failure).as(where).isEmpty();
        } else {
          assertThat(failure.orElseThrow()).as(where).hasMessageContaining("identity mismatch");
          assertThat(HandshakeFailure.describe(failure.orElseThrow()))
              .as(where)
              .endsWith(HandshakeFailure.BAD_NAME);
        }
      }
    }
  }

  private Outcome connect(End server, End client) throws IOException {
    return connect(server, client, "127.0.0.1");
  }

  private Outcome connect(End server, End client, String host) throws IOException {
    if (server.isRedis()) {
      return new Outcome(
          configureRedis(server).or(() -> loopback.dial(client.context(false), host, redisPort)));
    }
    try (LoopbackTls.Port port = loopback.listen(server.context(true))) {
      if (!client.isRedis()) {
        Optional<Throwable> atClient = loopback.dial(client.context(false), host, port.number());
        return new Outcome(port.failure(), atClient);
      }
      Optional<Throwable> failure = configureRedis(client);
      if (failure.isEmpty()) {
        admin.call("REPLICAOF", "127.0.0.1", "" + port.number());
        failure = port.failure();
        admin.call("REPLICAOF", "NO", "ONE");
      }
      return new Outcome(failure);
    }
  }

  /** Returns the error, if redis-server rejects the files. */
  private Optional<Throwable> configureRedis(End end) throws IOException {
    List<String> command = new ArrayList<>(List.of("CONFIG", "SET"));
    end.directives.forEach((name, value) -> command.addAll(List.of(name, value)));
    String reply = admin.call(command.toArray(String[]::new));
    return reply.startsWith("+OK") ? Optional.empty() : Optional.of(new IOException(reply));
  }
}
