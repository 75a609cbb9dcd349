package io.sentinelha.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each error in a cluster directive is reported once, with its location and a remedy. */
class ClusterConfigErrorsTest {

  private static final String MEMBER =
      "node.name sup1@10.0.0.1\ncluster.secret correct-horse-battery\n";

  @TempDir Path folder;
  private ConfigDirectory home;

  @BeforeEach
  void createDirectory() {
    home = new ConfigDirectory(folder);
  }

  @Test
  void allMissingDirectivesAreReportedAtOnce() {
    assertThat(home.problems("port 5\ncluster.discovery dns\n"))
        .containsExactly(
            "sentinel.conf:2: node.name must be given in a cluster: add 'node.name <Name@Host>',"
                + " or set SENTINEL_NODE__NAME",
            "sentinel.conf:2: cluster.secret must be given in a cluster: add 'cluster.secret"
                + " <word>', or set SENTINEL_CLUSTER__SECRET",
            "sentinel.conf:2: cluster.bootstrap-expect must be given with cluster.discovery dns"
                + " (a majority of all planned members, so that two separate clusters cannot"
                + " form): add 'cluster.bootstrap-expect <n>', or set"
                + " SENTINEL_CLUSTER__BOOTSTRAP_EXPECT",
            "sentinel.conf:2: cluster.dns.name must be given with cluster.discovery dns: add"
                + " 'cluster.dns.name <host name>', or set SENTINEL_CLUSTER__DNS__NAME",
            "sentinel.conf:2: cluster.dns.app must be given with cluster.discovery dns: add"
                + " 'cluster.dns.app <Name>', or set SENTINEL_CLUSTER__DNS__APP");
  }

  @ParameterizedTest
  @CsvSource({"mcast, 1", "etcd, 2", "k8s, 4"})
  void eachDiscoveryMethodRequiresItsDirectives(String search, int missing) {
    assertThat(home.problems(MEMBER + "cluster.discovery " + search))
        .hasSize(missing)
        .allMatch(problem -> problem.contains("must be given with cluster.discovery " + search));
  }

