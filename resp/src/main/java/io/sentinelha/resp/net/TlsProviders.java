package io.sentinelha.resp.net;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses between BoringSSL, which is fast from the first connection, and the JDK's provider, which
 * supports every directive and key. BoringSSL is loaded only when nothing else rules it out.
 */
final class TlsProviders {

  static final String PROPERTY = "sentinel.tls-provider";

  private static final Logger log = LoggerFactory.getLogger(TlsProviders.class);

  private static final Set<String> NATIVE_GROUPS =
      Set.of("x25519", "secp256r1", "secp384r1", "secp521r1");

  /** The last line about each kind of connection, because contexts are rebuilt often. */
  private static final Map<String, String> LOGGED = new ConcurrentHashMap<>();

  private TlsProviders() {}

  /**
   * Returns the faster context that implements the policy.
   *
   * @param connections names them in the log
   * @param jdk the JDK's context for the same policy
   */
  static SslContext choose(String connections, TlsPolicy policy, SslContext jdk) {
    Optional<String> obstacle =
        obstacleInSettings(policy).or(() -> obstacleInLibrary(policy, jdk.cipherSuites()));
    if (obstacle.isEmpty()) {
      try {
        SslContext context = new NativeContext(connections, policy, jdk);
        logChoice(connections, "BoringSSL");
        return context;
      } catch (SSLException e) {
        obstacle = Optional.of("BoringSSL rejects the settings (" + innermost(e) + ")");
      }
    }
    logFallback(connections, obstacle.get());
    return jdk;
  }

  static void logFallback(String connections, String reason) {
    logChoice(connections, "the JDK's provider, which is slower, because " + reason);
  }

  private static void logChoice(String connections, String provider) {
    if (!provider.equals(LOGGED.put(connections, provider))) {
      log.info("TLS for {} uses {}", connections, provider);
    }
  }

  private static Optional<String> obstacleInSettings(TlsPolicy policy) {
    String wanted = System.getProperty(PROPERTY, "auto");
    if (!List.of("auto", "native", "jdk").contains(wanted)) {
      throw new IllegalArgumentException(
          "-D" + PROPERTY + " must be auto, native or jdk, not '" + wanted + "'");
    }
    if (wanted.equals("jdk")) {
      return Optional.of("-D" + PROPERTY + "=jdk is set");
    }
    for (X509Certificate certificate : policy.certificates()) {
      if (!isNative(certificate.getPublicKey())) {
        return Optional.of(
            "the key of " + certificate.getSubjectX500Principal() + " is not RSA, P-256 or P-384");
      }
    }
    if (policy.keys().isPresent() && !maySign(policy.certificates().get(0))) {
      return Optional.of("the key usage of this process's certificate lacks digitalSignature");
    }
    if (policy.listener().isEmpty() && policy.serverNeedsJdk().get()) {
      return Optional.of("a server accepts none of BoringSSL's algorithms");
    }
    if (policy.suitesChosen() && policy.protocols().contains("TLSv1.3")) {
      return Optional.of("BoringSSL cannot apply tls-ciphersuites");
    }
    for (String group : policy.groups()) {
      if (!NATIVE_GROUPS.contains(group)) {
        return Optional.of("BoringSSL lacks " + group + ", which tls-groups names");
      }
    }
    // A client with such a key would send no certificate, and so look like one that has none.
    if (!wanted.equals("native")
        && policy.listener().filter(port -> port.clients() != ClientAuth.NONE).isPresent()) {
      return Optional.of(
          "BoringSSL cannot verify clients with keys other than RSA, P-256 and P-384. If no client"
              + " has one, set SENTINEL_JAVA_OPTS=-D"
              + PROPERTY
              + "=native");
    }
    return Optional.empty();
  }

  /** BoringSSL refuses to present a certificate that may not sign, even if the peer accepts it. */
  private static boolean maySign(X509Certificate certificate) {
    boolean[] usage = certificate.getKeyUsage();
    return usage == null || usage[0];
  }

  private static boolean isNative(PublicKey key) {
    if (key instanceof ECPublicKey ec) {
      int bits = ec.getParams().getCurve().getField().getFieldSize();
      return bits == 256 || bits == 384;
    }
    return key.getAlgorithm().equals("RSA");
  }

  private static Optional<String> obstacleInLibrary(TlsPolicy policy, List<String> ciphers) {
    if (!OpenSsl.isAvailable()) {
      return Optional.of(
          "BoringSSL cannot be loaded ("
              + innermost(OpenSsl.unavailabilityCause())
              + "). It needs Linux with glibc on x86-64 or arm64, and a writable directory that is"
              + " not mounted noexec: SENTINEL_JAVA_OPTS=-Dio.netty.native.workdir=DIR");
    }
    if (!policy.ciphersChosen() || !policy.protocols().contains("TLSv1.2")) {
      return Optional.empty();
    }
    return ciphers.stream()
        .filter(cipher -> !OpenSsl.availableJavaCipherSuites().contains(cipher))
        .findFirst()
        .map(cipher -> "BoringSSL lacks the cipher " + cipher);
  }

  private static String innermost(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? String.valueOf(failure.getMessage()) : innermost(cause);
  }
}
