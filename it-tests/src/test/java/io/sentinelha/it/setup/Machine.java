package io.sentinelha.it.setup;

import static java.util.Objects.requireNonNull;

import io.sentinelha.group.Await;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.Product;
import io.sentinelha.it.Waits;
import io.sentinelha.testkit.ChildProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Imitates a machine that has the Debian packages: a network namespace with its own /etc and
 * /var/lib. This class takes the place of systemd, and runs the services as root.
 */
public final class Machine implements AutoCloseable {

  /** A unit of the packages, with its file in {@code deploy}, in the order in which they start. */
  public enum Service {
    REDIS("redis-server", "", 6379),
    SERVER("sentinel-ha-server", "sentinel-server.service", 6379),
    SUPERVISOR("sentinel-ha", "sentinel.service", 26379),
    PROXY("sentinel-ha-proxy", "sentinel-proxy.service", 7379);

    private final String unit;
    private final String file;
    private final int port;

    Service(String unit, String file, int port) {
      this.unit = unit;
      this.file = file;
      this.port = port;
    }
  }

  /** A group starts nine JVMs, which is slow on a busy machine. */
  static final int START_MILLIS = 180_000;

  /** The namespaces, and with them all files, last until this script's standard input ends. */
  private static final String BOOT =
      """
      mkdir layers
      mount -t tmpfs tmpfs layers
      for top in etc var/lib; do
        mkdir -p layers/$top/upper layers/$top/work
        mount -t overlay -o "lowerdir=/$top,upperdir=layers/$top/upper,workdir=layers/$top/work" overlay /$top
      done
      for own in /etc/redis /etc/sentinel-ha /var/lib/redis /var/lib/sentinel-ha /var/lib/sentinel-ha-server; do
        mkdir -p $own
        mount -t tmpfs tmpfs $own
      done
      printf '%s\\n' redis:x:60001: sentinel-ha:x:60002: >>/etc/group
      printf '%s\\n' 'bind 127.0.0.1 -::1' 'protected-mode yes' 'port 6379' 'dir /var/lib/redis' \\
        'repl-diskless-sync-delay 0' >/etc/redis/redis.conf
      touch /etc/sentinel-ha/sentinel.conf
      mkdir bin
      echo booted
      read -r _
      """;

  /** Keeps each fact as a file, such as "is-active.redis-server" or "restart.sentinel-ha". */
  private static final String SYSTEMCTL =
      """
      for unit; do :; done
      fact=${0%/*}/../$1.$unit
      case $1 in is-*) [ -e "$fact" ] ;; *) touch "$fact" ;; esac
      """;

  /** As {@code ProtectSystem=strict} in the units does. */
  private static final String READ_ONLY =
      "mount -o bind,ro /etc/sentinel-ha /etc/sentinel-ha && exec \"$@\"";

  private final NamespaceNetwork.Host host;
  private final Path directory;
  private final Process namespaces;
  private final Map<Service, ChildProcess> processes = new EnumMap<>(Service.class);

  public Machine(NamespaceNetwork.Host host, Path directory) throws IOException {
    this.host = host;
    this.directory = Files.createDirectories(directory);
    // "ip netns exec" also creates a mount namespace, from which no mount propagates.
    namespaces =
        new ProcessBuilder("ip", "netns", "exec", host.namespace(), "sh", "-ec", BOOT)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String line = namespaces.inputReader().readLine();
    if (!"booted".equals(line)) {
      namespaces.destroyForcibly();
      throw new IOException("cannot mount the directories of " + address() + ": " + line);
    }
    addProgram("systemctl", SYSTEMCTL);
  }