  @Test
  void missingDirectivesAreWarningsForAnotherHost() throws ConfigException {
    home.with(ConfigDirectory.MAIN, "cluster.discovery static\n");
    SentinelConfig config = SentinelConfig.readElsewhere(home.source(), () -> ConfigDirectory.ID);

    assertThat(config.warnings()).anyMatch(w -> w.toString().contains("node.name must be given"));
    assertThat(config.server().cluster()).isEmpty();
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "cluster.discovery zookeeper ; must be one of manual, static, mcast, dns,"
            + " etcd, k8s: got zookeeper",
        "cluster.discovery “static” ; must be one of manual, static, mcast, dns, etcd,"
            + " k8s: got “static”",
        "cluster.discovery = static ; takes <manual|static|mcast|dns|etcd|k8s>: got 2"
            + " arguments (remove the '=')",
        "cluster.discovery static # ours ; takes <manual|static|mcast|dns|etcd|k8s>:"
            + " got 3 arguments (a comment needs a line of its own)",
        "cluster.name a/b ; must be made of letters, digits, '.', '_' and '-': got a/b",
        "cluster.name '' ; must not be empty",
        "cluster.retry 5 ; must be a time such as 500ms, 5s, 1m30s or 24h: got 5",
        "cluster.retry -5s ; must be a time such as 500ms, 5s, 1m30s or 24h: got -5s",
        "cluster.retry 9999d ; must be a time such as 500ms, 5s, 1m30s or 24h: got 9999d",
        "cluster.retry 0s ; must be at least 100ms: got 0s",
        "cluster.autoheal maybe ; must be on, off or a time such as 500ms, 5s, 1m30s"
            + " or 24h: got maybe",
        "cluster.autoclean 5 ; must be on, off or a time such as 500ms, 5s, 1m30s or 24h: got 5",
        "cluster.min-voters 0 ; must be a whole number from 1 to 1000: got 0",
        "cluster.bootstrap-expect three ; must be a whole number from 1 to 1000: got three",
        "cluster.base-port 70000 ; must be a whole number from 1 to 65535: got 70000",
        "cluster.port-mode epmd ; must be one of computed, mapper: got epmd",
        "cluster.static.seeds a@h.x,b ; is not a valid node name: it has no '@':"
            + " expected Name@Host, got 'b'",
        "cluster.mcast.addr 10.0.0.1 ; must be a multicast address: 224.0.0.0 to"
            + " 239.255.255.255: got 10.0.0.1",
        "cluster.mcast.iface eth0 ; must be a literal IPv4 or IPv6 address: got eth0",
        "cluster.mcast.ports '' ; must not be empty",
        "cluster.mcast.ttl 256 ; must be a whole number from 0 to 255: got 256",
        "cluster.mcast.loop maybe ; must be on or off: got maybe",
        "cluster.mcast.sndbuf big ; must be a size such as 16KB: got big",
        "cluster.dns.name a b ; takes <host name>: got 2 arguments (a value with"
            + " spaces needs quotes)",
        "cluster.dns.name 10.0.0.1 ; must be a host name: got 10.0.0.1",
        "cluster.dns.app sup@x ; must be the part of names before '@': letters,"
            + " digits, '_' and '-': got sup@x",
        "cluster.etcd.server 10.0.0.1:2379 ; must begin with https:// or http:// and a"
            + " host: got 10.0.0.1:2379",
        "cluster.etcd.server http://root:hunter2@h.x ; must not contain credentials",
        "cluster.etcd.server '' ; must not be empty",
        "cluster.etcd.node_ttl 10ms ; must be at least 1000ms: got 10ms",
      })
  void aValueThatCannotBeReadIsNamed(String line, String rule) {
    String directive = line.substring(0, line.indexOf(' '));
    byte[] utf8 = (MEMBER + line).getBytes(StandardCharsets.UTF_8);
    String bytes = new String(utf8, StandardCharsets.ISO_8859_1);

    assertThat(home.problems(bytes)).containsExactly("sentinel.conf:3: " + directive + " " + rule);
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = ';',
      value = {
        "sup1; it has no '@': expected Name@Host, got 'sup1'",
        "sup1@host; 'host'",
        "s.up@10.0.0.1; only letters, digits, '_' and '-': 's.up'",
        "sup1@10.0.0.1:99999; invalid port: 99999",
        "sup1@10.0.0.300; must have an IP address or a full host name after the '@'",
      })
  void aNameThatOthersCannotUseIsRefused(String name, String rule) {
    assertThat(home.problems("node.name " + name + "\ncluster.secret correct-horse-battery"))
        .singleElement()
        .asString()
        .startsWith("sentinel.conf:1: node.name ")
        .contains(rule);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n65535", "n99999999999999999999", "n61166"})
  void aNumberThatLeadsBeyondThePortsIsRefused(String name) {
    String line = "node.name " + name + "@10.0.0.1\n";

    assertThat(home.problems(line + "cluster.secret correct-horse-battery"))
        .containsExactly(
            "sentinel.conf:1: node.name leads to a port above 65535: the number at the end of the"
                + " name is added to cluster.base-port (4370); choose a smaller number, or"
                + " specify the port: Name@Host:Port: got "
                + name
                + "@10.0.0.1");
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "cluster.discovry static ; cluster.discovry is not a known directive: did you"
            + " mean 'cluster.discovery'?",
        "clustr.name x ; clustr.name is not a known directive: did you mean 'cluster.name'?",
        "cluster-discovery static ; cluster-discovery is not a known directive: did"
            + " you mean 'cluster.discovery'?",
        "cluster.proto_dist inet_tls ; cluster.proto_dist is not a known directive",
        "cluster.secret=hunter2 ; cluster.secret is followed by '=' instead of a space",
        "requirepass=hunter2 ; requirepass is followed by '=' instead of a space",
      })
  void anUnknownDirectiveIsNamedWithTheOneThatWasMeant(String line, String expected) {
    assertThat(home.problems(MEMBER + line)).containsExactly("sentinel.conf:3: " + expected);
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "a; sup1@h.x; must have its IPv4 address after the '@': peers derive its name"
            + " from 'cluster.dns.type a': got sup1@h.x",
        "aaaa; sup1@10.0.0.1; must have its IPv6 address after the '@': peers derive"
            + " its name from 'cluster.dns.type aaaa': got sup1@10.0.0.1",
        "srv; sup1@10.0.0.1; must have the host name of its SRV record after the '@':"
            + " peers derive its name from 'cluster.dns.type srv': got sup1@10.0.0.1",
        "a; sup2@10.0.0.1; must begin with 'sup1@': peers derive its name from"
            + " cluster.dns.app: got sup2@10.0.0.1",
      })
  void aNameThatDnsDoesNotLeadToIsRefused(String type, String name, String rule) {

    assertThat(
            home.problems(
                """
                node.name %s
                cluster.secret correct-horse-battery
                cluster.discovery dns
                cluster.bootstrap-expect 2
                cluster.dns.name sups.example
                cluster.dns.app sup1
                cluster.dns.type %s
                """
                    .formatted(name, type)))
        .containsExactly("sentinel.conf:1: node.name " + rule);
  }

  @ParameterizedTest(name = "{0} {1} {2} -> {3}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "ip; x.local; sup@a.b; :1: node.name must have the pod's address after the"
            + " '@': peers derive its name from 'cluster.k8s.address_type ip': got sup@a.b",
        "dns; ``; sup@a.b; :8: cluster.k8s.address_type needs cluster.k8s.suffix too,"
            + " usually pod.cluster.local, to make full names",
        "dns; x.local; sup@a.b; :1: node.name must have a host name that ends in"
            + " .default.x.local after the '@': peers derive its name from"
            + " 'cluster.k8s.address_type dns': got sup@a.b",
        "hostname; x.local; sup@p.default.x.local; :1: node.name must have a host name"
            + " that ends in .sups.default.x.local after the '@': peers derive its name from"
            + " 'cluster.k8s.address_type hostname': got sup@p.default.x.local",
      })
  void aNameThatKubernetesDoesNotGiveIsRefused(
      String type, String suffix, String name, String expected) {

    assertThat(
            home.problems(
                """
                node.name %s
                cluster.secret correct-horse-battery
                cluster.discovery k8s
                cluster.bootstrap-expect 2
                cluster.k8s.apiserver https://10.0.0.9
                cluster.k8s.service_name sups
                cluster.k8s.app_name sup
                cluster.k8s.address_type %s
                cluster.k8s.suffix '%s'
                """
                    .formatted(name, type, suffix)))
        .containsExactly("sentinel.conf" + expected);
  }

  @Test
  void aTokenIsSentInClearTextOnlyIfAllowed() throws ConfigException {
    String lines =
        """
        cluster.discovery k8s
        cluster.bootstrap-expect 2
        cluster.k8s.apiserver http://10.0.0.9
        cluster.k8s.service_name sups
        cluster.k8s.app_name sup1
        """;

    assertThat(home.problems(MEMBER + lines))
        .containsExactly(
            "sentinel.conf:5: cluster.k8s.apiserver must begin with https://, or the token"
                + " is sent in clear text; 'cluster.k8s.insecure on' allows it: got"
                + " http://10.0.0.9");
    assertThat(home.warnings(MEMBER + lines + "cluster.k8s.insecure on")).isEmpty();
  }

  @Test
  void filesForEtcdMustBeThereAndGoTogether() {
    String lines =
        """
        cluster.discovery etcd
        cluster.bootstrap-expect 2
        cluster.etcd.server https://10.0.0.9:2379
        cluster.etcd.ssl.cacertfile no.pem
        cluster.etcd.ssl.certfile own.pem
        """;
    home.with("own.pem", "");

    assertThat(home.problems(MEMBER + lines))
        .containsExactly(
            "sentinel.conf:6: cluster.etcd.ssl.cacertfile must name a readable file: got"
                + " no.pem",
            "sentinel.conf:7: cluster.etcd.ssl.certfile needs cluster.etcd.ssl.keyfile too");
  }

  @Test
  void portsThatAreNoRangeAreRefused() {
    assertThat(
            home.problems(
                MEMBER
                    + "cluster.port-mode mapper\ncluster.listen-min 7000\ncluster.listen-max 6999"))
        .containsExactly(
            "sentinel.conf:4: cluster.listen-min must not be above cluster.listen-max (6999): got"
                + " 7000");
  }

  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "cluster.static.seeds a@h.x ; cluster.static.seeds has no effect:"
            + " cluster.discovery is manual",
        "cluster.etcd.ssl.keyfile k ; cluster.etcd.ssl.keyfile has no effect:"
            + " cluster.discovery is manual",
        "cluster.listen-min 5 ; cluster.listen-min has no effect: cluster.port-mode is computed",
        "cluster.discovery static ; cluster.discovery static has no seeds: list the"
            + " members in cluster.static.seeds",
      })
  void whatDoesNothingIsWarnedOf(String line, String expected) throws ConfigException {
    assertThat(home.warnings(MEMBER + line)).containsExactly("sentinel.conf:3: " + expected);
  }

  @Test
  void aNameThatNoSeedHasIsWarnedOf() throws ConfigException {
    String lines = MEMBER + "cluster.discovery static\ncluster.static.seeds ";

    assertThat(home.warnings(lines + "sup1@10.0.0.2,sup2@10.0.0.2"))
        .containsExactly(
            "sentinel.conf:1: node.name is not among cluster.static.seeds: check that both"
                + " use the same spelling:"
                + " got sup1@10.0.0.1");
    assertThat(home.warnings(lines + "sup1@10.0.0.1:4371,sup2@10.0.0.2")).isEmpty();
  }

  @Test
  void thresholdsThatAllowASplitBrainCauseAWarning() throws ConfigException {
    assertThat(
            home.warnings(
                MEMBER
                    + """
                    cluster.discovery static
                    cluster.static.seeds sup1@10.0.0.1,sup2@10.0.0.2,sup3@10.0.0.3,sup4@10.0.0.4
                    cluster.bootstrap-expect 2
                    cluster.min-voters 1
                    """))
        .containsExactly(
            "sentinel.conf:5: cluster.bootstrap-expect should be at least 3: otherwise two"
                + " separate clusters can form: got 2",
            "sentinel.conf:6: cluster.min-voters should be at least 2: otherwise a"
                + " supervisor that has not found its peers yet can fail over a master alone:"
                + " got 1");
  }

  @Test
  void aShortSecretIsWarnedOfAndNotShown() throws ConfigException {
    assertThat(home.warnings("node.name a@h.x\ncluster.secret hunter2"))
        .containsExactly(
            "sentinel.conf:2: cluster.secret should have at least 16 characters: a short one can be"
                + " guessed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster.secret hunter2 hunter2",
        "cluster.secret = hunter2",
        "cluster.secret=hunter2",
        "cluster.secret\u00c2\u00a0hunter2",
        "cluster.secret \"hunter2\\n\"",
        "cluster.secret \"hunter2\\xff\"",
        "cluster.secret \"hunter2",
        "cluster.secrets hunter2",
      })
  void noMessageShowsTheSecret(String line) {
    assertThat(home.problems("node.name a@h.x\n" + line))
        .isNotEmpty()
        .noneMatch(problem -> problem.contains("hunter2"));
  }

  @Test
  void noTextOfTheConfigurationShowsTheSecret() throws ConfigException {
    SentinelConfig config = home.readText("node.name a@h.x\ncluster.secret hunter2");

    assertThat(config.server().cluster()).isPresent();
    assertThat(List.of(config, config.server(), config.server().cluster()).toString())
        .doesNotContain("hunter2");
  }

  @Test
  void aFileWithTheSecretShouldBeClosedToOthers() throws Exception {
    home.with(ConfigDirectory.MAIN, MEMBER);
    Files.setPosixFilePermissions(
        home.path(ConfigDirectory.MAIN), PosixFilePermissions.fromString("rw-r--r--"));

    assertThat(home.read().warnings().toString()).contains("is world-readable: run chmod 600");
  }

  @Test
  void anOverriddenLineCausesAWarning() throws ConfigException {
    String lines = "cluster.discovery static\ncluster.static.seeds sup1@10.0.0.1\n";

    assertThat(home.warnings(MEMBER + lines + "cluster.static.seeds sup1@10.0.0.1"))
        .containsExactly(
            "sentinel.conf:4: cluster.static.seeds has no effect: sentinel.conf:5 overrides it");
  }
}
