package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Waits;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Soak;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows docs/moving-in.md, while applications use the new group's proxy. */
final class MovingInTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Site site;

  @RegisterExtension final Resources resources = new Resources();

  enum LoneMove {
    REDIS_TO_REDIS,
    VALKEY_TO_VALKEY,
    REDIS_TO_BUNDLED,
    BUNDLED_TO_REDIS;

    List<String> program(boolean ofSource) {
      return switch (name().split("_TO_")[ofSource ? 0 : 1]) {
        case "VALKEY" -> List.of(ServerBinary.VALKEY_9.path(), "{conf}");
        case "BUNDLED" -> Product.SERVER;
        default -> Product.REDIS_SERVER;
      };
    }
  }

  @BeforeAll
  static void startSupervisors() throws IOException {
    site = Site.supervised(directory.resolve("new"));
  }

  @AfterAll
  static void stopSupervisors() {
    site.close();
  }

  static Stream<LoneMove> loneMoves() {
    return Soak.choose(Stream.of(LoneMove.REDIS_TO_REDIS), Stream.of(LoneMove.values()));
  }

  @ParameterizedTest
  @MethodSource("loneMoves")
  void fromALoneServer(LoneMove move, TestReporter reporter) throws Exception {
    String name = move.name().toLowerCase(Locale.ROOT);
    SiteGroup source =
        resources.add(new SiteGroup(Site.unsupervised(directory.resolve("old")), name));
    source.start(move.program(true), 1);
    SiteGroup group = resources.add(new SiteGroup(site, name)).start(move.program(false), 2);
    group.startProxy(source.asSource(List.of()));

    follow(group, source);
    reporter.publishEntry(name, switchOver(group, source));
  }

  @Test
  void fromRedisSentinelWithTlsAndTheDocumentedRights(TestReporter reporter) throws Exception {
    TestAuthority certificate = TestAuthority.loopback(directory, "localhost");
    Site old =
        resources.add(
            Site.start(
                directory.resolve("old"),
                Product.REDIS_SENTINEL,
                Optional.of(certificate),
                documentedUser("Sentinels:")));
    SiteGroup source = resources.add(new SiteGroup(old, "orders"));
    source.start(Product.REDIS_SERVER, 3, documentedUser("servers:"));
    SiteGroup group = resources.add(new SiteGroup(site, "orders")).start(Product.REDIS_SERVER, 2);
    group.startProxy(
        List.of(
            "source-sentinels " + SiteGroup.addresses(old.supervisorPorts()),
            "source-master orders",
            "source-user link",
            "source-pass secret-of-link",
            "source-sentinel-user link",
            "source-sentinel-pass secret-of-link",
            "source-tls yes",
            "source-tls-ca-cert-file " + certificate.certificateFile(),
            "source-tls-cert-file " + certificate.certificateFile(),
            "source-tls-key-file " + certificate.keyFile()));

    follow(group, source);
    try (RespClient head = site.connect(group.master().port)) {
      head.call("SUBSCRIBE", "__sentinel__:hell_");
      assertThat(RespClient.elements(head.receive(Waits.WAIT_MILLIS)))
          .as("a hello of the source")
          .hasSize(3);
    }
    reporter.publishEntry("redis-sentinel with TLS", switchOver(group, source));

    for (ServerProcess process :
        Stream.concat(source.nodes.stream(), old.supervisors.stream()).toList()) {
      assertThat(
              RespClient.elements(old.call(process, "ACL LOG")).stream()
                  .map(RespClient::toMap)
                  .filter(entry -> entry.containsValue("link")))
          .isEmpty();
    }
    if (Soak.isOn()) {
      FullRestart.of(source, group);
      group.awaitWritable();
      assertThat(source.tryWrite()).startsWith("NOREPLICAS");
    }
  }

  private static String documentedUser(String label) throws IOException {
    String rights =
        Files.readAllLines(CheckedCommand.ROOT.resolve("docs/proxy-reference.md")).stream()
            .map(String::strip)
            .filter(line -> line.startsWith(label))
            .findFirst()
            .orElseThrow();
    return "user link on >secret-of-link " + rights.substring(label.length()).strip();
  }

  private static void follow(SiteGroup group, SiteGroup source) throws IOException {
    source.fill(2);
    source.awaitHealthy();
    group.awaitHealthy();
    group.awaitWritable();
    Operator operator = new Operator(group, source);
    assertThat(operator.attempt("follow").output()).contains("nothing was changed", "--discard");

    operator.run("follow --discard --yes");

    group.assertKeysOnEveryNode(source.keyCount());
    assertThat(group.tryWrite()).startsWith("READONLY");
    assertNoDataFor(group, List.of());
    assertNoDataFor(group, List.of("AUTH", "wrong"));
    try (RespClient client = source.site.connect(source.master().port)) {
      client.call("SET", "probe", "counted");
      Waits.until(
          "the head has the write", () -> site.text(group.master(), "GET probe").equals("counted"));
      // The head acknowledges at once, so a link that passed that on would end the wait early.
      String count = RespClient.text(client.call("WAIT", "" + source.nodes.size(), "300"));
      assertThat(Integer.parseInt(count)).isLessThan(source.nodes.size());
    }
  }

  private static void assertNoDataFor(SiteGroup group, List<String> login) throws IOException {
    try (RawClient client = new RawClient(group.linkPort)) {
      if (!login.isEmpty()) {
        client.queue(login).receive();
      }
      assertThat(client.call("PSYNC", "?", "-1")).startsWith("-NOMASTERLINK").contains("login");
      client.expectEnd();
    }
  }

  private String switchOver(SiteGroup group, SiteGroup source) throws Exception {
    Applications applications = resources.add(new Applications(group));
    Operator operator = new Operator(group, source);
    operator.run("switchover --dry-run");
    applications.awaitProgress();

    operator.run("switchover --yes");

    String figures = applications.finish(group);
    applications.close();
    assertThat(source.tryWrite()).startsWith("NOREPLICAS");
    assertThat(operator.attempt("follow --discard --yes").output()).contains("nothing was changed");
    source.assertKnowsOnlyItself();
    group.assertKnowsOnlyItself();
    assertThat(group.proxy().orElseThrow().output()).doesNotContain("secret-of");
    return figures;
  }
}
