package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests check-config, which must validate a file without changing it. */
final class CheckConfigTest {

  private static final String ID = "sentinel myid 0123456789012345678901234567890123456789\n";

  @TempDir private Path folder;

  @Test
  void aValidFileIsSummarized() throws Exception {
    Path file =
        config(
            """
            port 26379
            sentinel monitor orders 127.0.0.1 6379 2
            sentinel down-after-milliseconds orders 5000
            appendonly yes
            """
                + ID);
    String before = Files.readString(file);
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .contains(
            "note: " + file + ":4: appendonly is accepted but has no effect here",
            "ok: " + file + " watches 1 masters",
            "orders at 127.0.0.1:6379, quorum 2, down after 5000 ms, failover timeout 180000 ms");
    assertThat(file).hasContent(before);
  }

  @ParameterizedTest
  @CsvSource({"server", "sentinel"})
  void certificatesAreRelativeToDir(String type) throws Exception {
    TestAuthority own = TestAuthority.loopback(folder, "node");
    Path file =
        config(
            "tls-port 6380\ntls-auth-clients no\ntls-cert-file %s\ntls-key-file %s\ndir %s\n"
                .formatted(
                    folder.relativize(own.certificateFile()),
                    folder.relativize(own.keyFile()),
                    folder));

    CliResult outcome = CliResult.of("check-config", "--type", type, file.toString());

    assertThat(outcome.status()).as(outcome.err()).isZero();
  }

  @Test
  void includedLinesThatConflictWithSavedSettingsAreReported() throws Exception {
    Path early =
        Files.writeString(
            folder.resolve("early.inc"), "timeout 5\nappendonly yes\nuser app on nopass\n");
    Path late =
        Files.writeString(folder.resolve("late.inc"), "maxmemory 100mb\nslaveof 127.0.0.1 6380\n");
    Path file = folder.resolve("redis.conf");
    Files.write(
        file,
        List.of(
            "include " + early, "timeout 9", "maxmemory 50mb", "include " + folder + "/l*.inc"));

    CliResult outcome = CliResult.of("check-config", file.toString());

    assertThat(outcome.status()).as(outcome.toString()).isZero();
    assertThat(outcome.out())
        .contains(
            "warning: " + early + ":3: CONFIG REWRITE copies this 'user' line",
            "warning: " + late + ":1: maxmemory overrides " + file + ":3",
            "warning: " + late + ":2: this line undoes a promotion",
            "only included files set appendonly, so")
        .doesNotContain("timeout");
  }

  /** A rewrite gives each save point a line, and appends those for which the file has none. */
  @ParameterizedTest
  @CsvSource({
    "INCLUDE, true",
    "INCLUDE;save 900 1;save 60 1000, true",
    "INCLUDE;save 900 1 60 1000, true",
    "save 900 1 60 1000;INCLUDE, true",
    "save 900 1;save 60 1000;INCLUDE, false",
    "INCLUDE;save 900 1, false",
    "INCLUDE;save \"\", false",
    "save 900 1;save 60 1000, false"
  })
  void savePointsThatAnIncludeMakesRedisDropAreReported(String lines, boolean isReported)
      throws Exception {
    Path included = Files.writeString(folder.resolve("local.inc"), "timeout 5\n");
    Path file = folder.resolve("redis.conf");
    Files.writeString(
        file, ("port 6379;" + lines).replace(";", "\n").replace("INCLUDE", "include " + included));

    CliResult outcome = CliResult.of("check-config", file.toString());

    assertThat(outcome.status()).as(outcome.toString()).isZero();
    assertThat(outcome.out().contains("only the last 'save' line")).isEqualTo(isReported);
  }

  @Test
  void elsewhereTurnsMissingPathsIntoWarnings() throws Exception {
    Path file =
        config(
            """
            dir /no/such/folder
            logfile /no/such/folder/log
            include /no/such/file
            sentinel monitor orders 127.0.0.1 6379 2
            sentinel notification-script orders /no/such/program
            """);
    assertThat(CliResult.of("check-config", file.toString()).status()).isEqualTo(1);

    CliResult outcome = CliResult.of("check-config", "--elsewhere", file.toString());
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .contains(
            "warning: " + file + ":1: dir must name an existing directory: got /no/such/folder",
            "warning: " + file + ":2: logfile must be in an existing directory",
            "warning: " + file + ":3: include cannot be read (no such file or directory)",
            "warning: " + file + ":5: notification-script for 'orders' must be an executable",
            "watches 1 masters");
  }

  @Test
  void theClusterIsNamedAndItsSecretIsNot() throws Exception {
    Path file = config("node.name sup1@10.0.0.1\ncluster.name eu\ncluster.secret hunter2\n" + ID);
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .contains("as sup1@10.0.0.1 in the cluster 'eu'", ":3: cluster.secret should have")
        .doesNotContain("hunter2");
  }

