package io.sentinelha.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the Helm chart renders if it sees a cluster, and what is installed there. */
@SharesCores
final class ChartUpgradeTest {

  private static final String LIMIT = "replica: {resources: {limits: {memory: 500Mi}}}";

  private LookupServer cluster;

  @BeforeEach
  void startServer(@TempDir Path directory) throws IOException {
    cluster = new LookupServer(directory);
  }

  @AfterEach
  void stopServer() {
    cluster.close();
  }

  private String redisConf(String values) throws IOException {
    Manifest manifest = cluster.render(values);
    return "" + manifest.filesOf(manifest.dataPod()).get("redis.conf");
  }

  @Test
  void aPodKeepsTheFilesOfItsRevisionUntilItIsReplaced() throws IOException {
    Manifest first = cluster.render("{}");
    cluster.add(first);
    cluster.addPod(first.dataPod());
    String mistyped = "commonConfiguration: maxmemory-policy allkeys-lur";

    Manifest second = cluster.render(mistyped);
    assertThat(second.filesOf(first.dataPod())).isEqualTo(first.filesOf(first.dataPod()));
    assertThat(second.filesOf(second.dataPod()).get("redis.conf")).contains("allkeys-lur");

    cluster.removePods();
    assertThat(cluster.render(mistyped).all("ConfigMap")).hasSameSizeAs(first.all("ConfigMap"));
  }

  @Test
  void aReleaseOfAnEarlierChartKeepsItsFilesAndGetsNoMaxmemory() throws IOException {
    Manifest earlier =
        Manifest.parse(
            """
            {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {redis.conf: port 6379}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: cache-redis-0, labels: {app.kubernetes.io/component: redis}}
            spec: {volumes: [{name: config, configMap: {name: cache}}, {name: tmp, emptyDir: {}}]}
            """);
    cluster.add(earlier);

    Manifest upgraded = cluster.render(LIMIT);
    assertThat(upgraded.filesOf(earlier.get("Pod", "cache-redis-0")))
        .containsEntry("redis.conf", "port 6379");
    assertThat(upgraded.filesOf(upgraded.dataPod()).get("redis.conf")).doesNotContain("maxmemory");
  }

  @Test
  void hellosAreSignedWithTheGeneratedSecretWhichHelmFindsAgain() throws IOException {
    assertThat(cluster.render("{}").get("StatefulSet", "cache-sentinel").toString())
        .contains("cache-tokens\",\"key\":\"cluster-secret");
  }

