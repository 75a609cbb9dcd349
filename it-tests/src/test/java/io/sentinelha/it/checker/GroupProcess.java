package io.sentinelha.it.checker;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A data server, a supervisor or a proxy in a network namespace. It keeps its files over restarts.
 */
final class GroupProcess {

  static final int SERVER_PORT = 6379;

  enum Kind {
    SERVER(SERVER_PORT),
    SUPERVISOR(26379),
    PROXY(7379);

    private final int port;

    Kind(int port) {
      this.port = port;
    }
  }

  private static final int SHUTDOWN_SECONDS = 60;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final NamespaceNetwork network;
  private volatile NamespaceNetwork.Host host;
  private final Kind kind;
  private final int index;
  private final Deployment deployment;
  private final String name;
  private final Path directory;
  private Implementation implementation;

  /** Null while the checker has stopped it. */
  private volatile @Nullable ServerProcess process;

  /** Kept between calls, because polling would otherwise cost a TLS handshake each time. */
  private final AtomicReference<@Nullable RespClient> idleConnection = new AtomicReference<>();

  private boolean paused;
  private boolean closed;
  private boolean hasRun;

  GroupProcess(
      NamespaceNetwork network,
      NamespaceNetwork.Host host,
      Kind kind,
      int index,
      Path groupDirectory,
      GroupSpec spec)
      throws IOException {
    this.network = network;
    this.host = host;
    this.kind = kind;
    this.name = kind.name().toLowerCase(Locale.ROOT) + index;
    this.directory = Files.createDirectories(groupDirectory.toAbsolutePath().resolve(name));
    this.index = index;
    this.deployment = spec.deployment();
    this.implementation = spec.implementation();
  }

  String name() {
    return name;
  }

  Kind kind() {
    return kind;
  }

  int index() {
    return index;
  }

  Path directory() {
    return directory;
  }

  long pid() {
    ServerProcess running = process;
    if (running == null) {
      throw new IllegalStateException(name + " is not running");
    }
    return running.pid();
  }

  NamespaceNetwork.Host host() {
    return host;
  }

  String namespace() {
    return host.namespace();
  }

  /** The address that the other processes use; partitions apply to this one. */
  String address() {
    return host.inside();
  }

  /** The address at which this JVM reaches it, whatever is partitioned. */
  String outsideAddress() {
    return host.outside();
  }

  int port() {
    return kind.port;
  }

  String endpoint() {
    return address() + ":" + port();
  }

  Implementation implementation() {
    return implementation;
  }

  /** Connects over a separate link that no partition affects. */
  RespClient connect() throws IOException {
    return deployment.connect(host.outside(), port());
  }

  int replyMillis() {
    return deployment.replyMillis();
  }

  /** Sends a command that is safe to repeat. */
  RespValue call(String... command) throws IOException {
    RespClient idle = idleConnection.getAndSet(null);
    RespClient client = idle == null ? connect() : idle;
    try {
      client.send(command);
      RespValue reply = client.receive(2 * replyMillis());
      keepIdle(client);
      return reply;
    } catch (IOException e) {
      client.close();
      if (idle == null || e instanceof SocketTimeoutException) {
        throw e;
      }
      return call(command); // A restart or a role change has closed the idle connection.
    }
  }

  private void keepIdle(@Nullable RespClient client) {
    RespClient replaced = idleConnection.getAndSet(client);
    if (replaced != null) {
      replaced.close();
    }
  }

  void configure(NamespaceGroup group, List<String> directives) throws IOException {
    List<String> lines = new ArrayList<>(deployment.directives(this, group));
    lines.add("bind *");
    if (kind != Kind.PROXY) {
      lines.addAll(List.of("dir \"" + directory + "\"", "protected-mode no"));
    }
    lines.addAll(directives);
    Files.write(conf(), deployment.configuration(this, lines));
  }

  /** Adds a line to its configuration, for the next start. */
  void addDirective(String line) throws IOException {
    Files.write(conf(), List.of(line), StandardOpenOption.APPEND);
  }

