package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Rules for all objects of the Helm chart, in a cluster that other releases use too. */
@SharesCores
final class ChartObjectsTest {

  private static final String SHARED = "sentinel: {" + Chart.EXTERNAL + "}";
  private static final String EVERYTHING =
      """
      commonLabels: {team: shop, app.kubernetes.io/name: wrong}
      auth: {password: secret}
      commonAnnotations: {owner: ann}
      serviceAccount: {name: account}
      tls: {enabled: true, certManager: {issuerRef: {name: ca}}}
      networkPolicy: {enabled: true, allowExternal: false}
      backup: {enabled: %3$s, volume: {emptyDir: {}}}
      proxy: {resources: &limits {limits: {cpu: 1}}}
      metrics:
        enabled: true
        resources: *limits
        serviceMonitor: {enabled: true}
        prometheusRule: {enabled: true, alertLabels: {team: shop}}
      writeSafety: %4$s
      replica: {resources: *limits, clientResources: *limits, %1$s}
      sentinel: {resources: *limits, %2$s}
      """;

  @TempDir private Path directory;

  private Manifest render(String values) throws IOException {
    return Manifest.parse(Chart.render(directory, "shop", values));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false"})
  void everyObjectMeetsTheUsualPolicies(boolean hasData, boolean isShared) throws IOException {
    Manifest manifest =
        render(
            EVERYTHING.formatted(
                "enabled: " + hasData,
                isShared ? Chart.EXTERNAL : "",
                hasData,
                hasData ? "lossless" : "guarded"));

    assertThat(manifest.objects())
        .allSatisfy(object -> {
          assertThat(object.at("/metadata/namespace").asString()).isEqualTo("shop");
          assertThat(object.at("/metadata/labels/team").asString()).isEqualTo("shop");
          assertThat(Manifest.strings(object.at("/metadata/annotations")))
              .containsEntry("owner", "ann")
              .doesNotContainKey("helm.sh/hook");
        });
    assertThat(manifest.pods())
        .isNotEmpty()
        .allSatisfy(pod -> {
          assertThat(Manifest.strings(pod.at("/metadata/labels")))
              .containsEntry("team", "shop")
              .doesNotContainValue("wrong");
          assertThat(pod.at("/spec/serviceAccountName").asString()).isEqualTo("account");
          assertThat(pod.at("/spec/containers"))
              .allMatch(container -> container.at("/resources/limits/cpu").asInt() == 1);
          assertThat(manifest.filesOf(pod)).containsKeys("common.sh", "supervisors");
        });
  }

  /** Otherwise an upgrade would be rejected, or the running pods would leave their Services. */
  @Test
  void selectorsAreThoseOfEarlierCharts() throws IOException {
    Manifest manifest = render("{fullnameOverride: kv, commonLabels: {team: shop}}");

    Map<String, String> earlier =
        Map.of(
            "app.kubernetes.io/name", "sentinel-ha-proxy",
            "app.kubernetes.io/instance", "cache",
            "app.kubernetes.io/component", "proxy");
    assertThat(selector(manifest.get("Deployment", "kv-proxy"))).isEqualTo(earlier);
    assertThat(selector(manifest.get("Service", "kv-proxy"))).isEqualTo(earlier);
    assertThat(manifest.get("StatefulSet", "kv-redis").at("/spec/volumeClaimTemplates/0/metadata"))
        .hasToString("{\"name\":\"data\"}");
  }

  private static Map<String, String> selector(JsonNode object) {
    JsonNode selector = object.at("/spec/selector");
    return Manifest.strings(selector.has("matchLabels") ? selector.get("matchLabels") : selector);
  }

  private Manifest renderTwice(String value, String first, String second) throws IOException {
    Path charts = Files.createDirectories(directory.resolve("app/charts"));
    CheckedCommand.run(directory, "cp", "-R", "" + Chart.DIRECTORY, "" + charts);
    Files.writeString(
        directory.resolve("app/Chart.yaml"),
        """
        apiVersion: v2
        name: app
        version: 1.0.0
        dependencies:
          - {name: sentinel-ha, version: "*", alias: a}
          - {name: sentinel-ha, version: "*", alias: b}
        """);
    String values =
        "--set=a.auth.existingSecret=x,b.auth.existingSecret=x,a.%1$s=%2$s,b.%1$s=%3$s"
            .formatted(value, first, second);
    return Manifest.parse(
        CheckedCommand.run(directory, Chart.helm(), "template", "shop", "app", values));
  }

  @ParameterizedTest
  @ValueSource(strings = {"fullnameOverride", "nameOverride"})
  void twoGroupsInOneReleaseSelectOnlyTheirOwnPods(String value) throws IOException {
    Manifest manifest = renderTwice(value, "cache", "queue");

    for (JsonNode object : manifest.all("Service", "PodDisruptionBudget")) {
      Map<String, String> selector = selector(object);
      selector.remove("sentinelha.io/master");
      if (!selector.containsKey("statefulset.kubernetes.io/pod-name")) {
        assertThat(manifest.pods())
            .as(Manifest.name(object))
            .map(pod -> Manifest.strings(pod.at("/metadata/labels")))
            .filteredOn(labels -> labels.entrySet().containsAll(selector.entrySet()))
            .isNotEmpty()
            .allMatch(
                labels -> Manifest.name(object).startsWith(labels.get("sentinelha.io/group")));
      }
    }
  }

  @Test
  void twoGroupsOfOneNameAreRefused() {
    assertThatIOException()
        .isThrownBy(() -> renderTwice("fullnameOverride", "kv", "kv"))
        .withMessageContaining("twice under the name kv");
  }

  @Test
  void backupsAreKeptApartByNamespaceAndEarlierOnesAreOnlyRead() throws IOException {
    Manifest manifest = render("backup: {enabled: true, volume: {emptyDir: {}}}");

    assertThat(manifest.get("CronJob", "cache-backup").findValuesAsString("subPath"))
        .containsExactly("shop.cache");
    assertThat(manifest.get("CronJob", "cache-restore").findValuesAsString("subPath"))
        .containsExactly("shop.cache", "cache");
  }

  @Test
  void onlyTheirOwnSettingsReplaceTheDataPods() throws IOException {
    assertThat(
            render("{sentinel: {replicaCount: 5}, proxy: {configuration: wait-replicas 1}}")
                .dataPod())
        .isEqualTo(render("{}").dataPod());
  }

  @Test
  void sharedSupervisorsAreAClusterWithoutAGroup() throws IOException {
    Manifest manifest = render("replica: {enabled: false}");

    assertThat(manifest.pods()).hasSize(1);
    assertThat(manifest.filesOf(manifest.pods().get(0)).get("sentinel.conf"))
        .contains("cluster.discovery static")
        .doesNotContain("sentinel monitor", "kubernetes-label-pods");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                  | login
          auth: {existingUsersSecret: users}                                  | users
          auth: {enabled: false}                                              |
          replica: {enabled: false}                                           | cache-tokens
          standby: {enabled: true, source: {server: "old:6379"}}              | login
          auth: {existingTokenSecret: mine}                                   | mine
          sentinel: {configuration: sentinel hello-secret 0123456789abcdefgh} |
          """)
  void onlySupervisorsThatCanUseItGetTheSecretForHellos(String values, @Nullable String secret)
      throws IOException {
    Manifest manifest = render(values);
    JsonNode supervisor = manifest.get("StatefulSet", "cache-sentinel").at("/spec/template");

    assertThat(manifest.pods())
        .filteredOn(pod -> !pod.equals(supervisor))
        .noneMatch(pod -> pod.toString().contains("cluster-secret"));
    String lines = "" + manifest.filesOf(supervisor).get("sentinel-pod.conf");
    if (secret == null) {
      assertThat(lines).doesNotContain("hello-");
    } else {
      assertThat(lines).contains("sentinel hello-secret \"${HELLO_SECRET}\"");
      assertThat(supervisor.at("/spec/containers/0/env"))
          .filteredOn(variable -> variable.path("name").asString().equals("HELLO_SECRET"))
          .map(variable -> variable.at("/valueFrom/secretKeyRef/name").asString())
          .containsExactly(secret);
    }
  }

  /** A Job cannot change, and a finished one does not run again. */
  @Test
  void aGroupJoinsAgainWhenItsSettingsChange() throws IOException {
    Manifest manifest = render(SHARED);
    JsonNode changed = render("sentinel: {quorum: 3, " + Chart.EXTERNAL + "}").all("Job").get(0);

    assertThat(manifest.all("StatefulSet", "Deployment"))
        .map(Manifest::name)
        .containsExactlyInAnyOrder("cache-redis", "cache-proxy");
    assertThat(manifest.all("Job"))
        .map(Manifest::name)
        .hasSize(1)
        .doesNotContain(Manifest.name(changed));
    assertThat(render(SHARED)).isEqualTo(manifest);
  }

  @Test
  void aReleaseScalesToZero() throws IOException {
    assertThat(
            render("{replica: {replicaCount: 0}, sentinel: {replicaCount: 0}}")
                .all("StatefulSet", "Deployment"))
        .map(workload -> workload.at("/spec/replicas").toString())
        .containsExactly("0", "0", "0");
  }

  @Test
  void theUsualValuesTakeEffect() throws IOException {
    Manifest manifest =
        render(
            """
            extraDeploy: [{kind: Extra, metadata: {name: "{{ .Release.Name }}"}}]
            replica:
              terminationGracePeriodSeconds: 30
              livenessProbe: {enabled: true, periodSeconds: 7}
              persistence: {existingClaim: mine}
            sentinel: {persistentVolumeClaimRetentionPolicy: {enabled: true, whenDeleted: Delete}}
            proxy:
              startupProbe: {enabled: false}
              customLivenessProbe: {tcpSocket: {port: 6379}}
              service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]}
            """);

    assertThat(manifest.all("Extra")).map(Manifest::name).containsExactly("cache");
    assertThat(manifest.get("StatefulSet", "cache-redis").toString())
        .contains("\"terminationGracePeriodSeconds\":30", "hand-over.sh\",\"20\"")
        .contains("\"periodSeconds\":7", "\"claimName\":\"mine\"", "\"subPathExpr\":\"$(POD)\"")
        .doesNotContain("volumeClaimTemplates", "startupProbe");
    assertThat(manifest.get("StatefulSet", "cache-sentinel").toString())
        .contains("RetentionPolicy\":{\"whenDeleted\":\"Delete\"}");
    assertThat(manifest.get("Deployment", "cache-proxy").toString())
        .contains("\"livenessProbe\":{\"tcpSocket\"")
        .doesNotContain("startupProbe");
    assertThat(manifest.get("Service", "cache-proxy").at("/spec/loadBalancerSourceRanges"))
        .hasToString("[\"10.0.0.0/8\"]");
  }

  @Test
  void bundledServersReportTheirVolumesBeforeTheReportsExpire() throws IOException {
    Manifest manifest =
        render("{writeSafety: lossless, replica: {readinessProbe: {periodSeconds: 30}}}");

    assertThat(
            manifest
                .get("StatefulSet", "cache-redis")
                .at("/spec/template/spec/containers/1/readinessProbe/periodSeconds"))
        .hasToString("10");
  }

  @Test
  void withoutRolesNoSupervisorLabelsAPod() throws IOException {
    assertThat(Chart.render(directory, "shop", "rbac: {create: false}"))
        .doesNotContain("rbac.authorization", "kubernetes-label-pods", "cache-master");
  }

  /** Only an object without a suffix can have the name of another release's object. */
  @Test
  void aReleaseNamedAfterAnObjectOfAnotherSharesNoneOrIsRefused() throws IOException {
    String values =
        EVERYTHING
            .formatted("", "configuration: cluster.discovery k8s", true, "guarded")
            .replace("{name: account}", "{}")
            .replace("password: secret", "enabled: false");
    List<String> taken = kindsAndNames(render(values));
    List<String> names =
        taken.stream()
            .filter(id -> taken.contains(id.replaceFirst("/.*", "/cache")))
            .map(id -> id.replaceFirst(".*/", ""))
            .filter(name -> !name.matches("cache|.*-[0-9a-f]{10}"))
            .toList();

    assertThat(names).contains("cache-proxy", "cache-supervisors");
    for (String name : names) {
      assertThat(kindsAndNames(render(values + "fullnameOverride: " + name)))
          .doesNotContainAnyElementsOf(taken);
    }
  }

  @Test
  void theNamesOfChart130RenderWithoutLookups() throws IOException {
    assertThat(kindsAndNames(render("{fullnameOverride: cache-tls, auth: {password: x}}")))
        .contains("Secret/cache-tls");

    Manifest cut = render("fullnameOverride: " + "a".repeat(43));
    assertThat(kindsAndNames(cut)).contains("StatefulSet/" + "a".repeat(42) + "-redis");
    JsonNode guard = cut.get("ConfigMap", "a".repeat(42) + "-fixed-release");
    assertThat(guard.path("immutable").asBoolean()).isTrue();
    assertThat(guard.at("/data/release").asString()).isEqualTo("cache");
  }

  private static List<String> kindsAndNames(Manifest manifest) {
    return manifest.objects().stream()
        .map(o -> o.path("kind").asString() + "/" + Manifest.name(o))
        .toList();
  }
}