  @Test
  void aLongNameIsRefusedOnlyOnTheVolumesOfAnotherRelease() throws IOException {
    String values = "fullnameOverride: " + "a".repeat(43);
    cluster.render(values);
    cluster.add(
        Manifest.parse(
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-%s-redis-0, labels: {app.kubernetes.io/instance: other}}
            """
                .formatted("a".repeat(42))));

    assertThatIOException()
        .isThrownBy(() -> cluster.render(values))
        .withMessageContaining("those of the release other");
  }

  @Test
  void aNewReleaseGetsAMaxmemoryWhichFollowsItsLimit() throws IOException {
    cluster.add(cluster.render("{}"));

    assertThat(redisConf(LIMIT)).contains("\nmaxmemory " + 300 * 1024 * 1024 + "\n");
  }

  @ParameterizedTest
  @CsvSource({"5, 4, 2", "3, 5, 1"})
  void aLosslessReleaseKeepsTheConfirmationsOfItsFirstSize(int first, int later, int confirmations)
      throws IOException {
    String values = "{writeSafety: lossless, server: stock, replica: {replicaCount: %d}}";
    cluster.add(cluster.render(values.formatted(first)));

    assertThat(redisConf(values.formatted(later)))
        .contains("\nmin-replicas-to-write " + confirmations + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | lossless",
        "writeSafety: guarded | guarded",
        "proxy: {enabled: false} | guarded"
      })
  void anUpgradeWithoutValuesKeepsTheLevel(String first, String level) throws IOException {
    cluster.add(cluster.render(first));

    assertThat(sentinelConf("{}")).contains("write-safety mymaster " + level);
  }

  @ParameterizedTest
  @CsvSource({"'', guarded", "server: guarded, guarded", "server: lossless, lossless"})
  void aReleaseOfAnEarlierChartKeepsItsLevel(String data, String level) throws IOException {
    cluster.add(
        Manifest.parse(
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {%s}}"
                .formatted(data)));

    assertThat(sentinelConf("{}")).contains("write-safety mymaster " + level);
    assertThat(cluster.notes()).contains(level + ".");
  }

  @Test
  void aReinstallKeepsTheLevelOfItsVolumes() throws IOException {
    String record = cluster.render("{}").get("ConfigMap", "cache-level").toString();
    cluster.add(
        Manifest.parse(
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-cache-redis-0}}"));
    assertThat(sentinelConf("{}")).contains("write-safety mymaster guarded");

    cluster.add(Manifest.parse(record));

    assertThat(record).contains("keep");
    assertThat(sentinelConf("{}")).contains("write-safety mymaster lossless");
  }

  private String sentinelConf(String values) throws IOException {
    Manifest manifest = cluster.render(values);
    return ""
        + manifest
            .filesOf(manifest.get("StatefulSet", "cache-sentinel").at("/spec/template"))
            .get("sentinel.conf");
  }

  @Test
  void applicationsAndTheExporterGetUsersOfTheirOwn() throws IOException {
    Manifest manifest = cluster.render("metrics: {enabled: true}");

    assertThat(manifest.filesOf(manifest.dataPod()).get("redis-pod.conf"))
        .contains("${APP_PASSWORD}\" " + StandardUser.APP.rulesOnDataNodes(false) + "\n")
        .contains("${MONITOR_PASSWORD}\" " + StandardUser.MONITOR.rulesOnDataNodes(false) + "\n");
    assertThat(manifest.get("Secret", "cache-logins").path("data").propertyNames())
        .contains("app", "monitor");
    assertThat(manifest.dataPod().toString())
        .contains("REDIS_USER", "APP_PASSWORD", "MONITOR_PASSWORD");
    assertThat(cluster.notes()).contains("user app");
  }

  @Test
  void aUserOfTheValuesKeepsItsName() throws IOException {
    Manifest manifest =
        cluster.render("auth: {users: [{name: app, existingSecret: mine, rules: +get}]}");

    assertThat(manifest.filesOf(manifest.dataPod()).get("redis-pod.conf"))
        .containsOnlyOnce("user app ")
        .doesNotContain("APP_PASSWORD");
  }

  @Test
  void aReleaseOnKeptVolumesGetsNoMaxmemory() throws IOException {
    cluster.add(
        Manifest.parse(
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-cache-redis-0}}"));

    assertThat(redisConf(LIMIT)).doesNotContain("maxmemory");
  }

  @Test
  void anUpgradeKeepsWhatCannotChange() throws IOException {
    Manifest first = cluster.render("auth: {serviceUsers: false}");
    cluster.add(first);

    String claims = "/spec/volumeClaimTemplates";
    assertThat(
            cluster
                .render("replica: {persistence: {size: 9Gi, labels: {team: shop}}}")
                .get("StatefulSet", "cache-redis")
                .at(claims))
        .isEqualTo(first.get("StatefulSet", "cache-redis").at(claims));
    Map.of(
            "sentinel: {masterSet: orders}",
            "set it to mymaster",
            "fullnameOverride: kv",
            "the name stays cache",
            "{nameOverride: kv, fullnameOverride: cache}",
            "nameOverride cannot change",
            "replica: {persistence: {existingClaim: mine}}",
            "replica.persistence.enabled and .existingClaim cannot",
            "sentinel: {persistence: {storageClass: fast}}",
            "sentinel.persistence.storageClass cannot change",
            "replica: {enabled: false}",
            "cannot be turned on or off",
            "sentinel: {" + Chart.EXTERNAL + "}",
            "cannot be turned on or off")
        .forEach((values, message) ->
            assertThatIOException()
                .isThrownBy(() -> cluster.render(values))
                .withMessageContaining(message));
  }

  @Test
  void helmGetsTheHooksThatKubectlWouldRunAtOnce() throws IOException {
    Manifest manifest = cluster.render("sentinel: {" + Chart.EXTERNAL + "}");

    assertThat(manifest.get("Pod", "cache-test").toString()).contains("\"helm.sh/hook\":\"test\"");
    assertThat(manifest.get("Job", "cache-leave").toString())
        .contains("\"helm.sh/hook\":\"post-delete\"", "\"remove\",\"shop.cache\"")
        .doesNotContain("configMap", "/config", "serviceAccountName");
  }

  @Test
  void aHookThatNeedsTheReleasesAccountRunsBeforeTheDeletion() throws IOException {
    Manifest manifest =
        cluster.render("serviceAccount: {create: true}\nsentinel: {" + Chart.EXTERNAL + "}");

    assertThat(manifest.get("Job", "cache-leave").toString()).contains("pre-delete");
  }

  @Test
  void theNotesGiveTheCommandThatReplacesAPendingPod() throws IOException {
    cluster.add(
        Manifest.parse(
            """
            {apiVersion: v1, kind: Pod, metadata: {name: cache-redis-0, labels: {}}, spec: {}, status: {phase: Pending}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: cache-redis-1, labels: {}}, spec: {}, status: {phase: Running}}
            """));

    assertThat(cluster.notes())
        .containsOnlyOnce("delete pod")
        .contains("kubectl -n shop delete pod cache-redis-0");
  }
}
