package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.proxy.ProxyConfig;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart with the helm program that the variable HELM names. */
@SharesCores
final class ChartValuesTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          auth: {password: 12345678}                 | put it in quotes
          sentinel: {quorum: 5}                      | no failover could start
          sentinel: {downAfterMilliseconds: soon}    | downAfterMilliseconds
          sentinel: {qorum: 2}                       | qorum
          replica: {podAntiAffinityPreset: required} | podAntiAffinityPreset
          tls: {enabled: true}                       | set tls.existingSecret
          writeSafety: none                          | writeSafety
          proxy: {replicas: 2}                       | replicas
          proxy: {replicaCount: null}                | --reset-then-reuse-values
          """)
  void invalidValuesAreRefused(String values, String message) {
    assertThatThrownBy(() -> render(values)).hasMessageContaining(message);
  }

  @Test
  void durationsAndQuotedPasswordsKeepTheirValues() throws IOException {
    assertThat(
            render(
                """
                auth: {password: "012345678"}
                sentinel: {downAfterMilliseconds: 5s, failoverTimeout: 1800000}
                """))
        .contains(
            "redis-password: \"012345678\"",
            "down-after-milliseconds mymaster 5000",
            "failover-timeout mymaster 1800000");
  }

  @Test
  void proxiesRunWhereTheSupervisorsDoUnlessTheyHaveTheirOwnSelector() throws IOException {
    String supervisors = "sentinel: {nodeSelector: {pool: db}}\n";

    assertThat(between(render(supervisors), "kind: Deployment", "---"))
        .contains("nodeSelector: {\"pool\":\"db\"}");
    assertThat(
            between(
                render(supervisors + "proxy: {nodeSelector: {tier: app}}"),
                "kind: Deployment",
                "---"))
        .contains("nodeSelector: {\"tier\":\"app\"}");
  }

  /** A supervisor whose configured address changes forgets the master that it has saved. */
  @Test
  void theFirstMasterHasTheAddressOfEarlierCharts() throws IOException {
    assertThat(render("{}"))
        .contains("monitor mymaster cache-redis-0.cache-headless.default.svc.cluster.local 6379");
  }

  @Test
  void extraLinesKeepTheAppendOnlyFile() throws IOException {
    assertThat(render("commonConfiguration: maxmemory 200mb"))
        .contains("appendonly yes", "maxmemory 200mb");
  }

  @Test
  void aLosslessLevelConfiguresServersAndSupervisorsAndNeedsVolumes() throws IOException {
    assertThat(render("writeSafety: linearizable"))
        .contains(
            "sync-replicas 1",
            "sync-requires-term yes",
            "sync-reads yes",
            "write-safety mymaster linearizable");
    assertThatThrownBy(
            () -> render("{writeSafety: lossless, replica: {persistence: {enabled: false}}}"))
        .hasMessageContaining("needs replica.persistence.enabled");
  }

  @Test
  void openShiftChoosesTheUser() throws IOException {
    assertThat(render("global: {compatibility: {openshift: {adaptSecurityContext: force}}}"))
        .contains("runAsNonRoot")
        .doesNotContain("runAsUser", "fsGroup");
  }

  /** A chart cannot read files outside its directory, so it has a copy. */
  @Test
  void theChartHasTheCurrentAlerts() {
    assertThat(CheckedCommand.ROOT.resolve("deploy/helm/sentinel-ha/files/rules.yml"))
        .hasSameTextualContentAs(CheckedCommand.ROOT.resolve("deploy/rules.yml"));
  }

  /** The reused values of an older release have no proxy section. */
  @ParameterizedTest
  @ValueSource(strings = {"proxy: {enabled: false}", "proxy: null"})
  void proxiesAreOptional(String values) throws IOException {
    assertThat(render(values)).contains("cache-master").doesNotContain("cache-proxy");
  }

  @Test
  void theProxyAcceptsItsConfigurationAndOutwaitsAFailover() throws IOException {
    String chart =
        render("{sentinel: {downAfterMilliseconds: 30s}, proxy: {configuration: wait-replicas 1}}");
    Path file =
        Files.writeString(
            directory.resolve("proxy.conf"), between(chart, "proxy.conf: |", "supervisors: |"));

    assertThat(file).content().contains("hold-timeout 40000", "wait-replicas 1");
    assertThatCode(() -> ProxyConfig.of(List.of(file.toString(), "--sentinels", "a:26379")))
        .doesNotThrowAnyException();
  }

  private static String between(String text, String start, String end) {
    assertThat(text).contains(start);
    int from = text.indexOf(start) + start.length();
    return text.substring(from, text.indexOf(end, from));
  }

  /** A pod's stop hook uses the password that the pod was started with. */
  @Test
  void onlyANewPasswordReplacesThePods() throws IOException {
    List<String> before = passwordChecksums("OLD");

    assertThat(before).hasSize(3).isEqualTo(passwordChecksums("OLD"));
    assertThat(passwordChecksums("NEW")).doesNotContainAnyElementsOf(before);
  }

  private List<String> passwordChecksums(String password) throws IOException {
    return render("auth: {password: " + password + "}")
        .lines()
        .filter(line -> line.contains("checksum/password"))
        .toList();
  }

  private String render(String values) throws IOException {
    Files.writeString(directory.resolve("base.yaml"), "auth: {password: secret}");
    Files.writeString(directory.resolve("values.yaml"), values);
    return CheckedCommand.run(
        directory,
        Objects.requireNonNull(System.getenv("HELM"), "set HELM, or run bin/test --all"),
        "template",
        "cache",
        CheckedCommand.ROOT.resolve("deploy/helm/sentinel-ha").toString(),
        "--values=base.yaml,values.yaml");
  }
}
