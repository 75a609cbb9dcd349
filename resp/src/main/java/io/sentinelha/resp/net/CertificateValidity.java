package io.sentinelha.resp.net;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The period in which a certificate is valid, and what that means at a given time. */
public record CertificateValidity(String subject, Instant begin, Instant end) {

  /** The worst first. */
  public enum Stage {
    /** It has expired, or is not valid yet. */
    INVALID,
    /** It expires soon, and an automatic renewal would have replaced it by now. */
    OVERDUE,
    /** It expires within 30 days, which a short-lived certificate always does. */
    EXPIRING,
    VALID
  }

  private static final Duration NOTICE = Duration.ofDays(30);

  /** Tools renew a certificate when a third of its lifetime is left; a quarter is late. */
  private static final int OVERDUE_FRACTION = 4;

  static CertificateValidity of(X509Certificate certificate) {
    return new CertificateValidity(
        certificate.getSubjectX500Principal().toString(),
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant());
  }

  /** The certificate of a chain that needs attention first; empty if none does. */
  public static Optional<CertificateValidity> worst(List<X509Certificate> chain, Instant now) {
    return chain.stream()
        .map(CertificateValidity::of)
        .filter(validity -> validity.stage(now) != Stage.VALID)
        .min(
            Comparator.comparing((CertificateValidity validity) -> validity.stage(now))
                .thenComparing(CertificateValidity::end));
  }

  public Stage stage(Instant now) {
    if (now.isAfter(end) || now.isBefore(begin)) {
      return Stage.INVALID;
    }
    Duration left = Duration.between(now, end);
    if (left.compareTo(NOTICE) >= 0) {
      return Stage.VALID;
    }
    return left.compareTo(Duration.between(begin, end).dividedBy(OVERDUE_FRACTION)) < 0
        ? Stage.OVERDUE
        : Stage.EXPIRING;
  }

  /** For example "the certificate of CN=db has expired at 2030-01-01T00:00:00Z". */
  public String describe(Instant now) {
    String which = "the certificate of " + subject;
    if (now.isBefore(begin)) {
      return which + " is not valid before " + begin;
    }
    return which + (now.isAfter(end) ? " has expired at " : " expires at ") + end;
  }
}
