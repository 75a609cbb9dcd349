package io.sentinelha.it.setup;

import static io.sentinelha.it.setup.InitializedGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.it.Cli;
import io.sentinelha.it.CountingClient;
import io.sentinelha.it.Product;
import io.sentinelha.it.Waits;
import io.sentinelha.it.setup.Machine.Service;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sets up Redis servers with {@code init}, changes their passwords and authority, and restores a
 * backup. The tests share one group, which takes long to start.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SecuredMaintenanceTest {

  private static final List<String> USERS =
      Soak.choose(
          List.of("app", "proxy", "supervisor"),
          List.of("admin", "app", "proxy", "supervisor", "peer", "replication"));
  private static final List<Service> SERVICES =
      List.of(Service.REDIS, Service.SUPERVISOR, Service.PROXY);

  private final Map<String, String> oldPasswords = new HashMap<>();
  private InitializedGroup group;

  /** The password that the writer logs in with. */
  private volatile String appPassword = "";

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = InitializedGroup.start(directory, "--default-user", "--plain-proxy");
  }

  @AfterAll
  void stop() throws IOException {
    group.close();
  }

  @Test
  @Order(1)
  void theUneditedOutputIsHealthyAndSwitchesOverWithoutErrors() throws Exception {
    InitializedGroupTest.assertHealthy(group);
    InitializedGroupTest.assertSwitchoverGivesNoError(group);
    group.awaitFormed();
    // The check above tried a wrong login on purpose.
    for (Machine machine : group.machines()) {
      call(machine, Service.REDIS, "ACL", "LOG", "RESET");
      call(machine, Service.SUPERVISOR, "ACL", "LOG", "RESET");
    }

    RespValue guard = call(group.master(), Service.REDIS, "CONFIG", "GET", "min-replicas-to-write");
    assertThat(RespClient.toMap(guard)).containsEntry("min-replicas-to-write", "1");
  }

  @Test
  void passwordsChangeUnderWritesWithoutAFailedLoginOrABrokenLink() throws Exception {
    try (CountingClient writer = startWriter()) {
      List<String> links = replicationLinks();
      for (String user : USERS) {
        oldPasswords.put(user, password(user));
        Files.writeString(secret(user), "new-" + user + "\n");
        changePassword(user);
      }
      appPassword = password("app");
      awaitWritesThroughEveryProxy(writer);
      reloadProxies();
      assertThat(replicationLinks()).isEqualTo(links);

      Machine former = group.master();
      succeeds("switchover", NAME);
      awaitWritesThroughEveryProxy(writer);
      assertThat(group.master()).isNotSameAs(former);
    }
    if (Soak.isOn()) {
      crashTheMaster();
    }

    try (CountingClient writer = startWriter()) {
      List<String> links = replicationLinks();
      for (String user : USERS) {
        changePassword(user, "--finish", "--yes");
      }
      awaitWritesThroughEveryProxy(writer);
      assertThat(replicationLinks()).isEqualTo(links);
    }
    assertNoFailedLogin();

    Machine master = group.master();
    Machine replica = group.machines().stream().filter(m -> !m.equals(master)).findAny().get();
    restart(Soak.choose(List.of(replica), group.machines()));
    try (CountingClient writer = startWriter()) {
      awaitWritesThroughEveryProxy(writer);
    }
    assertNoFailedLogin();
    assertOldPasswordsAreRefused();
  }

  /** The clients read the directory's ca.crt for each connection. */
  @Test
  void theAuthorityIsReplacedWithoutItsKeyUnderWritesAndAcrossAFailover() throws Exception {
    group.awaitFormed();
    String old = Files.readString(group.files().resolve("ca.crt"));
    Files.delete(secret("ca.key"));
    Machine former = group.master();
    Machine early = group.machines().stream().filter(m -> !m.equals(former)).findAny().get();

    List<String> switchCommands;
    try (CountingClient writer = startWriter()) {
      install(group.machines(), replaceAuthority("trust"));
      switchCommands = replaceAuthority("switch");
      install(List.of(early), switchCommands);
      assertThat(String.join("\n", finishAuthority().err()))
          .contains("old certificate is still in use", former.address() + ":6379")
          .doesNotContain(early.address() + ":6379");
      awaitWritesThroughEveryProxy(writer);
    }

    // One of the two replicas has a new certificate, and must connect to the other or serve it.
    String count = RespClient.text(call(former, Service.REDIS, "GET", "counter"));
    for (Machine machine : group.machines()) {
      Waits.until(
          "the last write has arrived",
          () -> count.equals(RespClient.text(call(machine, Service.REDIS, "GET", "counter"))));
    }
    crashTheMaster();
    assertThat(RespClient.text(call(group.master(), Service.REDIS, "GET", "counter")))
        .isEqualTo(count);

    try (CountingClient writer = startWriter()) {
      install(group.machines().stream().filter(m -> !m.equals(early)).toList(), switchCommands);
      for (Machine machine : group.machines()) {
        Waits.until("the supervisor has its new certificate", () -> hasNewCertificate(machine));
      }
      install(group.machines(), replaceAuthority("finish"));
      awaitWritesThroughEveryProxy(writer);
    }

    restart(group.machines());
    try (CountingClient writer = startWriter()) {
      awaitWritesThroughEveryProxy(writer);
    }
    String trusted = Files.readString(group.files().resolve("ca.crt"));
    assertThat(trusted).containsOnlyOnce("BEGIN").doesNotContain(old);
    for (Machine machine : group.machines()) {
      assertThat(machine.run("cat", "/etc/redis/ca.crt", "/etc/sentinel-ha/ca.crt").strip())
          .isEqualTo((trusted + trusted).strip());
    }
  }

  /** Takes a step, and returns the printed commands that make Redis load its files. */
  private List<String> replaceAuthority(String step) throws IOException {
    return succeeds("init", group.files().toString(), "--replace-authority", step).out().stream()
        .filter(line -> line.startsWith("  sentinel call "))
        .map(line -> line.substring("  sentinel ".length()))
        .toList();
  }

  private Cli.Outcome finishAuthority() throws IOException {
    return group.sentinel("init", group.files().toString(), "--replace-authority", "finish");
  }

  /** The signal spares the wait until a proxy notices the files, which it does not always log. */
  private void install(List<Machine> machines, List<String> commands) throws Exception {
    for (Machine machine : machines) {
      machine.run("sh", group.files().resolve(machine.address()).resolve("install.sh").toString());
      reloadProxy(machine);
      for (String command : commands) {
        if (command.contains(machine.address() + ":")) {
          succeeds(command.split(" "));
        }
      }
    }
  }

  private boolean hasNewCertificate(Machine machine) throws IOException {
    Path file = group.files().resolve(machine.address()).resolve("node.crt");
    try (Socket plain = machine.connect(Service.SUPERVISOR);
        InputStream issued = Files.newInputStream(file)) {
      SSLSocketFactory tls = GroupAuthority.trust(group.files()).getSocketFactory();
      SSLSocket socket = (SSLSocket) tls.createSocket(plain, machine.address(), 0, true);
      return socket
          .getSession()
          .getPeerCertificates()[0]
          .equals(CertificateFactory.getInstance("X.509").generateCertificate(issued));
    } catch (CertificateException e) {
      throw new IOException(e);
    }
  }

  @Test
  void theLinkOfAnotherGroupGetsAUserThatEveryProcessSaves() throws IOException {
    group.awaitFormed();
    String supervisors =
        String.join(",", group.machines().stream().map(m -> m.address() + ":26379").toList());
    String line =
        "init standby --hosts a,b,c --no-tls --add-source-user --source-profile group/profile"
            + " --source-master %s --source %s".formatted(NAME, supervisors);

    assertThat(succeeds(line.split(" ")).err()).isEmpty();

    Path link = group.files().resolveSibling("standby/a/link.conf");
    for (Machine machine : group.machines()) {
      try (RespClient server = group.connect(machine, Service.REDIS, "admin");
          RespClient supervisor = group.connect(machine, Service.SUPERVISOR, "admin")) {
        LinkUserTest.assertLinkUser(server, "servers:", link);
        LinkUserTest.assertLinkUser(supervisor, "Sentinels:", link);
      }
      assertThat(machine.run("grep", "-rl", "link-", "/etc/redis", "/var/lib/sentinel-ha"))
          .contains("redis.conf", "state.json");
    }
  }

  @Test
  void aMachineIsAddedOnlyWithTheHelloSecretOfTheRunningGroup() throws IOException {
    group.awaitFormed();
    String[] add = "init group --hosts 198.18.0.99 --dry-run".split(" ");
    Path away = Files.move(secret("hello-secret"), secret("away"));
    try {
      assertThat(String.join("\n", group.sentinel(add).err())).contains("hellos do not match");
    } finally {
      Files.move(away, secret("hello-secret"));
    }

    succeeds(add);
  }

  @Test
  void aNewMachineGetsThePresentUsersAndSettings() throws IOException {
    group.awaitFormed();
    String password = secret("app").toString();
    succeeds("set-user", NAME, "billing", "on", "~bill:*", "+get", "--new-password-file", password);
    succeeds("set-server", NAME, "maxmemory", "321mb", "--yes");
    Path copy = group.files().resolveSibling("grown");
    group.master().run("cp", "-a", group.files().toString(), copy.toString());

    succeeds("init", "grown", "--hosts", "198.18.0.98");

    assertThat(group.master().run("grep", "-rh", "", copy.resolve("198.18.0.98").toString()))
        .containsPattern("user billing on .*~bill:\\*")
        .containsPattern("maxmemory \"?" + 321 * 1024 * 1024);
  }

  @Test
  void aPersonalLoginIsNamedInTheHistoryUntilItIsRemoved() throws IOException {
    group.awaitFormed();
    succeeds("add-operator", NAME, "alice", "alice.profile");
    call(group.machines().get(2), Service.SUPERVISOR, "ACL", "DELUSER", "alice");
    succeeds("add-operator", NAME, "alice", "alice.profile"); // It completes what is missing.

    succeeds("switchover", NAME, "--profile", "alice.profile");

    group.awaitFormed();
    assertThat(String.join("\n", succeeds("explain").out())).contains("alice at ");
    succeeds("remove-user", NAME, "alice", "--yes");
    // As on a supervisor that was down meanwhile.
    call(group.machines().get(2), Service.SUPERVISOR, "ACL", "SETUSER", "alice", "on", "+@all");
    succeeds("remove-user", NAME, "alice", "--yes");
    for (Machine machine : group.machines()) {
      for (Service service : List.of(Service.REDIS, Service.SUPERVISOR)) {
        assertThat(RespClient.elements(call(machine, service, "ACL", "USERS")))
            .extracting(RespClient::text)
            .contains("admin")
            .doesNotContain("alice");
      }
    }
  }

  @Test
  void aLocalClientNeedsOnlyAPasswordAndCannotAdminister() throws IOException {
    Machine machine = group.machines().get(1);
    String client = "REDISCLI_AUTH=" + password("default") + " redis-cli -p 7378 ";

    assertThat(machine.run("sh", "-c", client + "set plain 1")).contains("OK");
    assertThat(machine.run("sh", "-c", client + "config get dir")).contains("NOPERM");
    assertThat(machine.run("redis-cli", "-p", "7378", "get", "plain")).contains("NOAUTH");
    assertThat(machine.run("sh", "-c", client + "-h " + machine.address() + " ping 2>&1 || :"))
        .contains("Connection refused");
  }

  @Test
  void aBackupIsRestoredOnEveryNode() throws IOException {
    String large = "0123456789".repeat(10_000);
    call(group.master(), Service.REDIS, "MSET", "kept", large, "changed", "before");
    succeeds("backup", NAME, "backup.rdb");
    call(group.master(), Service.REDIS, "MSET", "changed", "after", "added", "1");

    succeeds("restore", NAME, "backup.rdb", "--replace", "--yes");

    for (Machine machine : group.machines()) {
      RespValue values = call(machine, Service.REDIS, "MGET", "kept", "changed", "added");
      assertThat(RespClient.elements(values).stream().map(RespClient::text))
          .containsExactly(large, "before", "");
    }
  }

  @Test
  void theHooksSwitchOverAndThenStartTheFormerMasterAsAReplica() throws IOException {
    group.awaitFormed();
    Machine former = group.master();

    hook(former, "stop");
    former.kill(Service.REDIS);
    Machine next = group.master();

    assertThat(RespClient.text(call(next, Service.REDIS, "SET", "key", "1"))).isEqualTo("OK");
    assertThat(hook(former, "start", "--config=/etc/redis/redis.conf"))
        .endsWith("replicaof 127.0.0.1 0");
    former.startRedisWithHook();
    group.awaitFormed();
  }

  @Test
  void theStartHookOfACloneRefusesToSpeakForTheOriginal() throws IOException {
    group.awaitFormed();
    Machine original = group.master();
    Machine clone =
        group.machines().stream().filter(m -> !m.equals(original)).findFirst().orElseThrow();

    assertThatIOException()
        .isThrownBy(() ->
            clone.run(
                "%s hook start %s --node %s:6379 --config /etc/redis/redis.conf --profile /etc/sentinel-ha/hooks.profile"
                    .formatted(Product.launcher(), NAME, original.address())
                    .split(" ")))
        .withMessageContaining("is not this machine's address");
  }

  /** Logs in to each proxy in turn. */
  private CountingClient startWriter() throws IOException {
    appPassword = password("app");
    List<Machine> machines = group.machines();
    return CountingClient.reconnecting(
        n -> group.connect(machines.get(n % machines.size()), Service.PROXY, "app", appPassword));
  }

  /** Afterwards, no connection from before the call is left. */
  private void awaitWritesThroughEveryProxy(CountingClient writer) {
    writer.awaitBatches(group.machines().size() + 1);
  }

  private static String hook(Machine machine, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Product.launcher(), "hook"));
    command.addAll(List.of(arguments));
    command.addAll(List.of(NAME, "--node", machine.address() + ":6379"));
    command.add("--profile=/etc/sentinel-ha/hooks.profile");
    return machine.run(command.toArray(String[]::new)).strip();
  }

  private void changePassword(String user, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("change-password", NAME, user));
    command.addAll(List.of("--new-password-file", secret(user).toString()));
    command.addAll(List.of(options));
    succeeds(command.toArray(String[]::new));
  }

  private void reloadProxies() throws IOException, InterruptedException {
    String edit = "s/^(masterauth|sentinel-pass) .*/\\1 " + password("proxy") + "/";
    for (Machine machine : group.machines()) {
      machine.run("sed", "-Ei", edit, "/etc/sentinel-ha/proxy.conf");
      reloadProxy(machine);
    }
  }

  private static void reloadProxy(Machine machine) throws IOException, InterruptedException {
    int logged = machine.log(Service.PROXY).length();
    machine.reload(Service.PROXY);
    Waits.until(
        "the proxy has reloaded",
        () -> machine.log(Service.PROXY).indexOf("Reloaded", logged) >= 0);
  }

  private void crashTheMaster() throws IOException {
    group.awaitFormed();
    assertNoFailedLogin(); // The crash erases the master's log.
    Machine former = group.master();
    former.kill(Service.REDIS);
    Waits.until("another master is elected", () -> !group.master().equals(former));
    former.start(Service.REDIS);
    group.awaitFormed();
  }

  private void restart(List<Machine> machines) throws IOException {
    for (Machine machine : machines) {
      call(machine, Service.REDIS, "SAVE");
      machine.kill(Service.PROXY);
      machine.kill(Service.SUPERVISOR);
    }
    machines.forEach(machine -> machine.kill(Service.REDIS));
    for (Service service : SERVICES) {
      for (Machine machine : machines) {
        machine.start(service);
      }
      machines.forEach(machine -> machine.awaitListening(service));
    }
    group.awaitFormed();
  }

  /** The IDs of the replicas' connections, which change if a link breaks. */
  private List<String> replicationLinks() throws IOException {
    RespValue clients = call(group.master(), Service.REDIS, "CLIENT", "LIST", "TYPE", "replica");
    List<String> ids =
        RespClient.text(clients).lines().map(l -> l.split(" ", 2)[0]).sorted().toList();
    assertThat(ids).hasSize(group.machines().size() - 1);
    return ids;
  }

  private void assertNoFailedLogin() throws IOException {
    for (Machine machine : group.machines()) {
      for (Service service : List.of(Service.REDIS, Service.SUPERVISOR)) {
        Stream<Map<String, String>> denials =
            RespClient.elements(call(machine, service, "ACL", "LOG", "128")).stream()
                .map(RespClient::toMap);
        assertThat(denials)
            .as("%s on %s", service, machine.address())
            .noneMatch(denial -> "auth".equals(denial.get("reason")));
      }
    }
  }

  private void assertOldPasswordsAreRefused() {
    for (Machine machine : group.machines()) {
      for (Service service : List.of(Service.REDIS, Service.SUPERVISOR)) {
        oldPasswords.forEach((user, old) ->
            assertThatIOException()
                .isThrownBy(() -> group.connect(machine, service, user, old).close())
                .withMessageContaining("WRONGPASS"));
      }
    }
  }

  private RespValue call(Machine machine, Service service, String... command) throws IOException {
    try (RespClient client = group.connect(machine, service, "admin")) {
      RespValue reply = client.call(command);
      assertThat(reply).isNotInstanceOf(RespValue.ErrorReply.class);
      return reply;
    }
  }

  private Cli.Outcome succeeds(String... command) throws IOException {
    Cli.Outcome outcome = group.sentinel(command);
    assertThat(outcome.status()).as("%s: %s", List.of(command), outcome).isZero();
    return outcome;
  }

  private Path secret(String user) {
    return group.files().resolve("secrets").resolve(user);
  }

  private String password(String user) throws IOException {
    return Files.readString(secret(user)).strip();
  }
}