  /** Puts a shell script first on the machine's PATH. */
  void addProgram(String name, String script) throws IOException {
    Path file = Files.writeString(directory.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Makes {@code systemctl is-active} or {@code is-enabled} succeed for the unit. */
  void markUnit(String query, String unit) throws IOException {
    Files.writeString(directory.resolve(query + "." + unit), "");
  }

  /** Starts Redis with the package's configuration, as Debian does when it installs the package. */
  void startFreshRedis() throws IOException {
    start(Service.REDIS);
    markUnit("is-active", Service.REDIS.unit);
    Waits.until("Redis answers", () -> run("redis-cli", "ping").contains("PONG"));
  }

  /** The address by which the other machines know this one. */
  public String address() {
    return host.inside();
  }

  /** Runs a command on this machine, and returns its output. It must exit with status 0. */
  public String run(String... command) throws IOException {
    return CheckedCommand.run(directory, inside(List.of(command)).toArray(String[]::new));
  }

  /** The command line that runs a command on this machine, without a further process. */
  public List<String> inside(List<String> command) {
    List<String> all = new ArrayList<>(List.of("nsenter", "-m", "-n", "-t"));
    all.add(Long.toString(namespaces.pid()));
    all.addAll(List.of("env", "PATH=" + directory.resolve("bin") + ":" + System.getenv("PATH")));
    all.addAll(command);
    return all;
  }

  /** Whether a script on this machine has asked systemd to restart the service. */
  boolean isRequested(Service service) {
    return Files.exists(directory.resolve("restart." + service.unit));
  }

  void forgetRequests() throws IOException {
    for (Service service : Service.values()) {
      Files.deleteIfExists(directory.resolve("restart." + service.unit));
    }
  }

  /** Starts a service, or kills and starts it, without waiting for its port. */
  public void start(Service service) throws IOException {
    kill(service);
    processes.put(service, ChildProcess.start(directory, inside(commandOf(service))));
  }

  /** Kills Redis, and starts it in the role that the installed start hook prints. */
  public void startRedisWithHook() throws IOException {
    kill(Service.REDIS);
    String script =
        """
        hook=$(grep -o 'hook start [^)]*' /etc/systemd/system/redis-server.service.d/*.conf) &&
          role=$(eval '"$0"' "$hook") && exec redis-server /etc/redis/redis.conf --$role
        """;
    processes.put(
        Service.REDIS,
        ChildProcess.start(directory, inside(List.of("sh", "-c", script, Product.launcher()))));
  }

  private static List<String> commandOf(Service service) throws IOException {
    if (service == Service.REDIS) {
      return List.of("redis-server", "/etc/redis/redis.conf");
    }
    String prefix = "ExecStart=/opt/sentinel-ha/bin/sentinel ";
    List<String> command =
        new ArrayList<>(List.of("unshare", "-m", "sh", "-c", READ_ONLY, "sh", Product.launcher()));
    for (String line : Files.readAllLines(CheckedCommand.ROOT.resolve("deploy/" + service.file))) {
      if (line.startsWith(prefix)) {
        command.addAll(List.of(line.substring(prefix.length()).split(" ", -1)));
      }
    }
    return List.copyOf(command);
  }

  /** Sends SIGHUP, as {@code systemctl reload} does. */
  public void reload(Service service) throws IOException, InterruptedException {
    requireNonNull(processes.get(service)).signal("HUP");
  }

  public void kill(Service service) {
    ChildProcess process = processes.get(service);
    if (process != null) {
      process.close();
    }
  }

  /** Waits until the service listens on the machine's network. */
  public void awaitListening(Service service) {
    Await.until(
        service.unit + " listens on " + address(),
        START_MILLIS,
        () -> {
          try (Socket socket = connect(service)) {
            return socket.isConnected();
          } catch (IOException e) {
            throw new IOException(log(service), e);
          }
        });
  }

  public Socket connect(Service service) throws IOException {
    return new Socket(host.outside(), service.port);
  }

  /** The output of the service since its last start. */
  public String log(Service service) throws IOException {
    ChildProcess process = processes.get(service);
    return process == null ? "" : process.output();
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::close);
    namespaces.destroyForcibly().onExit().join();
  }
}
