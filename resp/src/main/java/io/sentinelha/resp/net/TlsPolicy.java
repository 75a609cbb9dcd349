package io.sentinelha.resp.net;

import io.netty.handler.ssl.ClientAuth;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;

/**
 * What the {@code tls-*} directives require of the connections in one direction.
 *
 * @param certificates this process's own, if it has keys, and then the CAs if peers are verified
 * @param ciphersChosen whether the operator has selected the ciphers of TLS 1.2
 * @param suitesChosen whether the operator has selected the cipher suites of TLS 1.3
 * @param groups the JVM's names of the key exchange groups; empty for the default ones
 * @param listener empty for outgoing connections
 * @param serverNeedsJdk set once a server has no algorithm in common with BoringSSL. It outlives a
 *     context, so that a renewed certificate does not cost another failed connection
 */
record TlsPolicy(
    Optional<KeyManagerFactory> keys,
    Optional<TrustManager> trust,
    List<X509Certificate> certificates,
    List<String> protocols,
    boolean ciphersChosen,
    boolean suitesChosen,
    List<String> groups,
    Optional<Listener> listener,
    AtomicBoolean serverNeedsJdk) {

  /**
   * @param cacheSize 0 for the provider's default
   */
  record Listener(ClientAuth clients, boolean resumes, long cacheSize, Duration timeout) {}
}
