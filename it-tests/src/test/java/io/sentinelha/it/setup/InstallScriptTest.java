package io.sentinelha.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.cli.init.LinkRemoval;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script from {@code init} must find every obstacle before it changes the machine. */
@SharesCores
final class InstallScriptTest {

  private static final NamespaceNetwork NETWORK = new NamespaceNetwork();

  @TempDir private static Path groups;
  private static NamespaceNetwork.Host host;

  private Machine machine;

  @BeforeAll
  static void writeGroups() throws IOException {
    for (String server : new String[] {"redis", "bundled"}) {
      String line = "init %s --server %1$s --hosts master,replica,third --no-tls".formatted(server);
      assertThat(Cli.run(groups, line.split(" ")).status()).isZero();
    }
    NETWORK.open();
    host = NETWORK.addHost();
  }

  @AfterAll
  static void removeNetwork() throws IOException {
    NETWORK.remove();
  }

  @BeforeEach
  void boot(@TempDir Path directory) throws IOException {
    machine = new Machine(host, directory);
  }

  @AfterEach
  void halt() {
    machine.close();
  }

  private String install(String directory) throws IOException {
    return machine.run("sh", groups.resolve(directory).resolve("install.sh").toString());
  }

  private String configuration() throws IOException {
    return machine.run("grep", "-r", "", "/etc/redis", "/etc/sentinel-ha");
  }

  private void assertRefused(String directory, String message) throws IOException {
    String before = configuration();

    assertThatIOException().isThrownBy(() -> install(directory)).withMessageContaining(message);

    assertThat(configuration()).isEqualTo(before);
    assertThat(Service.values()).noneMatch(machine::isRequested);
  }

  @ParameterizedTest
  @CsvSource({
    "redis/master, is-active, redis-sentinel",
    "redis/master, is-enabled, valkey-server",
    "bundled/master, is-enabled, redis-server"
  })
  void aUnitThatNeedsTheSamePortIsRefused(String directory, String query, String unit)
      throws IOException {
    machine.markUnit(query, unit);

    assertRefused(directory, "systemctl disable --now " + unit);
  }

  /** It is also the default port of redis_exporter. */
  @Test
  void aMetricsPortThatIsInUseIsRefused() throws IOException {
    machine.startFreshRedis();
    machine.run("redis-cli", "config", "set", "port", "9121");

    assertRefused("redis/master", "needs port 9121, which is in use");
  }

  @Test
  void aRedisThatWouldRejectTheUsersIsRefused() throws IOException {
    machine.addProgram("redis-server", "echo Redis server v=6.0.16 sha=00000000:0");

    assertRefused("redis/master", "version 6.0.16");
  }

  @Test
  void usersInAnIncludedFileAreRefused() throws IOException {
    machine.run(
        "sh",
        "-c",
        """
        cd /etc/redis
        echo 'include "/etc/redis/local.inc"' >>redis.conf
        echo 'include /etc/redis/*.users' >local.inc
        echo 'user app on nopass' >app.users
        """);

    assertRefused("redis/master", "/etc/redis/app.users, which /etc/redis/redis.conf includes");
  }

  @Test
  void aServerThatIsInAGroupAlreadyIsRefused() throws IOException {
    machine.startFreshRedis();
    machine.run("redis-cli", "replicaof", "127.0.0.1", "6380");

    assertRefused("redis/master", "already has a master or replicas");
  }

  @Test
  void keysAreAcceptedOnlyOnAMasterThatKeepsThemThroughItsRestart() throws IOException {
    machine.startFreshRedis();
    machine.run("redis-cli", "set", "key", "value");
    machine.run("redis-cli", "config", "set", "save", "");
    assertRefused("redis/replica", "would lose as a replica");
    init("cache --hosts master,replica,third --no-tls --write-safety none");
    assertRefused("cache/master", "saves no data");

    machine.run("redis-cli", "config", "set", "save", "3600 1");

    assertThat(install("cache/master")).contains("Installed.");
  }

  private void init(String line) throws IOException {
    Cli.Outcome outcome = Cli.run(groups, ("init " + line).split(" "));
    assertThat(outcome.status()).as("%s", outcome).isZero();
  }

  @Test
  void anInstalledSupervisorGetsAHelloSecretOnlyWhenInitHasChangedIt() throws IOException {
    String config = "/etc/sentinel-ha/sentinel.conf";
    init("hellos --server bundled --hosts master,replica,third --no-tls");
    install("hellos/master");
    machine.run("sed", "-i", "s/hello-secret .*/hello-secret edited-on-this-machine/", config);
    machine.run("sh", "-c", "echo 'maxclients 77' >>" + config);
    machine.forgetRequests();

    install("hellos/master");
    assertThat(machine.run("cat", config)).contains("edited-on-this-machine");
    assertThat(Service.values()).noneMatch(machine::isRequested);

    init("hellos --replace-hello-secret trust");
    machine.addProgram("sentinel", "echo an earlier release >&2; exit 1");
    assertRefused("hellos/master", "upgrade the package");

    machine.addProgram("sentinel", "exec " + Product.launcher() + " \"$@\"");
    install("hellos/master");
    String next = Files.readString(groups.resolve("hellos/secrets/next-hello-secret")).strip();
    assertThat(machine.run("cat", config))
        .containsOnlyOnce("hello-secret")
        .contains(next, "maxclients 77");
    assertThat(machine.run("stat", "-c", "%a %G", config)).contains("640 sentinel-ha");
    assertThat(Service.values()).filteredOn(machine::isRequested).containsOnly(Service.SUPERVISOR);
  }

