package io.sentinelha.it.release;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Helm chart renders for its values. */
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
          auth: {enabled: false, users: [{name: a, rules: +get, existingSecret: s}]} | needs auth.enabled
          {auth: {existingUsersSecret: s}, commonConfiguration: aclfile /x} | cannot be combined
          backup: {enabled: true}                    | needs backup.volume
          sentinel: {image: {tag: 1.4.0}}            | 1.5.0 or later
          auth: {users: [{name: peer, rules: +get, existingSecret: s}]} | is reserved
          sentinel: {replicaCount: 0}                | no failover could start
          replica: {readinessProbe: {enabled: false}} | cannot be turned off
          serviceAccount: {create: false}            | set serviceAccount.name
          replica: {replicaCount: 0, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}} | would delete all data
          sentinel: {external: {addresses: [a, b]}}  | needs sentinel.external.existingSecret
          sentinel: {quorum: 1, external: {addresses: [s-sentinel.ops], existingSecret: s}} | list each one
          standby: {enabled: true, source: {server: "old:6379", sentinels: ["old:26379"]}} | exactly one
          standby: {enabled: true}                   | exactly one
          standby: {source: {server: old}}           | standby
          sentinel: {external: {existingSecret: s}}  | has no addresses
          {replica: {enabled: false}, backup: {enabled: true}} | backup.enabled has no effect
          {replica: {enabled: false}, writeSafety: lossless} | writeSafety has no effect
          sentinel: {image: {repository: bitnami/redis-sentinel}} | name the image of Sentinel HA
          {standby: {enabled: true, source: {server: "old:6379"}}, writeSafety: lossless} | a standby cannot have
          {standby: {enabled: true, source: {server: "old:6379"}}, proxy: {enabled: false}} | needs data pods and proxies
          {server: bundled, writeSafety: guarded}    | needs writeSafety lossless
          {server: stock, writeSafety: linearizable} | needs the bundled server
          {server: stock, writeSafety: lossless, proxy: {enabled: false}} | needs proxy.enabled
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
  void onlyTheProxiesGetTheSourcesLogin() throws IOException {
    String rendered =
        render(
            """
            standby:
              enabled: true
              source: {sentinels: ["a:26379", "b:26379"], masterSet: old}
              auth: {existingSecret: old-login, user: admin}
              tls: {existingSecret: old-tls, clientCertificate: false}
            """);

    assertThat(rendered)
        .contains(
            "standby-link mymaster cache-link.default.svc.cluster.local:6390",
            "source-sentinels a:26379,b:26379",
            "supervisors a:26379,b:26379",
            "source-sentinel-user \"admin\"",
            "source-tls-ca-cert-file /source-tls/ca.crt")
        .doesNotContain("source-tls-cert-file")
        .containsOnlyOnce("old-login")
        .containsOnlyOnce("old-tls");
    assertThat(between(rendered, "kind: Deployment", "---")).contains("old-login", "old-tls");
    assertThat(render("{}")).doesNotContain("6390", "name: ADMIN_PASSWORD");
  }

  @Test
  void commandsInASupervisorsPodFindTheTlsFiles() throws IOException {
    String chart = render("tls: {enabled: true, existingSecret: s}");

    assertThat(chart).containsOnlyOnce("SENTINEL_PROFILE, value: /config/tls.profile");
    assertThat(Chart.files(chart).get("tls.profile"))
        .contains("cacert /tls/ca.crt", "cert /tls/tls.crt", "key /tls/tls.key");
    assertThat(render("{}")).doesNotContain("SENTINEL_PROFILE");
  }

  @ParameterizedTest
  @CsvSource({"1, '', 1", "1, cluster.min-voters 2, 2", "2, '', ''"})
  void onlyALoneSupervisorMayFailOverAlone(int count, String line, String voters)
      throws IOException {

    assertThat(
            (""
                    + Chart.files(
                            render(
                                "{replica: {enabled: false}, sentinel: {replicaCount: %d, configuration: '%s'}}"
                                    .formatted(count, line)))
                        .get("sentinel.conf"))
                .lines()
                .filter(directive -> directive.startsWith("cluster.min-voters "))
                .map(directive -> directive.split(" ")[1])
                .collect(joining()))
        .isEqualTo(voters);
  }

  /** Bitnami's values.yaml leaves them empty. */
  @Test
  void emptyKeysOfSecretsMeanTheDefaults() throws IOException {
    String values = "{auth: {password: p, %s}, tls: {enabled: true, existingSecret: s, %s}}";

    assertThat(
            Manifest.parse(
                    render(
                        values.formatted(
                            "existingSecretPasswordKey: ''",
                            "certFilename: '', certKeyFilename: '', certCAFilename: ''")))
                .pods())
        .isEqualTo(Manifest.parse(render(values.formatted("", ""))).pods());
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

  /** A changed monitor line or server would keep a guarded release from being converted. */
  @Test
  void aNewReleaseIsLosslessOnItsImageAndKeepsTheAddressOfAGuardedOne() throws IOException {
    assertThat(render("image: {repository: valkey/valkey}"))
        .contains(
            "announce-ip cache-proxy.",
            "appendfsync always",
            "write-safety mymaster lossless",
            "server: stock",
            "[bash, /config/start-redis.sh",
            "monitor mymaster cache-redis-0.cache-headless.")
        .doesNotContain("sync-replicas", "[bash, /config/start-server.sh");
    assertThat(render("writeSafety: lossless"))
        .contains("server: bundled")
        .doesNotContain("wait-replicas");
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
            directory.resolve("proxy.conf"), "" + Chart.files(chart).get("proxy.conf"));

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
    return Chart.render(directory, "default", values);
  }

  @Test
  void globalValuesTakeEffectUnlessAValueOfTheChartIsSet() throws IOException {
    assertThat(
            render(
                """
                global: {imageRegistry: mirror.test, defaultStorageClass: fast, imagePullSecrets: [login]}
                sentinel: {image: {repository: own.test/sentinel-ha}, persistence: {storageClass: slow}}
                """))
        .contains("\"mirror.test/redis:", "\"own.test/sentinel-ha:", "{\"name\":\"login\"}")
        .contains("storageClassName: \"fast\"", "storageClassName: \"slow\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                          | aof
          commonConfiguration: appendonly no                                          | rdb
          replica: {persistence: {enabled: false}}                                    | none
          {replica: {persistence: {enabled: false}}, commonConfiguration: save 60 1}  | rdb
          """)
  void theStartScriptKnowsWhichFilesAreCurrent(String values, String kind) throws IOException {
    assertThat(Chart.files(render(values))).containsEntry("persistence", kind);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.5Gi      | maxmemory-policy allkeys-lru | maxmemory 805306368
          2000000000 | ''                           | maxmemory 1000000000
          2G         | maxmemory 0                  | maxmemory 0
          """)
  void aMemoryLimitSetsMaxmemoryUnlessTheOperatorDoes(String limit, String line, String expected)
      throws IOException {

    assertThat(
            (""
                    + Chart.files(
                            render(
                                "{replica: {maxmemoryPercent: 50, resources: {limits: {memory: %s}}}, commonConfiguration: '%s'}"
                                    .formatted(limit, line)))
                        .get("redis.conf"))
                .lines())
        .filteredOn(directive -> directive.startsWith("maxmemory "))
        .containsExactly(expected);
  }

  /** Without a cluster, the chart cannot tell a new release from one that already has data. */
  @Test
  void withoutAClusterAMemoryLimitAloneSetsNoMaxmemory() throws IOException {
    assertThat(
            Chart.files(render("replica: {resources: {limits: {memory: 1Gi}}}")).get("redis.conf"))
        .doesNotContain("maxmemory");
  }

  @Test
  void theCertificateCoversTheFirstMaster() throws IOException {
    assertThat(render("tls: {enabled: true, certManager: {issuerRef: {name: ca}}}"))
        .contains("- cache-redis-0.cache-headless.default.svc.cluster.local\n");
  }

  /** Argo CD renders without a cluster, so generated passwords would change at each sync. */
  @Test
  void withoutAClusterNoPasswordsAreGenerated() throws IOException {
    assertThat(render("{}")).doesNotContain("masteruser");
    String values = "auth: {existingTokenSecret: tokens, existingUsersSecret: services}";
    assertThat(render(values)).contains("masteruser replication").isEqualTo(render(values));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theServiceUsersHaveTheStandardRules(boolean isBundled) throws IOException {
    Map<String, String> files =
        Chart.files(
            render(
                """
                writeSafety: %s
                auth: {existingUsersSecret: s, users: [{name: app, rules: +get, existingSecret: s}]}
                """
                    .formatted(isBundled ? "lossless" : "guarded")));

    for (StandardUser user :
        List.of(StandardUser.REPLICATION, StandardUser.SUPERVISOR, StandardUser.PROXY)) {
      assertThat(files.get("redis-pod.conf"))
          .contains("}\" " + user.rulesOnDataNodes(isBundled) + "\n");
    }
    for (StandardUser user : List.of(StandardUser.PEER, StandardUser.PROXY, StandardUser.APP)) {
      assertThat(files.get("sentinel-pod.conf"))
          .contains("}\" " + user.rulesOnSupervisors() + "\n");
    }
  }

  @Test
  void theBackupAlertFiresOnlyWhileNoRecentBackupIsKnown() throws IOException {
    String chart =
        render(
            "{backup: {enabled: true, maxAge: 2h, volume: {emptyDir: {}}}, metrics: {serviceMonitor: {enabled: true}}}");
    Files.writeString(
        directory.resolve("rules.yml"), "groups:" + between(chart, "\n  groups:", "\n---"));
    String labels = "{namespace=\"default\", cronjob=\"cache-backup\"}";
    Files.writeString(
        directory.resolve("test.yml"),
        """
        rule_files: [rules.yml]
        tests:
          - interval: 1m
            input_series:
              - { series: 'kube_cronjob_created%1$s', values: 1x400 }
              - { series: 'kube_cronjob_status_last_successful_time%1$s', values: _x180 10801x220 }
            promql_expr_test:
              - { expr: count(ALERTS), eval_time: 1h }
              - { expr: count(ALERTS), eval_time: 170m, exp_samples: [{ value: 1 }] }
              - { expr: count(ALERTS), eval_time: 4h }
              - { expr: count(ALERTS), eval_time: 6h, exp_samples: [{ value: 1 }] }
        """
            .formatted(labels));

    assertThat(CheckedCommand.run(directory, "promtool", "test", "rules", "test.yml"))
        .contains("SUCCESS");
  }
}
