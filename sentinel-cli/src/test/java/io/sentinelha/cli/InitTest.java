package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.TestResources;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the files that {@code init} writes. No run here contacts a host. */
@NeedsLinux
final class InitTest {

  private static final String PLAIN = "--hosts a.test,b.test,c.test --no-tls";

  private static final String GUARDED = " --write-safety guarded";

  private Path group;

  @BeforeEach
  void chooseDirectory(@TempDir Path directory) {
    group = directory.resolve("my group");
  }

  private CliResult init(String options) {
    return CliResult.of(
        Stream.concat(Stream.of("init", group.toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new));
  }

  private String succeed(String options) {
    CliResult result = init(options);
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }

  private String read(String file) throws IOException {
    return Files.readString(group.resolve(file));
  }

  private X509Certificate certificate(String file) throws Exception {
    try (InputStream in = Files.newInputStream(group.resolve(file))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  @ParameterizedTest
  @CsvSource({"redis", "valkey"})
  void aNewGroupIsLosslessByItsLevelAlone(String server) throws Exception {
    String out = succeed(PLAIN + " --server " + server);

    assertThat(read("a.test/" + server + ".conf"))
        .contains("appendonly yes\nappendfsync always\n")
        .doesNotContain("sync-replicas");
    assertThat(read("a.test/proxy.conf")).doesNotContain("wait-replicas");
    assertThat(read("a.test/sentinel.conf")).contains("write-safety mymaster lossless");
    assertThat(read("a.test/hooks.conf")).contains("hook start");
    assertThat(out)
        .contains("For a cache", "a.test:26379,b.test:26379")
        .doesNotContain("any machine");
  }

  @ParameterizedTest
  @CsvSource({"--no-proxy, --no-proxy", "--source old.test:6379, --source"})
  void anOptionThatRulesLosslessOutGivesAGuardedGroupWithFiles(String options, String named)
      throws Exception {
    assertThat(succeed(PLAIN + " " + options))
        .contains("write-safety guarded", named + " rules lossless out");
    assertThat(read("a.test/redis.conf")).contains("appendonly yes").doesNotContain("appendfsync");
  }

  @Test
  void aMachineWithOnlyAProxyGetsNoKeyAndFollowsTheAuthority() throws Exception {
    succeed("--hosts a.test,b.test,c.test");

    assertThat(succeed("--proxy-hosts web.test"))
        .contains("sh web.test/install.sh")
        .doesNotContain("a.test/install.sh");
    assertThat(group.resolve("web.test").toFile().list())
        .containsExactlyInAnyOrder("ca.crt", "proxy.conf", "install.sh");
    assertThat(read("web.test/proxy.conf").lines())
        .contains("bind 127.0.0.1 -::1", "port 7379", "tls-replication yes");

    assertThat(succeed("--replace-authority trust")).contains("sh web.test/install.sh");
    assertThat(read("web.test/ca.crt")).isEqualTo(read("a.test/ca.crt"));
    assertThat(init("--proxy-hosts a.test").err()).contains("one of the group's machines");
  }

  @Test
  void aNewLosslessGroupOfFiveNeedsTwoConfirmations() throws Exception {
    succeed(PLAIN + " --hosts d.test,e.test --write-safety lossless --server redis");
    succeed("--hosts f.test --remove d.test,e.test --master-host a.test");

    for (String host : List.of("a.test", "f.test")) {
      assertThat(read(host + "/sentinel.conf")).contains("min-replicas-to-write mymaster 2");
    }
    assertThat(read("group.properties")).contains("format=4");
    assertThat(init("--remove f.test").err()).contains("each write needs 2 replicas");
  }

  @Test
  void aGroupOfFiveFromFormat3KeepsOneConfirmation() throws Exception {
    succeed(PLAIN + " --hosts d.test,e.test --write-safety lossless --server redis");
    Files.writeString(
        group.resolve("group.properties"),
        read("group.properties").replace("format=4", "format=3").replace("confirmations=2\n", ""));

    succeed("--hosts f.test --master-host a.test");

    assertThat(read("f.test/sentinel.conf")).doesNotContain("min-replicas-to-write");
    assertThat(read("group.properties")).contains("format=4");
  }

  @Test
  void aLaterRunWithoutContactGivesTheCommandsThatConvertTheGroup() throws Exception {
    succeed(PLAIN + GUARDED);

    assertThat(succeed("--write-safety lossless --master-host a.test"))
        .containsSubsequence("appendfsync always", "mymaster write-safety lossless")
        .doesNotContain("install.sh");
    assertThat(read("b.test/sentinel.conf")).contains("lossless").doesNotContain("guarded");
    succeed("--hosts d.test --master-host a.test");
    assertThat(read("d.test/redis.conf")).contains("appendfsync always");

    assertThat(succeed("--master-host a.test" + GUARDED))
        .contains("write-safety guarded")
        .doesNotContain("appendonly");
  }

  @Test
  void aConversionLetsTheProxiesOfAReleasedDirectoryFollowTheLevel() throws Exception {
    TestResources.copy("released/init-1.4.0", group);

    assertThat(succeed("--master-host a.test" + GUARDED)).contains("c.test/install.sh");
    assertThat(succeed("--master-host a.test" + GUARDED)).contains("c.test/install.sh");
    assertThat(read("b.test/proxy.conf"))
        .containsOnlyOnce("wait-replicas")
        .contains("wait-replicas -1");
  }

  @Test
  void aLaterRunReusesTheAuthorityAndTheSecrets() throws Exception {
    succeed("--hosts 2001:DB8:0::1,2001:db8::2,2001:db8::3 --name orders");
    String first = read("2001_db8__1/node.crt");
    Files.writeString(group.resolve("profile"), read("profile") + "# edited\n");

    String out = succeed("--hosts 2001:db8::4 --remove 2001:db8::3 --master-host 2001:db8::2");

    X509Certificate added = certificate("2001_db8__4/node.crt");
    added.verify(certificate("2001_db8__1/ca.crt").getPublicKey());
    assertThat(added.getSubjectAlternativeNames()).contains(List.of(7, "2001:db8:0:0:0:0:0:4"));
    assertThat(read("2001_db8__4/redis.conf"))
        .contains("replicaof 2001:db8::2 6379", "masterauth " + read("secrets/replication"));
    assertThat(read("2001_db8__4/sentinel.conf")).contains("monitor orders 2001:db8::2 6379 2");
    assertThat(read("2001_db8__1/node.crt")).isEqualTo(first);
    assertThat(read("profile"))
        .contains("[2001:db8::2]:26379,[2001:db8::4]:26379\n", "# edited")
        .doesNotContain("::3");
    assertThat(out).contains("'[2001:db8::4]:'").doesNotContain("2001_db8__1");

    succeed("--renew");

    assertThat(read("2001_db8__1/node.crt")).isNotEqualTo(first);
    certificate("2001_db8__1/node.crt").verify(certificate("2001_db8__4/ca.crt").getPublicKey());
  }

  @Test
  void aLinkToAnotherGroupReachesOldAndNewMachines() throws Exception {
    Path other = group.resolveSibling("other");
    assertThat(CliResult.of("init", other.toString(), "--hosts", "x.test,y.test,z.test").status())
        .isZero();
    succeed("--hosts a.test,b.test,c.test" + GUARDED);
    String script = read("a.test/install.sh");

    String source =
        "--source x.test:26379,y.test:26379 --source-master mymaster --source-profile "
            + other.resolve("profile");
    String admin = Files.readString(other.resolve("secrets/admin")).strip();
    String out = succeed(source);
    succeed("--hosts d.test --master-host a.test");

    assertThat(out)
        .containsSubsequence(
            "--add-source-user --source x.test:26379,y.test:26379 --source-master mymaster",
            "sh c.test/install.sh",
            "standby-link 127.0.0.1:7380 --all")
        .doesNotContain(admin, read("secrets/source-password").strip());
    assertThat(new InitDirectory(group).files().values()).noneMatch(text -> text.contains(admin));
    assertThat(read("a.test/install.sh")).isEqualTo(script);
    assertThat(read("d.test/sentinel.conf")).contains("standby-link mymaster 127.0.0.1:7380");
    for (String host : List.of("a.test", "d.test")) {
      assertThat(read(host + "/source-ca.crt"))
          .isEqualTo(Files.readString(other.resolve("ca.crt")));
      Path proxy =
          Files.writeString(
              group.resolve(host).resolve("both.conf"),
              (read(host + "/proxy.conf") + read(host + "/link.conf"))
                  .replace("/etc/sentinel-ha/", "")
                  .replaceAll("(?m)-file (.*)$", "-file '" + group.resolve(host) + "/$1'"));
      assertThat(ProxyConfig.of(List.of(proxy.toString())).describeMasters())
          .singleElement()
          .asString()
          .contains("tls-standby-port 7380");
    }
    assertThat(init("--source x.test:1,y.test:2").err()).contains("--source-master");
  }

  @Test
  void theFilesOfANewGroupNameItsLinkSoThatNoCommandNeedsTo() throws IOException {
    assertThat(succeed("--hosts a.test,b.test,c.test --source old.test:6379"))
        .contains("standby follow")
        .doesNotContain("standby-link");
    assertThat(read("a.test/sentinel.conf")).contains("standby-link mymaster 127.0.0.1:7380");
  }

  @Test
  void aNewMachineOfALinkedGroupComesWithTheStepForTheOtherSite() throws Exception {
    succeed(PLAIN + GUARDED);
    assertThat(init("--source old.test:6379").err()).doesNotContain("another site");

    assertThat(init("--hosts d.test --master-host a.test").err())
        .contains("another site", "--add-source-user");
  }

  @Test
  void aLinkHasOnlyTheLoginAndTheFilesOfTheLatestProfile() throws Exception {
    succeed(PLAIN + GUARDED);
    Path profile = group.resolveSibling("old.profile");
    String source = "--source old.test:6379 --source-profile " + profile;
    Files.writeString(group.resolveSibling("any.pem"), "content");
    Files.writeString(profile, "password hunter2\ncacert any.pem\ncert any.pem\nkey any.pem\n");

    assertThat(init(source + " --copy-source-login").err()).contains("the login of", "the key of");
    assertThat(read("a.test/link.conf")).contains("source-pass hunter2");
    assertThat(group.resolve("a.test/source.key")).exists();

    Files.writeString(profile, "password hunter2\n");
    assertThat(new InitDirectory(group).succeedTwice(source).err()).isEmpty();
    assertThat(read("a.test/link.conf"))
        .contains("source-user link-", "source-pass " + read("secrets/source-password"))
        .doesNotContain("hunter2", "source-sentinel-");
    assertThat(new InitDirectory(group).files().values()).doesNotContain("content");

    assertThat(succeed("--source old.test:6379")).doesNotContain("--add-source-user");
    assertThat(read("a.test/link.conf")).doesNotContain("source-user", "source-pass");
  }

  @Test
  void laterRunsKeepTheOptionsForApplications() throws Exception {
    succeed("--hosts a.test,b.test,c.test --default-user --plain-proxy --cert-name LB.test");
    assertThat(init("--cert-name 192.0.2.9").err()).contains("add --renew");

    succeed("--renew --cert-name 192.0.2.9 --hosts d.test --master-host a.test");

    for (String host : List.of("a.test", "d.test")) {
      assertThat(certificate(host + "/node.crt").getSubjectAlternativeNames())
          .contains(List.of(2, host), List.of(2, "lb.test"), List.of(7, "192.0.2.9"));
    }
    assertThat(read("d.test/proxy.conf").lines())
        .contains("plain-bind 127.0.0.1 -::1", "port 7378", "tls-port 7379");
    assertThat(read("d.test/redis.conf").lines().filter(line -> line.startsWith("user default")))
        .singleElement()
        .asString()
        .matches("user default on #\\w{64} \\Q~* &* +@all -@admin +role");
  }

  /** The keys and passwords in this directory were made for this test. */
  @Test
  void aReleasedDirectoryGetsAMachineWithItsAuthorityAndSecrets() throws Exception {
    Path released = TestResources.copy("released/init-1.2.0", group);

    succeed("--hosts d.test --master-host b.test");

    assertThat(group.resolve("ca.crt")).hasSameTextualContentAs(released.resolve("ca.crt"));
    certificate("d.test/node.crt").verify(certificate("a.test/ca.crt").getPublicKey());
    assertThat(read("d.test/redis.conf"))
        .contains(
            "masterauth " + Files.readString(released.resolve("secrets/replication")),
            "user default off ~* &* +@all")
        .doesNotContain("user monitor", "appendonly");
    assertThat(read("group.properties")).contains("format=4", "hosts=a.test,b.test,c.test,d.test");
  }

  @Test
  void aDirectoryOfFormat2GetsAMachineAndKeepsItsFormat() throws Exception {
    Path released = TestResources.copy("released/init-1.3.0", group);

    succeed("--hosts d.test --master-host b.test");

    assertThat(group.resolve("ca.crt")).hasSameTextualContentAs(released.resolve("ca.crt"));
    certificate("d.test/node.crt").verify(certificate("a.test/ca.crt").getPublicKey());
    assertThat(read("d.test/redis.conf"))
        .contains(
            "masterauth " + Files.readString(released.resolve("secrets/replication")),
            "user monitor");
    assertThat(read("d.test/sentinel.conf")).doesNotContain("hello-secret");
    assertThat(read("group.properties")).contains("format=4", "hosts=a.test,b.test,c.test,d.test");
  }

  @Test
  void aLosslessDirectoryOfFormat3GetsAMachineWithItsHelloSecretAndConfirmations()
      throws Exception {
    Path released = TestResources.copy("released/init-1.4.0", group);

    succeed("--hosts d.test --master-host b.test");

    certificate("d.test/node.crt").verify(certificate("a.test/ca.crt").getPublicKey());
    assertThat(read("d.test/sentinel.conf"))
        .contains(
            "sentinel hello-secret " + Files.readString(released.resolve("secrets/hello-secret")),
            "sentinel write-safety mymaster lossless");
    assertThat(read("group.properties")).contains("format=4", "hosts=a.test,b.test,c.test,d.test");
  }

  @Test
  void secretsAreNeitherPrintedNorReadableByOthers() throws Exception {
    String out = succeed(PLAIN + " --default-user");

    try (Stream<Path> all = Files.walk(group)) {
      for (Path path : all.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as(path.toString())
            .endsWith("------");
      }
    }
    for (StandardUser user : StandardUser.values()) {
      assertThat(out).doesNotContain(read("secrets/" + user.userName()).strip());
    }
    assertThat(read("a.test/redis.conf") + read("a.test/sentinel.conf"))
        .doesNotContain(read("secrets/admin").strip(), read("secrets/app").strip());
  }

  @ParameterizedTest
  @CsvSource({"--server valkey, valkey.conf", "--level linearizable --default-user, server.conf"})
  void theFilesAreValidWithHostNamesAndWithoutTls(String options, String server) throws Exception {
    succeed(PLAIN + " " + options);

    assertThat(read("a.test/" + server)).doesNotContain("replicaof", "tls-");
    for (String name : List.of(server, "sentinel.conf", "proxy.conf")) {
      Path file = group.resolve("b.test").resolve(name);
      Files.writeString(
          file,
          Files.readString(file)
              .replaceAll("/etc/sentinel-ha(\\S+)", "\"" + file.getParent() + "$1\""));
      CliResult checked = CliResult.of("check-config", "--elsewhere", file.toString());
      assertThat(checked.err()).as(name).isEmpty();
      assertThat(checked.status()).isZero();
    }
  }

  @Test
  void theDefaultUserOfDataNodesMayReplayTheAppendOnlyFile() throws Exception {
    succeed(PLAIN);

    String line = "user default off ~* &* +@all";
    assertThat(read("a.test/redis.conf").lines()).contains(line);
    assertThat(Files.readAllLines(Path.of("..", "docs", "security.md"))).contains(line);
  }

  @Test
  void anInterruptedRunIsCompletedAndARepeatedOneChangesNothing() throws Exception {
    succeed(PLAIN + " --default-user");
    String password = read("secrets/app");
    Files.delete(group.resolve("group.properties"));
    Files.delete(group.resolve("c.test/install.sh"));

    succeed(PLAIN);
    String script = read("c.test/install.sh");

    assertThat(succeed(PLAIN)).contains("No machine is new");
    assertThat(read("c.test/install.sh")).isEqualTo(script);
    assertThat(read("secrets/app")).isEqualTo(password);
    assertThat(read("a.test/redis.conf")).contains("user default off");
    assertThat(init("--default-user").err()).contains("cannot add --default-user");
    assertThat(init("--name other").err()).contains("--name differs");
  }

  @Test
  void aDirectoryWithOtherFilesIsRefused() throws Exception {
    Files.writeString(Files.createDirectory(group).resolve("profile"), "mine");

    assertThat(init(PLAIN).err()).contains("has other files");
    assertThat(read("profile")).isEqualTo("mine");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --hosts a,b,c --dry-run                        | 0 | Would write
          --hosts a,b                                    | 2 | at least three
          --hosts a,b,A                                  | 2 | given twice
          --hosts a,b,c:6379                             | 2 | without a port
          --hosts a,b,../c                               | 2 | IP address or a host name
          --hosts a,b,10.0.0.256                         | 2 | IP address or a host name
          --hosts a,b,10.0.0.1                           | 2 | all as IP addresses
          --hosts a,b,localhost                          | 2 | sentinel demo
          --hosts a,b,secrets                            | 2 | name of a file
          --hosts a,b,c --name x;y                       | 2 | --name takes
          --hosts a,b,c --master-host d                  | 2 | one of the group
          --hosts a,b,c --server redis --level linearizable | 2 | needs --server bundled
          --hosts a,b,c --server redis --level lossless --no-proxy | 2 | a group with proxies
          --hosts a,b,c --server bundled --level guarded | 2 | cannot save a new role
          --hosts a,b,c --plain-proxy --no-proxy         | 2 | needs a group with TLS and proxies
          --hosts a,b,c --cert-name lb --no-tls          | 2 | needs a group with TLS
          --hosts a,b,c --replace-authority trust        | 2 | of an earlier run
          --hosts a,b,c --cert-name lb:7379              | 2 | without a port
          """)
  void nothingIsWrittenUnlessEverythingIsRight(String options, int status, String message) {
    CliResult result = init(options);

    assertThat(result.out() + result.err()).contains(message);
    assertThat(result.status()).isEqualTo(status);
    assertThat(group).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource
  void theManualHasTheSameRules(StandardUser user) throws IOException {
    String start =
        "user %s on >%s_PASSWORD "
            .formatted(user.userName(), user.userName().toUpperCase(Locale.ROOT));

    assertThat(Files.readAllLines(Path.of("..", "docs", "security.md")))
        .filteredOn(line -> line.startsWith(start))
        .containsExactlyElementsOf(
            Stream.of(user.rulesOnDataNodes(false), user.rulesOnSupervisors())
                .filter(rules -> !rules.isEmpty())
                .map(rules -> start + rules)
                .toList());
  }
}
