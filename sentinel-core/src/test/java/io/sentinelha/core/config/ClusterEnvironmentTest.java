package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cluster directives given as environment variables. */
class ClusterEnvironmentTest {

  private static final String MEMBER =
      "node.name sup1@10.0.0.1\ncluster.secret correct-horse-battery\n";

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  private ClusterSettings cluster(String lines, Map<String, String> environment)
      throws ConfigException {
    return home.withEnvironment(environment).readText(lines).server().cluster().orElseThrow();
  }

  @Test
  void theEnvironmentBeatsTheFile() throws ConfigException {
    ClusterSettings cluster =
        cluster(
            MEMBER + "cluster.retry 1s\ncluster.discovery dns\n",
            Map.of(
                "SENTINEL_CLUSTER__RETRY", "2s",
                "SENTINEL_CLUSTER__DISCOVERY", "static",
                "SENTINEL_CLUSTER__STATIC__SEEDS", "sup1@10.0.0.1, sup2@10.0.0.2"));

    assertThat(cluster.retry()).isEqualTo(Duration.ofSeconds(2));
    assertThat(cluster.discovery())
        .isEqualTo(
            new Discovery.Static(
                List.of(NodeName.parse("sup1@10.0.0.1"), NodeName.parse("sup2@10.0.0.2"))));
  }

