package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.quorum.stock.BarrierName;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy with TLS on both sides and the manual's ACL rules, under both supervisors. */
final class SecuredProxyTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @RegisterExtension final Resources resources = new Resources();

  private TestAuthority certificate;

  @BeforeEach
  void makeCertificate() throws Exception {
    certificate = TestAuthority.loopback(directory, "localhost");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void confirmsWritesAndFollowsAFailoverWithoutLoggingAPassword(boolean isRedisSentinel)
      throws Exception {
    ServerProcess master = startServer("");
    ServerProcess replica = startServer("replicaof 127.0.0.1 " + master.port);
    until(() -> replica.output().contains("Finished with success"));
    String user = documentedUser("Configure the supervisors");
    ServerProcess sentinel =
        start(
            isRedisSentinel ? Product.REDIS_SENTINEL : Product.SUPERVISOR,
            isRedisSentinel ? user.replace(" +sentinel|proxy", "") : user,
            "requirepass secret-of-sentinel",
            "sentinel monitor orders 127.0.0.1 " + master.port + " 1",
            "sentinel auth-pass orders secret-of-admin",
            "sentinel down-after-milliseconds orders 60000");
    ServerProcess proxy =
        start(
            Product.PROXY,
            "loglevel debug",
            "master orders",
            "sentinels 127.0.0.1:" + sentinel.port,
            "sentinel-user proxy",
            "sentinel-pass secret-of-proxy",
            "masteruser proxy",
            "masterauth secret-of-proxy",
            "wait-replicas 1",
            "wait-timeout 2000");

    awaitReply(
        proxy, "--user app --pass secret-of-app CLIENT INFO", "laddr=127.0.0.1:" + master.port);
    call(master, "--pass secret-of-admin SET probe replicated");
    awaitReply(replica, "--pass secret-of-admin GET probe", "replicated");
    awaitReply(
        sentinel,
        "--pass secret-of-sentinel SENTINEL REPLICAS orders",
        "flags\nslave\n",
        "master-link-status\nok\n");

    assertThat(call(proxy, "--user app --pass secret-of-app SET key one")).startsWith("OK");
    assertThat(call(proxy, "GET key")).startsWith("NOAUTH");
    String sha = call(proxy, "--user app --pass secret-of-app SCRIPT LOAD return(42)").strip();
    replica.pause();
    assertThat(call(proxy, "--user app --pass secret-of-app SET key two"))
        .contains("UNCONFIRMED The master executed");
    replica.resume();
    assertThat(call(master, "--user proxy --pass secret-of-proxy CLIENT UNBLOCK 999999 ERROR"))
        .startsWith("0");

    assertThat(call(sentinel, "--pass secret-of-sentinel SENTINEL FAILOVER orders"))
        .startsWith("OK");
    awaitReply(
        proxy, "--user app --pass secret-of-app CLIENT INFO", "laddr=127.0.0.1:" + replica.port);
    assertThat(call(proxy, "--user app --pass secret-of-app EVALSHA_RO " + sha + " 0"))
        .startsWith("42");
    assertThat(proxy.output()).doesNotContain("secret-of", "NOPERM");
    assertThat(call(sentinel, "--pass secret-of-sentinel ACL LOG")).isBlank();
    assertThat(call(master, "--pass secret-of-admin ACL LOG")).isBlank();
    assertThat(call(replica, "--pass secret-of-admin ACL LOG")).isBlank();
  }

  /** The supervisor knows the master by name. Each server is listed in the other form. */
  @Test
  void recognizesTheMembersOfALosslessGroupByNameAndByAddress() throws Exception {
    ServerProcess master = startServer("");
    ServerProcess replica =
        startServer("replicaof 127.0.0.1 " + master.port + "\nreplica-announce-ip localhost");
    until(() -> replica.output().contains("Finished with success"));
    ServerProcess sentinel =
        start(
            Product.SUPERVISOR,
            documentedUser("Configure the supervisors"),
            "requirepass secret-of-sentinel",
            "sentinel resolve-hostnames yes",
            "sentinel announce-hostnames yes",
            "sentinel monitor orders localhost " + master.port + " 1",
            "sentinel known-replica orders 127.0.0.1 " + replica.port,
            "sentinel auth-pass orders secret-of-admin",
            "sentinel down-after-milliseconds orders 60000",
            "sentinel write-safety orders lossless");
    ServerProcess proxy =
        start(
            Product.PROXY,
            "master orders",
            "sentinels localhost:" + sentinel.port,
            "sentinel-user proxy",
            "sentinel-pass secret-of-proxy",
            "masteruser proxy",
            "masterauth secret-of-proxy",
            "wait-replicas 1",
            "wait-timeout 60000");
    String write = "--user app --pass secret-of-app SET key value";

    awaitReply(proxy, write, "OK");
    assertThat(call(master, "--pass secret-of-admin CLIENT LIST")).contains(BarrierName.VALUE);
    awaitReply(sentinel, "--pass secret-of-sentinel SENTINEL SWITCHOVER orders", "OK");
    awaitReply(
        proxy, "--user app --pass secret-of-app CLIENT INFO", "laddr=127.0.0.1:" + replica.port);
    awaitReply(proxy, write, "OK");

    assertThat(proxy.output()).contains("1 of the replica set").doesNotContain("any replica");
    assertThat(call(sentinel, "--pass secret-of-sentinel ACL LOG")).isBlank();
    assertThat(call(master, "--pass secret-of-admin ACL LOG")).isBlank();
  }

  @Test
  void clientDoesNotGetTheUserThatTheProxysCertificateNames() throws Exception {
    ServerProcess master =
        start(
            List.of(ServerBinary.VALKEY_9.path(), "{conf}"),
            "tls-auth-clients-user CN",
            "requirepass secret-of-admin",
            "user localhost on ~* &* +@all");
    ServerProcess sentinel =
        start(Product.REDIS_SENTINEL, "sentinel monitor orders 127.0.0.1 " + master.port + " 1");
    ServerProcess proxy =
        start(Product.PROXY, "master orders", "sentinels 127.0.0.1:" + sentinel.port);

    awaitReply(proxy, "--pass secret-of-admin PING", "PONG");
    assertThat(call(master, "ACL WHOAMI")).startsWith("localhost");
    assertThat(call(proxy, "SET key value")).startsWith("NOAUTH");
  }

  @Test
  void sighupReloadsPasswordsAndSurvivesAnInvalidFile() throws Exception {
    ServerProcess master = startServer("");
    ServerProcess sentinel =
        start(Product.REDIS_SENTINEL, "sentinel monitor orders 127.0.0.1 " + master.port + " 1");
    Path home = directory.resolve("proxy");
    ServerProcess proxy =
        start(
            home,
            Product.PROXY,
            "master orders",
            "sentinels 127.0.0.1:" + sentinel.port,
            "masteruser proxy",
            "masterauth secret-of-yesterday");
    until(() -> proxy.output().contains("WRONGPASS") && proxy.output().contains("Ready to"));
    Path file = Standalone.conf(home);
    String valid = Files.readString(file).replace("yesterday", "proxy");

    reload(proxy, file, valid + "maxclients many\n");
    until(() -> proxy.output().contains("keeping the old one"));
    reload(proxy, file, valid);

    awaitReply(master, "--pass secret-of-admin CLIENT LIST", "user=proxy");
    assertThat(proxy.output()).doesNotContain("secret-of");
  }

  private void reload(ServerProcess proxy, Path file, String text) throws IOException {
    Files.writeString(file, text);
    CheckedCommand.run(directory, "sh", "-c", "kill -HUP " + proxy.pid());
  }

  /** The proxy's user line below a heading of the security page. */
  private static String documentedUser(String heading) throws IOException {
    return Files.readAllLines(Path.of("..", "docs", "security.md")).stream()
        .dropWhile(line -> !line.endsWith(heading))
        .filter(line -> line.startsWith("user proxy "))
        .findFirst()
        .orElseThrow()
        .replace("PROXY_PASSWORD", "secret-of-proxy");
  }

  private ServerProcess startServer(String role) throws IOException {
    return start(
        Product.REDIS_SERVER,
        role,
        "save \"\"",
        "repl-diskless-sync-delay 0",
        "requirepass secret-of-admin",
        "masterauth secret-of-admin",
        "user app on >secret-of-app ~* +@all",
        documentedUser("Configure the data nodes"));
  }

  private ServerProcess start(List<String> command, String... lines) throws IOException {
    return start(Files.createTempDirectory(directory, "node"), command, lines);
  }

  private ServerProcess start(Path home, List<String> command, String... lines) throws IOException {
    return resources.add(Standalone.startWithTls(home, command, certificate, lines));
  }

  /** Waits until a command that changes nothing shows this. */
  private void awaitReply(ServerProcess to, String arguments, String... parts) {
    await(arguments)
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(250))
        .ignoreException(IOException.class)
        .untilAsserted(() -> assertThat(call(to, arguments)).contains(parts));
  }

  private String call(ServerProcess to, String arguments) throws IOException {
    return CheckedCommand.run(
        directory,
        ("redis-cli --no-auth-warning --tls --cacert %1$s.crt --cert %1$s.crt --key %1$s.key -p %2$d "
                    .formatted("localhost", to.port)
                + arguments)
            .split(" "));
  }
}
