package io.sentinelha.it.standby;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The link admits the logins that the group's own master lets replicate, and no others. */
final class LinkLoginTest {

  /** The refusal that follows the check of the login, because these groups are no standbys. */
  private static final String ADMITTED = "no majority of the supervisors";

  @TempDir private static Path directory;

  private static Site site;
  private static ServerProcess supervisor;

  @RegisterExtension final Resources resources = new Resources();

  private final int linkPort = Ports.free(1).get(0);

  @BeforeAll
  static void startSupervisor() throws IOException {
    site = Site.unsupervised(directory);
    supervisor = site.launch(directory.resolve("supervisor"), Product.SUPERVISOR, List.of());
    site.awaitReady(supervisor);
  }

  @AfterAll
  static void stopSupervisor() {
    supervisor.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"REDIS", "REDIS_8", "VALKEY_9", "BUNDLED"})
  void onlyPsyncDecidesAndTheCheckStartsNoSync(String server) throws Exception {
    ServerProcess source = start(server + "-source", Product.REDIS_SERVER);
    ServerProcess head =
        start(
            server,
            server.equals("BUNDLED")
                ? Product.SERVER
                : List.of(ServerBinary.valueOf(server).path(), "{conf}"),
            "user app on >pass ~* +@all -psync",
            "user replica on >pass +psync");
    startLink(server, head, source);
    assertAdmitsOnlyTheReplica();

    // A head waits for its link, and may refuse most commands until then.
    site.ok(head, "REPLICAOF 127.0.0.1 " + linkPort);
    assertAdmitsOnlyTheReplica();
    site.ok(head, "CONFIG SET replica-serve-stale-data no");
    assertAdmitsOnlyTheReplica();

    assertThat(site.info(head, "role")).isEqualTo("slave");
    assertThat(site.info(head, "sync_full")).isEqualTo("0");
  }

  private ServerProcess start(String name, List<String> program, String... lines)
      throws IOException {
    ServerProcess node =
        resources.add(site.launch(directory.resolve(name), program, List.of(lines)));
    site.awaitReady(node);
    return node;
  }

  private void startLink(String name, ServerProcess head, ServerProcess source) throws Exception {
    site.ok(supervisor, "SENTINEL MONITOR %s 127.0.0.1 %d 2".formatted(name, head.port));
    site.ok(supervisor, "SENTINEL SET %s auth-pass %s".formatted(name, Site.PASSWORD));
    String options =
        "--master %s --port %d --standby-port %d --sentinels 127.0.0.1:%d --source-server 127.0.0.1:%d"
                .formatted(name, Ports.free(1).get(0), linkPort, supervisor.port, source.port)
            + " --io-threads 1 --sentinel-pass %1$s --masterauth %1$s --source-pass %1$s"
                .formatted(Site.PASSWORD);
    ProxyServer proxy =
        resources.add(ProxyServer.start(ProxyConfig.of(List.of(options.split(" ")))));
    until("the proxy knows the head", () -> proxy.status().get(0).available());
  }

  private void assertAdmitsOnlyTheReplica() throws IOException {
    assertThat(psync("AUTH", "replica", "pass")).contains(ADMITTED);
    assertThat(psync("AUTH", Site.PASSWORD)).contains(ADMITTED);
    assertThat(psync("AUTH", "app", "pass")).contains("with NOPERM");
    assertThat(psync("AUTH", "replica", "wrong")).contains("with WRONGPASS");
    assertThat(psync("PING")).contains("with NOAUTH");
  }

  private String psync(String... first) throws IOException {
    try (RespClient node = new RespClient(linkPort, WAIT_MILLIS)) {
      node.send(first);
      node.receive(WAIT_MILLIS);
      node.send("PSYNC", "?", "-1");
      return RespClient.text(node.receive(WAIT_MILLIS));
    }
  }
}
