package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.core.cluster.Secret;
import io.sentinelha.core.config.cluster.RuntimeClusterSettings;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.quorum.roster.NodeName;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing of valid cluster directives. */
class ClusterLinesTest {

  private static final String SECRET = "correct horse battery";
  private static final String MEMBER = "node.name sup1@10.0.0.1\ncluster.secret '" + SECRET + "'\n";

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  private ClusterSettings cluster(String lines) throws ConfigException {
    return home.readText(MEMBER + lines).server().cluster().orElseThrow();
  }

  @Test
  void thereIsNoClusterByDefault() throws ConfigException {
    assertThat(home.readText("port 5\ncluster-enabled no").server().cluster()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sup1@10.0.0.1", "worker-1", "''"})
  void aNodeNameAloneEnablesNoCluster(String name) throws ConfigException {
    assertThat(home.readText("node.name " + name).server().cluster()).isEmpty();
    assertThat(home.warnings("node.name " + name))
        .containsExactly(
            "sentinel.conf:1: node.name has no effect without a 'cluster.*' directive");
  }

  @Test
  void settingsOfModulesStillMeanNothing() throws ConfigException {
    SentinelConfig config = home.readText("search.timeout 5\nnode.cookie x");

    assertThat(config.server().cluster()).isEmpty();
    assertThat(config.withoutEffect()).hasSize(2);
  }

  @Test
  void aNameAndASecretAreEnough() throws ConfigException {
    assertThat(cluster(""))
        .isEqualTo(
            new ClusterSettings(
                NodeName.parse("sup1@10.0.0.1"),
                "sentinel",
                new Secret(SECRET),
                BusPorts.DEFAULT,
                new Discovery.Manual(),
                Duration.ofSeconds(5),
                1,
                1,
                Duration.ofSeconds(15),
                Duration.ofHours(24),
                3));
    assertThat(home.read().warnings()).isEmpty();
  }

  @Test
  void documentedDefaultsAreTheActualDefaults() throws ConfigException {
    StringBuilder lines = new StringBuilder();
    Directives.all().stream()
        .filter(directive -> directive.isAboutCluster() && !directive.defaultValue().isEmpty())
        .forEach(d -> lines.append(d.name()).append(' ').append(d.defaultValue()).append('\n'));

    assertThat(cluster(lines.toString())).isEqualTo(cluster(""));
  }

  @Test
  void everySettingIsRead() throws ConfigException {
    assertThat(
            cluster(
                """
                cluster.name orders.eu
                cluster.discovery Static
                cluster.static.seeds sup1@10.0.0.1,sup2@10.0.0.2,Sup3@h3.example:5000
                cluster.retry 500ms
                cluster.bootstrap-expect 3
                cluster.min-voters 3
                cluster.autoheal 2s
                cluster.autoclean 1h30m
                cluster.autoclean-min-members 5
                cluster.port-mode mapper
                cluster.mapper-port 4000
                cluster.listen-min 6000
                cluster.listen-max 6010
                """))
        .isEqualTo(
            new ClusterSettings(
                NodeName.parse("sup1@10.0.0.1"),
                "orders.eu",
                new Secret(SECRET),
                new BusPorts(BusPorts.Mode.MAPPER, 4370, 4000, 6000, 6010),
                new Discovery.Static(
                    List.of(
                        new NodeName("sup1", "10.0.0.1", 0),
                        new NodeName("sup2", "10.0.0.2", 0),
                        new NodeName("Sup3", "h3.example", 5000))),
                Duration.ofMillis(500),
                3,
                3,
                Duration.ofSeconds(2),
                Duration.ofMinutes(90),
                5));
  }

  @ParameterizedTest
  @CsvSource({
    "on, 15, 86400",
    "yes, 15, 86400",
    "off, 0, 0",
    "no, 0, 0",
    "0, 0, 0",
    "0s, 0, 0",
    "4S, 4, 4",
    "1d1m, 86460, 86460",
  })
  void autohealAndAutocleanTakeASwitchOrADuration(String value, long heal, long clean)
      throws ConfigException {
    ClusterSettings cluster = cluster("cluster.autoheal " + value + "\ncluster.autoclean " + value);

    assertThat(cluster.autoheal()).isEqualTo(Duration.ofSeconds(heal));
    assertThat(cluster.autoclean()).isEqualTo(Duration.ofSeconds(clean));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a@h.x; 1",
        "a@h.x,b@h.x; 2",
        "a@h.x,b@h.x,c@h.x; 2",
        "a@h.x,a@h.x,A@H.x:4370,b@h.x,c@h.x; 3",
        "a@h.x,a@H.X:4370,b@h.x,c@h.x; 2",
        "a@h.x, b@h.x , c@h.x,d@h.x; 3",
      })
  void aClusterIsFoundedByMoreThanHalfOfTheDistinctSeeds(String seeds, int expected)
      throws ConfigException {
    ClusterSettings cluster =
        cluster("cluster.discovery static\ncluster.static.seeds " + seeds + "\n");

    assertThat(cluster.bootstrapExpect()).isEqualTo(expected);
    assertThat(cluster.minVoters()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a@h.x,b@h.x", "a@h.x, b@h.x", "\"a@h.x b@h.x\"", "'a@h.x,b@h.x,'"})
  void aListIsWrittenAsPeopleWriteLists(String seeds) throws ConfigException {
    assertThat(
            cluster("cluster.discovery static\r\ncluster.static.seeds " + seeds + "\r\n")
                .discovery())
        .isEqualTo(new Discovery.Static(List.of(NodeName.parse("a@h.x"), NodeName.parse("b@h.x"))));
  }

  @Test
  void dashesAndUnderscoresInNamesAreTheSame() throws ConfigException {
    assertThat(cluster("CLUSTER.min_voters 4\ncluster.autoclean_min-members 7"))
        .isEqualTo(cluster("cluster.min-voters 4\ncluster.autoclean-min-members 7"));
  }

  @Test
  void multicastIsRead() throws ConfigException {
    String start = "cluster.discovery mcast\ncluster.bootstrap-expect 2\n";

    assertThat(cluster(start).discovery())
        .isEqualTo(
            new Discovery.Multicast("239.192.0.1", List.of(4369, 4370), "0.0.0.0", 255, true));
    assertThat(
            cluster(
                    start
                        + """
                        cluster.mcast.addr 239.1.2.3
                        cluster.mcast.ports 5,6
                        cluster.mcast.iface 10.0.0.1
                        cluster.mcast.ttl 0
                        cluster.mcast.loop off
                        cluster.mcast.sndbuf 16KB
                        """)
                .discovery())
        .isEqualTo(new Discovery.Multicast("239.1.2.3", List.of(5, 6), "10.0.0.1", 0, false));
  }

  @Test
  void dnsIsRead() throws ConfigException {
    assertThat(
            cluster(
                    """
                    cluster.discovery dns
                    cluster.bootstrap-expect 2
                    cluster.dns.name sups.example
                    cluster.dns.app sup1
                    """)
                .discovery())
        .isEqualTo(new Discovery.Dns("sups.example", "sup1", Discovery.RecordType.A));
  }

  @Test
  void etcdIsRead() throws ConfigException {
    String start =
        """
        cluster.discovery etcd
        cluster.bootstrap-expect 2
        cluster.etcd.server http://10.0.0.8:2379,https://e2.example:2379
        """;
    List<URI> servers =
        List.of(URI.create("http://10.0.0.8:2379"), URI.create("https://e2.example:2379"));

    assertThat(cluster(start).discovery())
        .isEqualTo(
            new Discovery.Etcd(
                servers,
                "sentinel",
                Duration.ofMinutes(1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));

    home.with("ca.pem", "").with("own.pem", "").with("key.pem", "");
    assertThat(
            cluster(
                    start
                        + """
                        cluster.etcd.prefix ours
                        cluster.etcd.node_ttl 3s
                        cluster.etcd.ssl.cacertfile ca.pem
                        cluster.etcd.ssl.certfile own.pem
                        cluster.etcd.ssl.keyfile key.pem
                        cluster.etcd.ssl.password phrase
                        cluster.etcd.username sup
                        cluster.etcd.password "a, b"
                        """)
                .discovery())
        .isEqualTo(
            new Discovery.Etcd(
                servers,
                "ours",
                Duration.ofSeconds(3),
                Optional.of(folder.resolve("ca.pem")),
                Optional.of(folder.resolve("own.pem")),
                Optional.of(folder.resolve("key.pem")),
                Optional.of(new Secret("phrase")),
                Optional.of(new Discovery.EtcdLogin("sup", new Secret("a, b")))));
  }

  @Test
  void kubernetesIsReadWithItsDefaultNamespaceOrAnother() throws ConfigException {
    String start =
        """
        cluster.discovery k8s
        cluster.bootstrap-expect 2
        cluster.k8s.apiserver https://kubernetes.default.svc
        cluster.k8s.service_name sups
        cluster.k8s.app_name sup1
        """;
    URI server = URI.create("https://kubernetes.default.svc");

    assertThat(cluster(start).discovery())
        .isEqualTo(
            new Discovery.Kubernetes(
                server,
                "sups",
                "default",
                Discovery.AddressType.IP,
                "sup1",
                "",
                false,
                false,
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount")));
    assertThat(
            cluster(
                    start
                        + """
                        node.name sup1@pod-0.sups.eu.svc.cluster.local
                        cluster.k8s.namespace eu
                        cluster.k8s.address_type hostname
                        cluster.k8s.suffix .svc.cluster.local
                        cluster.k8s.not_ready on
                        cluster.k8s.insecure on
                        cluster.k8s.account account
                        """)
                .discovery())
        .isEqualTo(
            new Discovery.Kubernetes(
                server,
                "sups",
                "eu",
                Discovery.AddressType.HOSTNAME,
                "sup1",
                "svc.cluster.local",
                true,
                true,
                folder.resolve("account")));
  }

  @ParameterizedTest
  @CsvSource({
    "sup, 4370",
    "sup1, 4371",
    "sup-2, 4372",
    "n100, 4470",
    "n007, 4377",
    "1a, 4370",
    "n61165, 65535",
  })
  void thePortFollowsFromTheName(String name, int port) {
    assertThat(BusPorts.DEFAULT.computed(new NodeName(name, "10.0.0.1", 0))).hasValue(port);
    assertThat(BusPorts.DEFAULT.computed(new NodeName(name, "10.0.0.1", 5))).hasValue(5);
  }

  @Test
  void aFileWithTheseLinesSurvivesARewrite() throws Exception {
    String lines =
        """
        # Who we are.
        node.name   "sup1@10.0.0.1"
        Cluster.Secret 'correct horse battery'

        cluster.discovery static
        cluster.static.seeds  sup1@10.0.0.1, sup2@10.0.0.2
        cluster.min_voters 2
        """;
    ConfigFile file = home.with(ConfigDirectory.MAIN, lines + ConfigDirectory.ORDERS).open();

    assertThat(file.save(file.config().state()).isSaved()).isTrue();
    assertThat(home.text(ConfigDirectory.MAIN)).startsWith(lines + ConfigDirectory.ORDERS);
    assertThat(home.path(ConfigDirectory.MAIN + ".state.json")).doesNotExist();
    assertThat(home.read().server()).isEqualTo(file.config().server());
  }

  @Test
  void aLineThatAnEditBreaksIsPutBack() throws Exception {
    String lines = MEMBER + "cluster.retry 3s\n" + ConfigDirectory.ORDERS;
    ConfigFile file = home.with(ConfigDirectory.MAIN, lines).open();
    home.with(ConfigDirectory.MAIN, lines.replace("3s", "soon"));

    assertThat(file.save(file.config().state()).isSaved()).isTrue();
    assertThat(home.read().server().cluster().orElseThrow().retry())
        .isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void whatIsSetAtRunTimeHoldsAfterTheNextStart() throws ConfigException {
    home.with("sentinel.conf", MEMBER + "cluster.autoclean off\n");
    ConfigFile file = home.open();
    Map<String, String> values =
        Map.of("cluster.autoclean", "1h", "cluster.autoclean-min-members", "5");
    ClusterSettings changed =
        RuntimeClusterSettings.change(file.config().server().cluster().orElseThrow(), values);

    Map<String, List<List<String>>> lines = new HashMap<>();
    values.forEach((name, value) -> lines.put(name, List.of(List.of(value))));
    assertThat(file.save(file.config().state(), lines).isSaved()).isTrue();

    assertThat(home.text("sentinel.conf"))
        .contains("cluster.autoclean 1h")
        .doesNotContain("min-members"); // No line is added, because Redis would reject it.
    assertThat(home.read().server().cluster()).contains(changed);
    assertThat(changed.autoclean()).isEqualTo(Duration.ofHours(1));
    assertThat(changed.autocleanMinMembers()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"1h, 1h", "90m, 1h30m", "on, 1d", "no, off", "1500ms, 1s500ms"})
  void aTimeIsShownInAFormThatCanBeSet(String given, String shown) throws ConfigException {
    assertThat(RuntimeClusterSettings.texts(cluster("cluster.autoclean " + given)))
        .containsEntry("cluster.autoclean", shown);
    assertThat(RuntimeClusterSettings.validate("cluster.autoclean", shown)).isEmpty();
  }

  @Test
  void aBadValueIsRefusedInTheSameWordsAtRunTime() {
    assertThat(RuntimeClusterSettings.validate("cluster.autoclean", "soon"))
        .contains(
            "cluster.autoclean must be on, off or a time such as 500ms, 5s, 1m30s or 24h:"
                + " got soon");
    assertThat(RuntimeClusterSettings.validate("cluster.name", "other"))
        .contains("cluster.name cannot change at run time: change the file and restart");
  }
}