  @Test
  void theCleanupRemovesALinkForGood() throws IOException {
    String line = "init linked --hosts master,replica,third --no-tls --source old:6379";
    assertThat(Cli.run(groups, line.split(" ")).status()).isZero();
    install("linked/master");
    assertThat(configuration()).contains("include link.conf", "standby-link");
    machine.run("sh", "-c", "echo source-pass edited >>/etc/sentinel-ha/link.conf");
    assertThat(install("linked/master")).doesNotContain("Restarting");
    assertThat(configuration()).contains("source-pass edited");
    init("linked --source other:6379");
    assertThat(install("linked/master")).contains("Restarting sentinel-ha-proxy");
    assertThat(machine.run("cat", "/etc/sentinel-ha/link.conf")).contains("other:6379");
    machine.addProgram("ssh", "shift 2; exec sh -c \"$*\"");
    machine.addProgram("sudo", "exec \"$@\"");

    LinkRemoval removal = new LinkRemoval(groups.resolve("linked"), "mymaster", List.of("master"));
    removal.removeFiles();
    machine.run("sh", "-c", removal.machineCommands().get(0));
    install("linked/master");

    assertThat(configuration()).doesNotContain("link.conf", "standby-link");
    assertThat(machine.run("stat", "-c", "%a %G", "/etc/sentinel-ha/proxy.conf"))
        .contains("640 sentinel-ha");
    assertThat(groups.resolve("linked/secrets/link.conf")).doesNotExist();
    assertThat(groups.resolve("linked/third/sentinel.conf"))
        .content()
        .doesNotContain("standby-link");
  }

  @Test
  void keysThatOnlyASnapshotHasGetAnAppendOnlyFile() throws IOException {
    machine.startFreshRedis();
    machine.run("redis-cli", "set", "key", "value");

    assertThat(install("redis/master")).contains("to an append-only file", "Installed.");
    assertThat(machine.run("sh", "-c", "cat /var/lib/redis/appendonlydir/*.rdb | grep -ac value"))
        .startsWith("1");
  }

  @Test
  void aCopyIsRemovedOnlyAfterASuccess(@TempDir Path home) throws IOException {
    Path copy = home.resolve("master");
    machine.run("cp", "-rp", "" + groups.resolve("bundled/master"), "" + copy);
    machine.run("touch", "/var/lib/sentinel-ha/earlier");
    assertThatIOException().isThrownBy(() -> install("" + copy));
    machine.run("rm", "/var/lib/sentinel-ha/earlier");

    assertThat(install("" + copy)).contains("Installed.");
    assertThat(copy).doesNotExist();
    install("bundled/master");
    assertThat(groups.resolve("bundled/master/install.sh")).exists();
  }

  @Test
  void aMachineWithoutAServerGetsOnlyAProxy() throws IOException {
    init("web --hosts master,replica,third --proxy-hosts app --no-tls");

    assertThat(install("web/app")).contains("Installed.");
    assertThat(machine.run("cat", "/etc/sentinel-ha/proxy.conf")).contains("bind 127.0.0.1");
    assertThat(Service.values()).filteredOn(machine::isRequested).containsOnly(Service.PROXY);
  }

  @Test
  void aMachineThatOutlivesTheOthersGetsThePresentSupervisorsWithoutARestart() throws IOException {
    init("old --hosts master,replica,third --no-tls");
    install("old/master");
    machine.forgetRequests();

    init("old --hosts fourth,fifth --remove replica,third --master-host master");
    install("old/master");

    for (String file : new String[] {"proxy.conf", "hooks.profile"}) {
      assertThat(machine.run("cat", "/etc/sentinel-ha/" + file))
          .contains("master:26379,fourth:26379,fifth:26379");
    }
    assertThat(Service.values()).noneMatch(machine::isRequested);
  }

  @Test
  void aChangedLevelReachesOnlyThisGroupsSectionOfTheProxyAndOnlyOnce() throws IOException {
    String proxy = "/etc/sentinel-ha/proxy.conf";
    init("level --hosts master,replica,third --no-tls --write-safety guarded");
    Files.writeString(
        groups.resolve("level/master/proxy.conf"), "wait-replicas 0\n", StandardOpenOption.APPEND);
    install("level/master");
    machine.run("sh", "-c", "printf 'master other\\nwait-replicas 7\\n' >>" + proxy);
    machine.forgetRequests();

    init("level --write-safety lossless --master-host master");

    assertThat(install("level/master")).contains("Reloading");
    assertThat(machine.run("cat", proxy))
        .contains("mymaster\nwait-replicas -1", "other\nwait-replicas 7");
    assertThat(machine.run("cat", "/etc/sentinel-ha/sentinel.conf"))
        .contains("mymaster lossless")
        .doesNotContain("guarded");
    assertThat(install("level/master")).doesNotContain("Reloading");
    assertThat(Service.values()).filteredOn(machine::isRequested).containsOnly(Service.SUPERVISOR);
  }

  @Test
  void aPurgeRemovesTheSecretsAndAllowsANewInstallation() throws IOException {
    install("bundled/master");
    assertThat(install("bundled/master")).contains("Already installed");
    machine.run(
        "sh", "-c", "cd /etc/sentinel-ha && touch link.conf source.key && mkdir -p replaced/1");

    // This machine's state directory is a mount point, and /var/log is not its own.
    machine.addProgram("rm", "case $* in */var/l*/sentinel-ha*) ;; *) exec /bin/rm \"$@\" ;; esac");
    machine.run("sh", CheckedCommand.ROOT.resolve("deploy/debian/postrm").toString(), "purge");

    assertThat(machine.run("ls", "-A", "/etc/sentinel-ha")).isEmpty();
    assertThat(install("bundled/master")).contains("Installed.");
  }
}
