package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.Handshake;
import io.sentinelha.core.status.Observations;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates are judged by the time of day, although the open links still work. */
final class CertificateFindingsTest {

  private static final Instant NOW = Instant.parse("2030-06-01T00:00:00Z");

  private final GroupOfThree group = new GroupOfThree("none");
  private TestAuthority root;

  @BeforeEach
  void createAuthority(@TempDir Path directory) throws Exception {
    root = TestAuthority.root(directory, "root");
  }

  private TestAuthority issue(String name, int firstDay, int lastDay) throws Exception {
    return root.issue(
        name, NOW.plus(Duration.ofDays(firstDay)), NOW.plus(Duration.ofDays(lastDay)));
  }

  private List<Finding> findings(Endpoint node, Handshake handshake) {
    Observations.Network network =
        new Observations.Network(NOW, Map.of(node, handshake), Map.of(), Map.of());
    return HealthChecks.of(group.facts(network)).findings().stream()
        .filter(finding -> finding.code().matches("certificate-.*|tls-.*"))
        .toList();
  }

  private static Handshake presenting(TestAuthority server) {
    return new Handshake(List.of(server.certificate()), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "-336, 29, WARNING, NONE, expires at 2030-06-30",
    "-1, 6, ADVICE, NONE, expires at 2030-06-07",
    "-6, 1, WARNING, NONE, expires at 2030-06-02",
    "-365, -1, CRITICAL, WRITES, has expired at 2030-05-31",
    "1, 365, CRITICAL, WRITES, is not valid before 2030-06-02"
  })
  void theMastersCertificateIsJudgedByItsDates(
      int firstDay, int lastDay, Severity severity, Impact impact, String text) throws Exception {
    assertThat(findings(EngineFixture.MASTER, presenting(issue("db", firstDay, lastDay))))
        .singleElement()
        .matches(f -> f.severity() == severity && f.impact() == impact && f.text().contains(text));
  }

  @Test
  void aCertificateWithTimeLeftGivesNoFinding() throws Exception {
    assertThat(findings(EngineFixture.MASTER, presenting(issue("db", -334, 31)))).isEmpty();
  }

  @Test
  void anExpiredReplicaSpoilsAFailover() throws Exception {
    assertThat(findings(GroupOfThree.FIRST, presenting(issue("db", -365, -1))))
        .singleElement()
        .matches(f -> f.severity() == Severity.CRITICAL && f.impact() == Impact.FAILOVER);
  }

  @Test
  void anotherFailureOfTheHandshakeIsAWarning() {
    Handshake untrusted = new Handshake(List.of(), Optional.of("TLS: PKIX path building failed"));

    assertThat(findings(EngineFixture.MASTER, untrusted))
        .singleElement()
        .matches(f -> f.code().equals("tls-handshake") && f.severity() == Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "366, ''",
    "364, authority-expiring",
    "29, certificate-expiring authority-expiring",
    "-1, certificate-expired"
  })
  void theEndOfTheAuthorityIsReportedAYearAhead(int daysLeft, String codes) throws Exception {
    Instant end = root.certificate().getNotAfter().toInstant();
    List<X509Certificate> path = List.of(root.issue("db").certificate(), root.certificate());

    List<Finding> found =
        CertificateFindings.ofOwn(Map.of("file", path), end.minus(Duration.ofDays(daysLeft)));

    assertThat(String.join(" ", found.stream().map(Finding::code).toList())).isEqualTo(codes);
    assertThat(found)
        .allMatch(f ->
            f.code().equals("authority-expiring") ? f.isNote() : f.severity() != Severity.ADVICE)
        .allMatch(f -> f.remedy().contains("--replace-authority"));
  }

  @Test
  void anIntermediateOrASelfSignedCertificateIsNoAuthorityToReplace() throws Exception {
    TestAuthority issuer = issue("issuer", -3000, 100);
    List<X509Certificate> path =
        List.of(issuer.issue("db").certificate(), issuer.certificate(), root.certificate());
    Instant late = root.certificate().getNotAfter().toInstant().minus(Duration.ofDays(100));

    assertThat(CertificateFindings.ofOwn(Map.of("file", path), NOW)).isEmpty();
    assertThat(CertificateFindings.ofOwn(Map.of("file", List.of(root.certificate())), late))
        .isEmpty();
  }

  @Test
  void anIssuerCountsButAnUnusedCertificateOfTheChainDoesNot() throws Exception {
    TestAuthority issuer = issue("issuer", -365, -1);
    TlsFiles files = new TlsFiles(Map.of("tls-ca-cert-file", issuer.certificateFile().toString()));
    List<X509Certificate> unrelated = List.of(root.issue("a").certificate(), issuer.certificate());
    List<X509Certificate> issued = List.of(issuer.issue("b").certificate());

    assertThat(CertificateFindings.ofOwn(Map.of("file", files.path(unrelated)), NOW)).isEmpty();
    assertThat(CertificateFindings.ofOwn(Map.of("file", files.path(issued)), NOW))
        .singleElement()
        .matches(
            f -> f.severity() == Severity.CRITICAL && f.text().contains("CN=issuer has expired"));
  }
}
