package io.sentinelha.cli;

import static io.sentinelha.cli.InitDirectory.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the authority of a directory from release 1.3.0. No run here contacts a host. */
@NeedsLinux
final class InitAuthorityTest {

  private static final String TRUST = "--replace-authority trust";
  private static final String SWITCH = "--replace-authority switch";
  private static final String FINISH = "--replace-authority finish";
  private static final String UNCHECKED = " --force";

  @TempDir private Path directory;
  private InitDirectory group;

  @BeforeEach
  void copyDirectory() throws IOException {
    group = InitDirectory.ofRelease("1.3.0", directory.resolve("group"));
  }

  private void assertMachines(List<X509Certificate> trusted, X509Certificate issuer)
      throws Exception {
    assertThat(group.certificates("ca.crt")).isEqualTo(trusted);
    for (String host : HOSTS) {
      assertThat(group.certificates(host + "/ca.crt")).isEqualTo(trusted);
      group.certificates(host + "/node.crt").get(0).verify(issuer.getPublicKey());
    }
  }

  @Test
  void eachStepCanBeRepeatedAndNoneLeftOut() throws Exception {
    X509Certificate old = group.certificates("ca.crt").get(0);
    String oldKey = group.read("secrets/ca.key");
    group.assertRefused(SWITCH, TRUST);
    group.assertRefused(FINISH, TRUST);
    Map<Path, String> before = group.files();
    group.succeed(TRUST + " --dry-run");
    assertThat(group.files()).isEqualTo(before);

    assertThat(group.succeedTwice(TRUST).out())
        .contains("sh c.test/install.sh", "c.test:6379 CONFIG SET tls-cert-file", SWITCH);
    X509Certificate next = group.certificates("ca.crt").get(1);
    assertMachines(List.of(old, next), old);
    assertThat(next.getSubjectX500Principal()).isNotEqualTo(old.getSubjectX500Principal());
    group.assertRefused(FINISH + UNCHECKED, SWITCH);

    assertThat(group.succeedTwice(SWITCH).out()).contains(FINISH);
    assertMachines(List.of(old, next), next);
    assertThat(group.files()).doesNotContainValue(oldKey);
    group.assertRefused(TRUST, FINISH);

    assertThat(group.succeed("--hosts d.test --master-host a.test").err()).contains(FINISH);
    assertThat(group.certificates("d.test/ca.crt")).containsExactly(old, next);
    group.certificates("d.test/node.crt").get(0).verify(next.getPublicKey());

    assertThat(group.succeedTwice(FINISH + UNCHECKED).out()).contains("last step");
    assertMachines(List.of(next), next);
  }

  @Test
  void lostKeysAndInterruptedStepsAreOvercome() throws Exception {
    String oldCertificate = group.read("b.test/node.crt");
    group.delete("secrets/ca.key");
    group.assertRefused("--renew", TRUST);

    group.succeed(TRUST);
    group.delete("secrets/next-ca.key");
    group.assertRefused(SWITCH, TRUST);
    String lacksTheNext = group.read("ca.crt");
    group.succeed(TRUST);
    group.write("ca.crt", lacksTheNext);
    group.assertRefused(SWITCH, "repeat it");
    group.succeed(TRUST);
    X509Certificate next = group.certificates("ca.crt").get(2);

    group.succeed(SWITCH);
    group.write("b.test/node.crt", oldCertificate);
    group.assertRefused(FINISH + UNCHECKED, "repeat it");
    group.succeed(SWITCH);
    group.succeed(FINISH + UNCHECKED);

    assertMachines(List.of(next), next);
  }

  private void useAuthorityThatEndsIn(int days) throws Exception {
    Instant now = Instant.now();
    TestAuthority authority =
        TestAuthority.root(directory, "root")
            .issue("old", now.minus(Duration.ofDays(3000)), now.plus(Duration.ofDays(days)));
    group.write("ca.crt", Files.readString(authority.certificateFile()));
    group.write("secrets/ca.key", Files.readString(authority.keyFile()));
  }

  @Test
  void aRenewalWarnsIfItsCertificatesWouldOutliveTheAuthority() throws Exception {
    useAuthorityThatEndsIn(740);
    assertThat(group.succeed("--renew --dry-run").err()).isEmpty();

    useAuthorityThatEndsIn(720);
    assertThat(group.succeed("--renew").err()).contains("authority expires at", TRUST);
  }

  @Test
  void anExpiredAuthorityIssuesNothingButCanBeReplaced() throws Exception {
    useAuthorityThatEndsIn(-1);

    group.assertRefused("--renew", "authority has expired");
    group.assertRefused("--hosts d.test --master-host a.test", "authority has expired");
    assertThat(group.succeed(TRUST).err()).contains("restart the servers", SWITCH);
  }
}
