package io.sentinelha.it.checker.power;

import static java.util.stream.Collectors.joining;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.power.SystemdUnit.UnitHooks;
import io.sentinelha.it.setup.Machine;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files and commands of one side's machines.
 *
 * @param files the directory that {@code sentinel init} wrote
 * @param isReference whether redis-sentinel and the plain unit replace the supervisor and the hooks
 */
record Installation(PowerSchedule schedule, Path launcher, Path files, boolean isReference) {

  static final String GROUP = "mymaster";

  /** The addresses that every {@code NamespaceNetwork} gives to its first three hosts. */
  private static final String HOSTS = "198.18.0.1,198.18.0.2,198.18.0.3";

  private static final String SUPERVISOR_CONFIG = "/etc/sentinel-ha/sentinel.conf";

  /** Arguments: the machine's files, the server's name, its lines, and those of the supervisor. */
  private static final String INSTALL =
      """
      cp "$1"/* /etc/sentinel-ha
      mkdir -p /etc/$2
      [ $2 = redis ] || cp /etc/redis/redis.conf /etc/$2/$2.conf
      [ ! -f "$1/ca.crt" ] || cp "$1/ca.crt" "$1/node.crt" "$1/node.key" /etc/$2
      cat "$3" >>/etc/$2/$2.conf
      install -m 600 "$4" /etc/sentinel-ha/sentinel.conf
      """;

  void runInit() throws IOException {
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "init", files.toString()));
    // No proxy runs in either case: the client confirms its own writes with WAIT.
    command.add(schedule.isLossless() ? "--write-safety=lossless" : "--no-proxy");
    command.addAll(List.of("--hosts", HOSTS, "--server", serverName()));
    if (!schedule.tls()) {
      command.add("--no-tls");
    }
    CheckedCommand.run(CheckedCommand.ROOT, command.toArray(String[]::new));
  }

  /** Puts the files where {@code install.sh} does, by way of copies in the given directory. */
  void install(Machine machine, Path directory) throws IOException {
    Path own = files.resolve(machine.address());
    String server = serverLines(Files.readString(own.resolve(serverName() + ".conf")));
    String supervisor = supervisorLines(Files.readString(own.resolve("sentinel.conf")));
    machine.run(
        "sh",
        "-ec",
        INSTALL,
        "sh",
        own.toString(),
        serverName(),
        Files.writeString(directory.resolve("server.conf"), server).toString(),
        Files.writeString(directory.resolve("sentinel.conf"), supervisor).toString());
  }

  private String serverLines(String generated) {
    // The schedule decides when snapshots are taken, apart from the one at a shutdown.
    String persistence =
        "save 3600 1\n" + (schedule.appendOnly() ? "appendonly yes\nappendfsync always\n" : "");
    if (!isReference) {
      return persistence + generated;
    }
    return persistence + generated.replaceAll("(?m)^user default .*$", "protected-mode no");
  }

  private String supervisorLines(String generated) throws IOException {
    if (!isReference) {
      return generated;
    }
    String shared = "(port|tls-\\S+|sentinel (announce-ip|monitor|down-after-milliseconds)) .*";
    // With init's timeout, redis-sentinel would take minutes to repeat a split election.
    return generated.lines().filter(line -> line.matches(shared)).collect(joining("\n", "", "\n"))
        + "protected-mode no\n"
        + "sentinel failover-timeout %s 10000\n".formatted(GROUP)
        + "sentinel auth-user %s admin\n".formatted(GROUP)
        + "sentinel auth-pass %s %s\n".formatted(GROUP, password("admin"));
  }

  String password(String user) throws IOException {
    return Files.readString(files.resolve("secrets").resolve(user)).strip();
  }

  private String serverName() {
    return schedule.server() == ServerBinary.VALKEY_9 ? "valkey" : "redis";
  }

  List<String> serverCommand() {
    return List.of(schedule.server().path(), "/etc/%s/%1$s.conf".formatted(serverName()));
  }

  List<String> supervisorCommand() {
    return isReference
        ? List.of(schedule.server().path(), SUPERVISOR_CONFIG, "--sentinel")
        : List.of(
            launcher.toString(), "run", "--state-dir", "/var/lib/sentinel-ha", SUPERVISOR_CONFIG);
  }

  UnitHooks hooks(Machine machine) throws IOException {
    if (isReference) {
      return UnitHooks.NONE;
    }
    DropInHooks hooks =
        DropInHooks.parse(Files.readString(files.resolve(machine.address()).resolve("hooks.conf")));
    String exec = "exec '" + launcher.toString().replace("'", "'\\''") + "' ";
    return new UnitHooks(Optional.of(exec + hooks.start()), Optional.of(exec + hooks.stop()));
  }
}