  /** Gives a stopped process another address. */
  void moveTo(NamespaceNetwork.Host other) {
    keepIdle(null);
    host = other;
  }

  /** Deletes the files of a stopped process, except for its configuration and log. */
  void eraseDisk() throws IOException {
    List<Path> kept = List.of(directory, conf(), directory.resolve(name + ".out"));
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!kept.contains(file)) {
          Files.delete(file);
        }
      }
    }
  }

  /** A field of INFO, or an empty string if it is absent. */
  String info(String field) throws IOException {
    return RespClient.info(call("INFO")).getOrDefault(field, "");
  }

  Path conf() {
    return directory.resolve(name + ".conf");
  }

  /** Starts it unless it is running, without waiting for it. */
  synchronized void start() throws IOException {
    if (closed) {
      throw new IllegalStateException("the run was interrupted");
    }
    if (process == null) {
      List<String> command =
          switch (kind) {
            case SERVER -> implementation.serverCommand(conf());
            case SUPERVISOR -> implementation.supervisorCommand(conf());
            case PROXY -> implementation.proxyCommand(conf());
          };
      if (hasRun && kind == Kind.SERVER) {
        command = deployment.restartCommand(this, command);
      }
      hasRun = true;
      process = network.start(host, command, directory, name, port());
    }
  }

  /**
   * Waits until it answers PING.
   *
   * @throws IllegalStateException if it has exited on its own, or does not answer
   */
  void awaitReady() throws InterruptedException {
    if (!Polling.until(START_TIMEOUT, this::answersPing)) {
      throw new IllegalStateException(name + " does not answer PING; see " + directory);
    }
  }

  private boolean answersPing() throws IOException {
    requireNoCrash();
    return !RespClient.text(call("PING")).startsWith("LOADING");
  }

  private void requireNoCrash() {
    ServerProcess running = process;
    if (running != null && !running.isAlive()) {
      process = null;
      paused = false;
      throw new IllegalStateException(name + " exited unexpectedly; see " + directory);
    }
  }

  /** Sends SIGKILL, unless it is stopped already. */
  void kill() throws InterruptedException {
    killAtOnce(List.of(this));
  }

  /** Sends all signals before it waits for the first exit. */
  static void killAtOnce(List<GroupProcess> victims) throws InterruptedException {
    List<ServerProcess> running = victims.stream().flatMap(v -> v.release().stream()).toList();
    running.forEach(ServerProcess::killNow);
    for (ServerProcess victim : running) {
      victim.kill();
    }
  }

  /** Sends SHUTDOWN and waits for the exit. */
  void shutDown() throws IOException, InterruptedException {
    try (RespClient client = connect()) {
      ServerProcess running = release().orElseThrow();
      client.send("SHUTDOWN");
      running.waitForEnd(SHUTDOWN_SECONDS);
    }
  }

  /** Marks it as stopped, and returns the process that the caller must end. */
  private Optional<ServerProcess> release() {
    requireNoCrash();
    Optional<ServerProcess> running = Optional.ofNullable(process);
    process = null;
    paused = false;
    return running;
  }

  /** Sends SIGSTOP, unless it is stopped. */
  void pause() throws IOException, InterruptedException {
    requireNoCrash();
    ServerProcess running = process;
    if (running != null) {
      running.pause();
      paused = true;
    }
  }

  void resume() throws IOException, InterruptedException {
    ServerProcess running = process;
    if (running != null && paused) {
      running.resume();
      paused = false;
    }
  }

  /** Shuts it down with SIGTERM and starts another implementation on the same files. */
  void upgradeTo(Implementation next) throws IOException, InterruptedException {
    requireNoCrash();
    ServerProcess running = process;
    if (running != null) {
      running.terminate(SHUTDOWN_SECONDS);
      process = null;
    }
    implementation = next;
    Files.write(conf(), deployment.upgradedDirectives(this, Files.readAllLines(conf())));
    start();
  }

  /** Kills it for good. A shutdown hook calls this while the fault schedule is still running. */
  synchronized void close() {
    closed = true;
    keepIdle(null);
    ServerProcess running = process;
    if (running != null) {
      running.close();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
