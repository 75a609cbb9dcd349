package io.sentinelha.cli.remedy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.cli.CliResult;
import io.sentinelha.cli.Daemon;
import io.sentinelha.cli.SupervisedGroup;
import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The group of one case. Its name, its password and the path of its profile all need quotes in a
 * shell.
 */
final class RemedyGroup extends SupervisedGroup {

  static final String PASSWORD = "pa$$;w*rd";

  private static final Duration PATIENCE =
      Duration.ofSeconds(Integer.getInteger("remedies.seconds", 120));

  final Set<FindingCode> ended = EnumSet.noneOf(FindingCode.class);

  boolean hasPaused;

  private final Path profile;

  RemedyGroup(Path directory) throws IOException {
    super(directory);
    name = "-it's;$HOME&(é)";
    login = List.of(PASSWORD);
    // The supervisors find each other sooner.
    timers += " publish-period 500 info-period 1000";
    serverLines.addAll(
        List.of("repl-ping-replica-period 1", "requirepass " + PASSWORD, "masterauth " + PASSWORD));
    settings.add("auth-pass " + PASSWORD);
    this.profile = Files.createTempFile(directory, "Jo's $saved ", " login");
    Files.write(profile, List.of("server-password " + PASSWORD));
  }

  static void eventually(Shown.Action check) {
    await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(400))
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(check::run);
  }

  /** Gives all daemons TLS with client certificates, and returns their authority. */
  TestAuthority useTls() throws Exception {
    TestAuthority root = TestAuthority.root(directory, "root", "IP:127.0.0.1", "DNS:db.test");
    authority = Optional.of(root);
    addToProfile(
        "cacert " + root.certificateFile(),
        "cert " + root.certificateFile(),
        "key " + root.keyFile());
    return root;
  }

  void addToProfile(String... lines) throws IOException {
    Files.writeString(profile, Files.readString(profile) + String.join("\n", lines) + "\n");
  }

  /** Lets the supervisors log in to the servers as the standard user. */
  void useSupervisorUser() {
    serverLines.add(
        "user supervisor on >%s %s"
            .formatted(PASSWORD, StandardUser.SUPERVISOR.rulesOnDataNodes(false)));
    settings.add("auth-user supervisor");
  }

  /** Starts three servers and one supervisor. */
  void start() throws Exception {
    start(3, 1);
  }

  Daemon newProxy() throws IOException {
    return newDaemon(Daemon.PROXY)
        .with(
            "master " + quotedName(),
            "sentinels " + supervisor(0).address(),
            "masterauth " + PASSWORD,
            "io-threads 1",
            "server-timeout 60000");
  }

  void onServers(String... commands) throws Exception {
    for (Daemon server : servers) {
      server.send(commands);
    }
  }

  /** Sends SENTINEL SET to every supervisor. */
  void set(String settingsAndValues) throws Exception {
    for (Daemon supervisor : supervisors) {
      supervisor.send("SENTINEL SET " + name + " " + settingsAndValues);
    }
  }

  private CliResult withProfile(Stream<String> words) {
    return CliResult.of(
        Stream.concat(
                words, Stream.of("-h", supervisor(0).address(), "--profile", profile.toString()))
            .toArray(String[]::new));
  }

  CliResult doctor(String... options) {
    return withProfile(Stream.concat(Stream.of("doctor"), Stream.of(options)));
  }

  /** Runs a command for this master, whose words are separated by spaces. */
  CliResult attempt(String line) {
    return withProfile(Stream.of((line + " --master=" + name).split(" ")));
  }

  void run(String line) {
    CliResult result = attempt(line);
    assertThat(result.status()).as("%s: %s", line, result).isZero();
  }

  void awaitHealthy() {
    eventually(() -> run("status"));
  }

  /** For a finding that begins or ends only after minutes. */
  void awaitSlowly(FindingCode code, boolean isShown) {
    await()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofSeconds(10))
        .atMost(Duration.ofMinutes(15))
        .until(() -> doctor("--json").out().contains(code.wireName()) == isShown);
  }

  void pause() {
    hasPaused = true;
    run("pause --for 1h");
  }

  Shown see(FindingCode code) {
    return see(code, "");
  }

  Shown see(FindingCode code, String text) {
    return new Shown(this, code, text);
  }
}
