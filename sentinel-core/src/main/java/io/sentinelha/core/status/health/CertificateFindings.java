package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Handshake;
import io.sentinelha.resp.net.CertificateValidity;
import io.sentinelha.resp.net.CertificateValidity.Stage;
import io.sentinelha.resp.net.HandshakeFailure;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds certificates that keep new connections from being made, now or soon. */
public final class CertificateFindings {

  private static final String REPLACE_FILES =
      "replace the certificate's files; they are read again within 10 s";

  private static final String REPLACE_AUTHORITY =
      "replace the authority on all machines and clients; for a group from init, begin with"
          + " 'sentinel init DIR --replace-authority trust'";

  /** Every client needs the new authority, which takes far longer than a renewal. */
  private static final Duration AUTHORITY_NOTICE = Duration.ofDays(365);

  private final MasterFacts facts;
  private final Instant now;
  private final List<Finding> found = new ArrayList<>();

  private CertificateFindings(MasterFacts facts, Instant now) {
    this.facts = facts;
    this.now = now;
  }

  /** For the nodes and peers of a master. */
  static List<Finding> of(MasterFacts facts, Instant now) {
    if (facts.observed().network().handshakes().isEmpty()) {
      return List.of();
    }
    CertificateFindings all = new CertificateFindings(facts, now);
    PrimaryView master = facts.master();
    master.nodes().filter(node -> !node.isDown()).forEach(node -> all.node(master, node));
    master.peers().stream()
        .filter(peer -> !peer.isDown())
        .forEach(peer -> all.check("supervisor", peer.address(), Impact.NONE, REPLACE_FILES));
    return all.found;
  }

  /** For this supervisor's certificates, by their directive and file. */
  public static List<Finding> ofOwn(Map<String, List<X509Certificate>> paths, Instant now) {
    List<Finding> found = new ArrayList<>();
    paths.forEach((file, path) -> {
      CertificateValidity.worst(path, now)
          .map(worst ->
              dated(
                  worst.stage(now),
                  Severity.CRITICAL,
                  "uses " + file + ": " + TextValidator.visible(worst.describe(now)),
                  remedyFor(path, now, REPLACE_FILES)))
          .ifPresent(finding -> found.add(finding.about(file)));
      rootOf(path)
          .filter(root -> isNearItsEnd(root, now))
          .ifPresent(root -> found.add(authorityExpiring(file, root)));
    });
    return found;
  }

  /** The authority that clients trust. An intermediate one changes with the certificate's files. */
  private static Optional<CertificateValidity> rootOf(List<X509Certificate> path) {
    return path.stream()
        .skip(1)
        .filter(issuer -> issuer.getSubjectX500Principal().equals(issuer.getIssuerX500Principal()))
        .findFirst()
        .map(root ->
            new CertificateValidity(
                root.getSubjectX500Principal().toString(),
                root.getNotBefore().toInstant(),
                root.getNotAfter().toInstant()));
  }

  /** A short-lived authority is reported only in its last quarter, as a certificate is. */
  private static boolean isNearItsEnd(CertificateValidity root, Instant now) {
    Duration left = Duration.between(now, root.end());
    return !left.isNegative()
        && left.compareTo(AUTHORITY_NOTICE) < 0
        && left.compareTo(Duration.between(root.begin(), root.end()).dividedBy(4)) < 0;
  }

  private static Finding authorityExpiring(String file, CertificateValidity root) {
    String text =
        "uses %s, whose authority %s expires at %s"
            .formatted(file, TextValidator.visible(root.subject()), root.end());
    return FindingCode.AUTHORITY_EXPIRING.note(text, REPLACE_AUTHORITY).about(file);
  }

  /** A new certificate does not help if its authority is what ends. */
  private static String remedyFor(List<X509Certificate> path, Instant now, String otherwise) {
    return rootOf(path)
            .filter(root -> root.stage(now) != Stage.VALID && !now.isBefore(root.begin()))
            .isPresent()
        ? REPLACE_AUTHORITY
        : otherwise;
  }

  private void node(PrimaryView master, NodeView node) {
    Endpoint at = node.address();
    String remedy =
        "replace the certificate's files there, and load them with CONFIG SET tls-cert-file on a"
            + " connection that is open, or with a restart";
    if (at.equals(master.address())) {
      check("master", at, Impact.WRITES, remedy);
    } else {
      // A failover could promote it, and clients could then not connect.
      boolean isEligible = master.eligibilityOf(node).exclusion().isEmpty();
      check("replica", at, isEligible ? Impact.FAILOVER : Impact.NONE, remedy);
    }
  }

  private void check(String role, Endpoint at, Impact ifInvalid, String remedy) {
    Handshake last = facts.observed().network().handshakes().get(at);
    Optional<String> problem = last == null ? Optional.empty() : last.problem(now);
    if (last == null || problem.isEmpty()) {
      return;
    }
    String who = role + " " + at;
    String why = TextValidator.visible(problem.get());
    if (last.failure().filter(text -> !text.contains(HandshakeFailure.BAD_DATE)).isPresent()) {
      String text = "the supervisors could not connect to " + who + " again (" + why + ")";
      found.add(FindingCode.TLS_HANDSHAKE.warning(text, Rejections.remedy(why)).about(at));
      return;
    }
    Stage stage =
        CertificateValidity.worst(last.path(), now).map(c -> c.stage(now)).orElse(Stage.INVALID);
    boolean isInvalid = stage == Stage.INVALID;
    String text = who + (isInvalid ? " accepts no new TLS connection: " : ": ") + why;
    Severity severity = ifInvalid == Impact.NONE ? Severity.WARNING : Severity.CRITICAL;
    found.add(
        dated(stage, severity, text, remedyFor(last.path(), now, remedy))
            .causing(isInvalid ? ifInvalid : Impact.NONE)
            .about(at));
  }

  private static Finding dated(Stage stage, Severity ifInvalid, String text, String remedy) {
    if (stage == Stage.INVALID) {
      return FindingCode.CERTIFICATE_EXPIRED.of(ifInvalid, text, remedy);
    }
    Severity severity = stage == Stage.OVERDUE ? Severity.WARNING : Severity.ADVICE;
    return FindingCode.CERTIFICATE_EXPIRING.of(severity, text, remedy);
  }
}