  @Test
  void warningsDoNotMakeItBad() throws Exception {
    Path file =
        config(
            """
            sentinel monitor orders 127.0.0.1 6379 2
            sentinel down-after-milliseconds orders 1000
            sentinel min-replicas-to-write orders 1
            sentinel min-replicas-max-lag orders 10
            """);
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).contains("warning: " + file + ":4: min-replicas-max-lag");
  }

  @Test
  void allErrorsAreReportedWithTheirLineAndNothingIsWritten() throws Exception {
    Path file =
        config(
            """
            port abc
            sentinel monitor orders 127.0.0.1 6379 0
            nosuch 1
            """);
    String before = Files.readString(file);
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err().lines())
        .anySatisfy(line -> assertThat(line).startsWith(file + ":1: port").endsWith("got abc"))
        .anySatisfy(line ->
            assertThat(line).startsWith(file + ":2: monitor").contains("orders", "quorum > 0"))
        .anySatisfy(line -> assertThat(line).startsWith(file + ":3: ").contains("nosuch"));
    assertThat(file).hasContent(before);
    try (var files = Files.list(folder)) {
      assertThat(files).containsExactly(file);
    }
  }

  @Test
  void aConfigurationWithoutAListenerIsRejected() throws Exception {
    Path file = config("port 0\n");
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err())
        .isEqualToIgnoringNewLines(
            file + ": configured to listen nowhere: set port and bind, or unixsocket");

    Files.writeString(file, "port 0\nunixsocket s.sock\n");
    assertThat(CliResult.of("check-config", file.toString()).status()).isZero();
  }

  private void refusesUsers(String users, String more, String why) throws Exception {
    Path list = Files.writeString(folder.resolve("users.acl"), users);
    Path file = config("port 26379\naclfile " + list + "\n" + more);
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).as(users).isEqualTo(1);
    assertThat(outcome.err()).startsWith(file + ":2: aclfile cannot be used: ").contains(why);
  }

  @Test
  void theAclRolesOfValkeyAreRefusedByName() throws Exception {
    refusesUsers("role reader ~* +ping\n", "", ":1: ACL roles are not supported");
    refusesUsers("user app on >p role=reader\n", "", ":1: ACL roles are not supported");
  }

  @Test
  void aFileOfUsersThatNoSupervisorStartsWithIsRefused() throws Exception {
    Path list = folder.resolve("users.acl");
    refusesUsers("user app on >p ~* +nosuch\n", "", list + ":1: Unknown command");
    refusesUsers("user app on >p\nours\n", "", list + ":2: should start with user keyword");
    refusesUsers("user app on >p\nuser app on\n", "", list + ":2: WARNING: user 'app' found more");
    refusesUsers("user app on >p\n", "user ops on >q +@all\n", "not from both");

    Files.writeString(list, "\ufeffuser app on >p +@all\n\n# ours\n");
    Path file = config("port 26379\naclfile " + list + "\n");
    assertThat(CliResult.of("check-config", file.toString()).status()).isZero();
  }

  /** Returns the first code block below a heading of the security page. */
  private static String example(String heading) throws Exception {
    String page = Files.readString(Path.of("..", "docs", "security.md"));
    return page.substring(page.indexOf("\n### " + heading + "\n")).split("```\\w*")[1];
  }

  @ParameterizedTest
  @CsvSource({"Configure the supervisors, user app on", "Add a proxy, masteruser proxy"})
  @NeedsLinux
  void examplesOfThePageCanBeCopied(String heading, String line) throws Exception {
    Path key = pair("node");
    Files.copy(folder.resolve("node.crt"), folder.resolve("ca.crt"));
    String text = example(heading);
    assertThat(text).contains(line, "/etc/sentinel-ha/" + key.getFileName());
    Path file = config(text.replace("/etc/sentinel-ha", folder.toString()));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.status()).isZero();
  }

  private Path pair(String name) throws Exception {
    Process made =
        new ProcessBuilder(
                ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
                        + " -subj /CN=x -keyout %s.key -out %s.crt")
                    .formatted(name, name)
                    .split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("openssl.log").toFile())
            .start();
    assertThat(made.waitFor()).isZero();
    return folder.resolve(name + ".key");
  }

  @Test
  @NeedsLinux
  void aKeyThatDoesNotBelongToTheCertificateCannotBeUsed() throws Exception {
    Path own = pair("own");
    Path other = pair("other");
    String text =
        """
        port 0
        tls-port 26379
        tls-auth-clients no
        tls-cert-file %s
        tls-key-file %s
        """;
    Path certificate = folder.resolve("own.crt");
    Path file = config(text.formatted(certificate, own));
    assertThat(CliResult.of("check-config", file.toString()).status()).isZero();

    Files.writeString(file, text.formatted(certificate, other));
    CliResult outcome = CliResult.of("check-config", file.toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err())
        .startsWith(file + ":2: tls-port cannot be enabled: ")
        .contains("the key in " + other + " does not belong to the certificate in " + certificate);
  }

  private CliResult check(String name, String text, String... options) throws Exception {
    Path file = Files.writeString(folder.resolve(name), text);
    return CliResult.of(
        Stream.concat(Stream.of("check-config", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sentinel.conf | # nothing                   | 1 | has no directives
          redis.conf    | ''                          | 1 | has no directives
          redis.conf    | maxmemory 1gb               | 0 | configures a data server
          6379.conf     | appendfsync sometimes       | 1 | 6379.conf:1: appendfsync:
          redis.conf    | user app on +nosuch         | 1 | Unknown command
          redis.conf    | tls-replication yes         | 0 | needs tls-port
          proxy.conf    | # nothing                   | 1 | has no directives
          proxy.conf    | metrics-port 9122           | 1 | proxy.conf: no master is configured
          proxy.conf    | hold-timeout soon           | 1 | proxy.conf:1: hold-timeout:
          sentinel.conf | master orders               | 1 | master orders: sentinels is missing
          users.acl     | user app on >p ~* +get      | 0 | defines 1 user for a data server
          users         | user app on >p +sentinel    | 0 | defines 1 user for a supervisor
          users.acl     | user app on >p +nosuch      | 1 | users.acl:1: Unknown command
          users.acl     | user default\toff           | 1 | users.acl:1: the username contains invalid
          users.acl     | user default\u00a0off       | 1 | users.acl:1: has an invisible character
          users.acl     | user\u00a0app on            | 1 | users.acl:1: has an invisible character
          users.acl     | user app on >p\u00a0~* +get | 0 | users.acl:1: user has an invisible
          """)
  void eachKindOfFileIsRecognizedAndChecked(String name, String text, int status, String expected)
      throws Exception {
    CliResult outcome = check(name, text);
    assertThat(outcome.out() + outcome.err()).contains(expected);
    assertThat(outcome.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"server.conf", "compose/server.conf"})
  void theSamplesOfAServerAreValid(String file) {
    CliResult outcome = CliResult.of("check-config", "../deploy/" + file);
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).contains("configures a data server");
  }

  @Test
  void theSampleOfAProxyIsSummarized() {
    CliResult outcome = CliResult.of("check-config", "../deploy/proxy.conf");
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out())
        .contains("configures a proxy", "mymaster on port 7379, sentinels 127.0.0.1:26379");
  }

  @ParameterizedTest
  @CsvSource({
    "include /no/such/file",
    "logfile /no/such/log",
    "tls-port 7380",
    "tls-replication yes"
  })
  void filesThatAProxyLacksAreErrorsOnlyOnItsOwnMachine(String line) throws Exception {
    String text =
        """
        master m
        sentinels 127.0.0.1:26379
        tls-cert-file /no/such/crt
        tls-key-file /no/such/key
        tls-ca-cert-file /no/such/ca
        """
            + line;
    CliResult here = check("p.conf", text);
    assertThat(here.status()).isEqualTo(1);
    assertThat(here.err()).contains("p.conf:", "/no/such");
    CliResult there = check("p.conf", text, "--elsewhere");
    assertThat(there.status()).isZero();
    assertThat(there.out()).contains("warning: " + here.err());
  }

  @Test
  void aMissingProxyFileIsAnErrorEverywhere() {
    assertThat(CliResult.of("check-config", "--type=proxy", "--elsewhere", "/no/such").status())
        .isEqualTo(1);
  }

  @Test
  void checkingARedisConfCreatesNoFiles() throws Exception {
    assertThat(check("node", "appendonly yes\ndir '" + folder + "'\n", "--type", "server").status())
        .isZero();
    assertThat(folder.toFile().list()).containsExactly("node");
    assertThat(check("redis.conf", "dir /no/such/directory\n").status()).isEqualTo(1);
    assertThat(check("redis.conf", "dir /no/such/directory\n", "--elsewhere").status()).isZero();
  }

  @Test
  void aMemoryLimitThatTheServerWouldRefuseIsAnError() throws Exception {
    assertThat(check("node", "memory-limit 250mb\n", "--type", "server").status()).isZero();
    CliResult low = check("node", "memory-limit 200mb\n", "--type", "server");
    assertThat(low.status()).isEqualTo(1);
    assertThat(low.toString()).contains("at least 250mb");
  }

  @Test
  void tlsReplicationWithOnlyAPlainPortCannotReachAQuorum() throws Exception {
    String text = "tls-replication yes\nsentinel monitor m 127.0.0.1 6379 ";
    CliResult group = check("s.conf", text + 2, "--elsewhere");
    assertThat(group.status()).isEqualTo(1);
    assertThat(group.err()).contains("s.conf:1: tls-replication needs tls-port");
    assertThat(check("s.conf", text + 1, "--elsewhere").status()).isZero();
  }

  @Test
  void aHugeLineIsRefusedWithFileAndLine() throws Exception {
    assertThat(check("big.conf", "port 1\nrequirepass " + "x".repeat(17 << 20)).err())
        .contains("big.conf:2: is longer than");
    for (String name : List.of("sentinel.conf", "redis.conf")) {
      assertThat(check(name, "include '" + folder.resolve("big.conf") + "'").err())
          .contains("big.conf", "2", "is longer than");
    }
  }

  @Test
  void aFileThatIsNotThereIsNamed() {
    CliResult outcome = CliResult.of("check-config", folder.resolve("missing").toString());
    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains(folder.resolve("missing").toString());
  }

  private Path config(String text) throws Exception {
    return Files.writeString(folder.resolve("sentinel.conf"), text);
  }
}