  @Test
  void theCommandLineBeatsTheEnvironment() throws ConfigException {
    home.withEnvironment(Map.of("SENTINEL_CLUSTER__RETRY", "2s"))
        .with(ConfigDirectory.MAIN, MEMBER);

    assertThat(home.read("--cluster.retry", "3s").server().cluster().orElseThrow().retry())
        .isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void aRenameInTheEnvironmentIsARename() throws ConfigException {
    assertThat(cluster(MEMBER, Map.of("SENTINEL_NODE__NAME", "sup2@10.0.0.1")).self())
        .isEqualTo(NodeName.parse("sup2@10.0.0.1"));
  }

  @ParameterizedTest
  @CsvSource({
    "SENTINEL_NODE_NAME, SENTINEL_CLUSTER_SECRET",
    "SENTINEL_NODE__NAME, SENTINEL_CLUSTER__SECRET",
    "SENTINEL_NODE__NAME, SENTINEL_CLUSTER_SECRET",
  })
  void nameAndSecretHaveTwoSpellings(String name, String secret) throws ConfigException {
    ClusterSettings cluster = cluster("", Map.of(name, "a@h.x", secret, "it's \"a\" b\\c #16"));

    assertThat(cluster.self()).isEqualTo(NodeName.parse("a@h.x"));
    assertThat(cluster.secret().text()).isEqualTo("it's \"a\" b\\c #16");
  }

  @Test
  void twoSpellingsThatDifferAreAnError() {
    home.withEnvironment(
        Map.of(
            "SENTINEL_NODE_NAME", "a@h.x",
            "SENTINEL_NODE__NAME", "b@h.x",
            "SENTINEL_CLUSTER_SECRET", "hunter2",
            "SENTINEL_CLUSTER__SECRET", "hunter3"));

    assertThat(home.problems(""))
        .containsExactly(
            "SENTINEL_CLUSTER_SECRET: conflicts with SENTINEL_CLUSTER__SECRET: unset one"
                + " of the two",
            "SENTINEL_NODE_NAME: conflicts with SENTINEL_NODE__NAME: unset one of the" + " two");
  }

  @Test
  void twoSpellingsThatAgreeAreAccepted() throws ConfigException {
    Map<String, String> both =
        Map.of("SENTINEL_NODE_NAME", "a@h.x", "SENTINEL_NODE__NAME", "a@h.x");

    assertThat(cluster(MEMBER, both).self()).isEqualTo(NodeName.parse("a@h.x"));
  }

  @Test
  void theEndOfALineIsNoPartOfASecret() throws ConfigException {
    Map<String, String> stored = Map.of("SENTINEL_CLUSTER_SECRET", "correct-horse-battery\n");

    assertThat(cluster(MEMBER, stored)).isEqualTo(cluster(MEMBER, Map.of()));
  }

  @Test
  void anEmptyVariableIsIgnored() throws ConfigException {
    Map<String, String> empty =
        Map.of("SENTINEL_NODE__NAME", "", "SENTINEL_CLUSTER__DISCOVERY", "");

    assertThat(cluster(MEMBER, empty)).isEqualTo(cluster(MEMBER, Map.of()));
    assertThat(home.withEnvironment(empty).readText("").server().cluster()).isEmpty();
  }

  @ParameterizedTest(name = "{0}={1} -> {2}")
  @CsvSource(
      delimiter = ';',
      value = {
        "SENTINEL_CLUSTER__RETRY; soon; cluster.retry must be a time such as 500ms,"
            + " 5s, 1m30s or 24h: got soon",
        "SENTINEL_CLUSTER__ETCD__NODE_TTL; 5; cluster.etcd.node_ttl must be a time"
            + " such as 500ms, 5s, 1m30s or 24h: got 5",
        "SENTINEL_CLUSTER__RETRIES; 5; cluster.retries is not a known directive: did"
            + " you mean 'cluster.retry'?",
        "SENTINEL_NODE__NAME; a@h; node.name is not a valid node name: the part after"
            + " '@' must be an IP address or a full host name with a dot: 'h'",
        "SENTINEL_CLUSTER__NAME; caf\ufffd; contains characters that this process"
            + " cannot decode: start it with LC_ALL=C.UTF-8, or use ASCII",
      })
  void aMistakeIsNamedWithItsVariable(String variable, String value, String rule) {
    assertThat(home.withEnvironment(Map.of(variable, value)).problems(MEMBER))
        .contains(variable + ": " + rule);
  }

  @Test
  void otherSingleUnderscoresAreWarnedOf() throws ConfigException {
    home.withEnvironment(
        Map.of(
            "SENTINEL_CLUSTER_DISCOVERY", "static",
            "SENTINEL_CLUSTER_PORT", "tcp://10.0.0.1:26379",
            "SENTINEL_CLUSTER_SERVICE_HOST", "10.0.0.1"));

    assertThat(home.warnings(""))
        .containsExactly(
            "SENTINEL_CLUSTER_DISCOVERY: is ignored: write each dot as two underscores, as"
                + " in SENTINEL_CLUSTER__DISCOVERY");
    assertThat(home.read().server().cluster()).isEmpty();
  }

  @Test
  void launcherVariablesAreIgnored() throws ConfigException {
    home.withEnvironment(
        Map.of(
            "SENTINEL_JAVA", "/usr/bin/java",
            "SENTINEL_JAVA_OPTS", "-Xmx1g",
            "SENTINEL_GC", "x",
            "SENTINEL_PORT", "5"));

    assertThat(home.readText("")).isEqualTo(new ConfigDirectory(folder).read());
  }

  @Test
  void nothingOfItIsWrittenIntoTheFile() throws Exception {
    home.withEnvironment(
        Map.of(
            "SENTINEL_NODE_NAME", "sup2@10.0.0.2",
            "SENTINEL_CLUSTER_SECRET", "hunter2-hunter2-hunter2",
            "SENTINEL_CLUSTER__RETRY", "2s"));
    ConfigFile with = home.with(ConfigDirectory.MAIN, MEMBER + ConfigDirectory.ORDERS).open();
    assertThat(with.save(with.config().state()).isSaved()).isTrue();
    String written = home.text(ConfigDirectory.MAIN);

    home.withEnvironment(Map.of()).with(ConfigDirectory.MAIN, MEMBER + ConfigDirectory.ORDERS);
    ConfigFile without = home.open();
    assertThat(without.save(without.config().state()).isSaved()).isTrue();
    assertThat(written).startsWith(MEMBER).isEqualTo(home.text(ConfigDirectory.MAIN));
    assertThat(home.path(ConfigDirectory.MAIN + ".state.json")).doesNotExist();
  }

  @Test
  void noTextShowsAValue() {
    ConfigSource source =
        home.withEnvironment(Map.of("SENTINEL_CLUSTER__SECRET", "hunter2")).source();

    assertThat(source.toString()).contains("SENTINEL_CLUSTER__SECRET").doesNotContain("hunter2");
  }
}
