package io.sentinelha.core.status;

import io.sentinelha.resp.net.CertificateValidity;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of a new TLS connection to a node or peer. Open connections outlive a certificate, so
 * only a new one shows what a client would meet.
 *
 * @param path its certificate and the issuers; empty after a failure
 */
public record Handshake(List<X509Certificate> path, Optional<String> failure) {

  /** What is wrong or soon will be; empty if there is nothing to do. */
  public Optional<String> problem(Instant now) {
    return failure.or(() -> CertificateValidity.worst(path, now).map(worst -> worst.describe(now)));
  }
}
