package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.quorum.snapshot.ServerVersion;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrecheckTest {

  /** SHA-256 of "secret". */
  private static final String HASH =
      "#2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

  private static final String OPEN = "default on nopass ~* &* +@all";

  private static final RemedyCommands COMMANDS =
      new RemedyCommands(
          "m", new Credentials(Optional.empty(), Optional.of("secret")), Observations.NONE);

  /** A node that answers every query. The master is on port 1. */
  private static final class Node {
    final int port;
    String version = "7.0.15";
    Optional<String> versionInLastInfo = Optional.empty();
    String auth = "";
    String user = "";
    String tls = "no";
    String acl = OPEN;
    int priority = 100;
    boolean isDown;
    boolean answers = true;
    String certificateField = "off";
    String clientCertificateFile = "";
    Optional<X509Certificate> certificate = Optional.empty();
    Map<NodePermission, String> probeErrors = Map.of();

    Node(int port) {
      this.port = port;
    }

    NodeConfig config() {
      List<String> users =
          List.of(acl.replace("#H", HASH).split("; ")).stream().map(u -> "user " + u).toList();
      return new NodeConfig(
          new Endpoint("h", port),
          isDown ? NodeConfig.Contact.DOWN : NodeConfig.Contact.ANSWERED,
          priority,
          NodeInfo.parse(info(versionInLastInfo.orElse(version))),
          List.of(
                  List.of("masterauth", auth),
                  List.of("masteruser", user),
                  List.of("tls", tls),
                  users,
                  List.of("tls-auth-clients", "yes"),
                  List.of("tls-auth-clients-user", certificateField),
                  List.of("tls-client-cert-file", clientCertificateFile),
                  List.of(info(version)))
              .stream()
              .map(reply -> Optional.of(reply).filter(any -> answers))
              .toList(),
          probeErrors,
          certificate);
    }
  }

  private final Node master = new Node(1);
  private final Node replica = new Node(2);
  private final Node other = new Node(3);

  private static String info(String version) {
    if (version.equals("expiring")) {
      return info("bundled") + "db3:keys=1,expires=0,avg_ttl=0,subexpiry=1\r\n";
    }
    if (version.equals("bundled")) {
      return "redis_version:7.0.15\r\natomicvar_api:java\r\n";
    }
    return version.startsWith("v")
        ? "redis_version:7.2.4\r\nvalkey_version:" + version.substring(1) + "\r\n"
        : "redis_version:" + version + "\r\n";
  }

  private static List<Precheck.Item> check(Node... nodes) {
    List<Precheck.Item> items =
        PromotionChecks.of(
            PrimarySettings.defaults(2),
            COMMANDS,
            new Endpoint("h", 1),
            List.of(nodes).stream().map(Node::config).toList());
    assertThat(items.toString()).doesNotContain("secret", "wrong", HASH.substring(1, 9));
    return items;
  }

  private static String blocking(Node... nodes) {
    return String.join(
        "\n",
        check(nodes).stream().filter(Precheck.Item::blocks).map(Precheck.Item::text).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "7.0.15, 7.0.1, true",
    "6.2.14, 7.0.15, false",
    "7.0.15, 7.2.4, false",
    "7.2.4, 7.4.0, false",
    "7.4.0, 8.4.0, true",
    "8.4.0, 8.6.0, false",
    "8.6.0, 8.8.0, false",
    "8.8.0, 7.0.15, true",
    "7.0.15, v8.1.0, false",
    "7.2.4, v8.1.0, true",
    "v8.1.0, 7.2.4, true",
    "v9.0.0, 7.0.15, true",
    "v9.0.0, 7.4.0, false",
    "8.8.0, v9.0.0, false",
    "v8.1.0, v9.0.0, false",
    "v9.0.0, v9.1.0, true",
    "bundled, 8.8.0, true",
    "bundled, v9.0.0, true",
    "bundled, v10.0.0, false",
    "7.0.15, bundled, true",
    "6.2.14, bundled, false",
    "8.8.0, 20.0.0, false",
    "20.0.0, 20.0.1, true",
    "bundled, 20.0.0, false",
    "7.0.15, expiring, false",
    "7.2.4, expiring, false",
    "7.4.0, expiring, true",
    "v8.1.0, expiring, false",
    "v9.0.0, expiring, true",
    "bundled, expiring, true"
  })
  void whichServerLoadsWhichDump(String reader, String writer, boolean loads) {
    ServerVersion source = NodeInfo.parse(info(writer)).server().version().orElseThrow();
    assertThat(NodeInfo.parse(info(reader)).server().version().orElseThrow().loadsDumpOf(source))
        .isEqualTo(loads);
  }

  @Test
  void aNewerReplicaIsRefusedWithTheVersionsAndTheUpgradeOrder() {
    other.version = "8.2.1";
    assertThat(blocking(master, replica, other).lines())
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .startsWith("h:1 (Redis 7.0.15) cannot load the dump of h:3 (Redis 8.2.1)"),
            line ->
                assertThat(line)
                    .startsWith("h:2 (Redis 7.0.15) cannot load the dump of h:3 (Redis 8.2.1)"));
    assertThat(check(master, replica, other))
        .last()
        .extracting(Precheck.Item::remedy)
        .isEqualTo(
            "upgrade to Redis 8.2.1 in this order: upgrade replica h:2 and wait until it is in sync;"
                + " sentinel switchover m --to h:3 --upgrade; upgrade h:1 at once");
  }

  @Test
  void aReplicaThatWasUpgradedSinceItsLastInfoIsRefused() {
    replica.versionInLastInfo = Optional.of("7.0.15");
    replica.version = "8.2.1";
    assertThat(blocking(master, replica)).contains("cannot load the dump of h:2 (Redis 8.2.1)");
  }

  @Test
  void aMasterThatWasUpgradedFirstEndangersItsReplicasNow() {
    master.version = "v9.0.0";
    assertThat(check(master, replica))
        .satisfiesExactly(
            item -> assertThat(item.master()).contains(new Endpoint("h", 1)),
            item -> assertThat(item.remedy()).contains("replica h:2").doesNotContain("switchover"));
  }

  @Test
  void thereIsNoUpgradeFromRedis8ToValkey() {
    master.version = "8.2.1";
    replica.version = "v9.0.0";
    assertThat(check(master, replica).toString()).contains("no rolling upgrade");
  }

  @Test
  void nodesThatAreDownOrNeverPromotedBlockNothing() {
    master.version = "8.2.1";
    replica.version = "8.8.0";
    replica.priority = 0;
    other.isDown = true;
    assertThat(blocking(master, replica, other)).isEmpty();
    assertThat(check(master, replica, other).toString()).contains("h:3 (Redis 7.0.15) cannot load");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', default on nopass +@all, ''",
    "'', secret, default on #H +@all, ''",
    "'', '', default on #H +@all, it has no masterauth",
    "repl, '', default on #H +@all; repl on nopass +@all, it has no masterauth",
    "'', wrong, default on #H +@all, is not a password of user 'default'",
    "'', secret, default on nopass +@all, AUTH fails where no password is set",
    "repl, wrong, default off; repl on nopass +@all, ''",
    "'', secret, default off #H +@all, is missing or disabled",
    "repl, secret, default on #H +@all, is missing or disabled",
    "repl, secret, default off; repl on #H -@all +psync +replconf, ''",
    "repl, secret, default off; repl on #H -@all +psync, may not run",
    "repl, secret, default off; repl on #H +@all -@dangerous, may not run",
    "repl, secret, default off; repl on #H -@all (~a -@all +@admin), ''",
    "repl, secret, default off; repl on #H +@all (~a -@all +get), ''"
  })
  void theOldMastersLoginIsTriedAgainstTheNewMastersUsers(
      String user, String auth, String acl, String reason) {
    master.user = user;
    master.auth = auth;
    replica.acl = acl;
    List<Precheck.Item> logins =
        check(master, replica).stream().filter(i -> i.code().equals("replication-login")).toList();
    assertThat(logins).hasSize(reason.isEmpty() ? 0 : 1);
    assertThat(logins).allMatch(item -> item.blocks() && item.text().contains(reason));
  }

  @ParameterizedTest
  @CsvSource({
    "app on #H ~a:* -@all +set +get, 7.0.15, '', false",
    "app off #H ~a:* -@all +get +set, 7.0.15, is missing or disabled, true",
    "app on #00 ~a:* -@all +get +set, 7.0.15, has different passwords, true",
    "app on #H #00 ~a:* -@all +get +set, 7.0.15, has an additional password, false",
    "app on nopass ~a:* -@all +get +set, 7.0.15, needs no password on the replica, false",
    "app on nopass ~a:* -@all +get, 7.0.15, has different permissions, true",
    "app on #H ~a:* -@all +get, 7.0.15, has different permissions, true",
    "app on #H ~b:* -@all +get +set, 7.2.4, has different permissions, true",
    "app on sanitize-payload #H ~a:* -@all +@string, 7.2.4, '', false",
    "app on #H ~a:* -@all +get +set; more on nopass, 7.0.15, is enabled only on the replica, false"
  })
  void usersAreCompared(String acl, String version, String difference, boolean blocks) {
    master.acl = OPEN + "; app on #H ~a:* -@all +get +set";
    replica.acl = OPEN + "; " + acl;
    replica.version = version;
    List<Precheck.Item> users =
        check(master, replica).stream().filter(i -> i.code().equals("acl-users")).toList();
    assertThat(users).hasSize(difference.isEmpty() ? 0 : 1);
    assertThat(users).allMatch(item -> item.blocks() == blocks && item.text().contains(difference));
  }

  @Test
  void aDefaultUserWithoutAPasswordLocksOutClientsThatSendOnlyAPassword() {
    master.acl = "default on #H ~* &* +@all";
    replica.acl = OPEN;

    assertThat(check(master, replica))
        .filteredOn(item -> item.text().contains("'default' has different passwords"))
        .singleElement()
        .matches(item -> item.blocks());
  }

  @Test
  void theOldMasterNeedsTlsReplicationToo() {
    replica.tls = "yes";
    assertThat(blocking(master, replica))
        .contains("h:1 cannot replicate from h:2: tls-replication");
  }

  @Test
  void aNodeThatRefusesTheQueriesIsReportedAndBlocksNothing() {
    replica.answers = false;
    assertThat(check(master, replica))
        .singleElement()
        .matches(item -> item.code().equals("unchecked") && !item.blocks());
  }

  @Test
  void aCommandLogsInAndTakesNewPasswordsFromTheEnvironment() {
    replica.acl = "default on #H ~* &* +@all";

    assertThat(check(master, replica))
        .extracting(Precheck.Item::remedy)
        .filteredOn(remedy -> !remedy.contains(": sentinel copy-config m --only users --to "))
        .allMatch(remedy -> remedy.contains(": REDISCLI_AUTH=\"${MASTER_PASSWORD:?}\" redis-cli "))
        .anyMatch(remedy -> remedy.endsWith("SET masterauth \"${REPLICATION_PASSWORD:?}\""));
  }

  @ParameterizedTest
  @CsvSource({
    "CN, '', node on #H +@all, ''",
    "CN, other.crt, other on #H +@all, ''",
    "CN, '', node on #H -@all +get, that its certificate names may not run PSYNC",
    "CN, '', node off #H +@all, is missing or disabled",
    "CN, '', other on #H +@all, is missing or disabled",
    "CN, other.crt, other on #H -@all +get, is missing or disabled",
    "URI, '', node on #H +@all, is missing or disabled",
    "off, '', node on #H +@all, is missing or disabled"
  })
  void aReplicaWithoutMasterauthMayLogInByItsCertificate(
      String field, String clientFile, String user, String reason, @TempDir Path directory)
      throws Exception {
    for (Node node : List.of(master, replica)) {
      node.tls = "yes";
      node.acl = "default off -@all; " + user;
      node.certificateField = field;
      node.clientCertificateFile = clientFile;
      node.certificate = Optional.of(TestAuthority.root(directory, "node").certificate());
    }

    assertThat(check(master, replica))
        .filteredOn(item -> !item.code().equals("permission"))
        .hasSize(reason.isEmpty() ? 0 : 2)
        .allMatch(item -> item.blocks() && item.text().contains(reason));
  }

  @Test
  void aNewMasterMustLogClientsInByCertificateToo() {
    master.certificateField = "CN";

    assertThat(blocking(master, replica)).contains("h:2 would not log clients in");
  }

  @ParameterizedTest
  @CsvSource({
    "CLIENT_PAUSE, NOPERM no, h:1 denies the supervisors CLIENT PAUSE, 1",
    "CLIENT_PAUSE, ERR unknown command, h:1 does not know CLIENT PAUSE, 1",
    "CLIENT_PAUSE, ERR timeout is not an integer, '', 0",
    "SLAVEOF, NOPERM no, h:2 denies the supervisors SLAVEOF, 2",
    "CLIENT_KILL, NOPERM no, CLIENT KILL, 0",
    "FAILOVER, ERR unknown command, '', 0",
    "CONFIG_SET, NOPERM no, '', 0"
  })
  void aRefusedCommandIsReportedIfItIsNeeded(
      NodePermission permission, String error, String text, int blocking) {
    master.probeErrors = Map.of(permission, error);
    replica.probeErrors = master.probeErrors;

    List<Precheck.Item> items = check(master, replica);

    assertThat(items).hasSize(text.isEmpty() ? 0 : 2);
    assertThat(items.toString()).contains(text);
    assertThat(items).filteredOn(Precheck.Item::blocks).hasSize(blocking);
  }

  @Test
  void aCommandThatCannotBeProbedIsLookedUpInTheAcl() {
    master.acl = "default on nopass ~* &* +@all -config -client|unpause";
    replica.acl = master.acl;

    assertThat(check(master, replica))
        .hasSize(2)
        .allMatch(item -> item.remedy().endsWith("default '+client|unpause' '+config|rewrite'"));
  }

  @Test
  void aMistypedMasteruserIsCorrectedAndNotCreated() {
    for (Node node : List.of(master, replica, other)) {
      node.acl = OPEN + "; replication on #H +@all";
      node.user = "replication";
      node.auth = "secret";
    }
    other.user = "repl";

    assertThat(check(master, replica, other))
        .extracting(Precheck.Item::remedy)
        .isNotEmpty()
        .allMatch(remedy -> remedy.contains("CONFIG SET masteruser replication masterauth"));
  }
}
