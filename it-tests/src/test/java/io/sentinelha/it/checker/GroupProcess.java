package io.sentinelha.it.checker;

import io.sentinelha.bench.supervisor.NamespaceNetwork;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

  private static final int CONNECT_MILLIS = 500;
  private static final int SHUTDOWN_SECONDS = 60;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final NamespaceNetwork network;
  private final NamespaceNetwork.Host host;
  private final Kind kind;
  private final String name;
  private final Path directory;
  private Implementation implementation;

  /** Null while the checker has stopped it. */
  private volatile @Nullable ServerProcess process;

  private boolean paused;
  private boolean closed;

  GroupProcess(
      NamespaceNetwork network,
      NamespaceNetwork.Host host,
      Kind kind,
      int index,
      Path groupDirectory,
      Implementation implementation)
      throws IOException {
    this.network = network;
    this.host = host;
    this.kind = kind;
    this.name = kind.name().toLowerCase(Locale.ROOT) + index;
    this.directory = Files.createDirectories(groupDirectory.toAbsolutePath().resolve(name));
    this.implementation = implementation;
  }

  String name() {
    return name;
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

  Implementation implementation() {
    return implementation;
  }

  /** Connects over a separate link that no partition affects. */
  RespClient connect() throws IOException {
    return new RespClient(host.outside(), port(), CONNECT_MILLIS);
  }

  void configure(List<String> directives) throws IOException {
    List<String> lines = new ArrayList<>(List.of("port " + port(), "bind *"));
    if (kind != Kind.PROXY) {
      lines.addAll(List.of("dir \"" + directory + "\"", "protected-mode no"));
    }
    lines.addAll(directives);
    Files.write(conf(), lines);
  }

  private Path conf() {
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
    try (RespClient client = connect()) {
      return !RespClient.text(client.call("PING")).startsWith("LOADING");
    }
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
    requireNoCrash();
    ServerProcess running = process;
    if (running != null) {
      running.kill();
      process = null;
      paused = false;
    }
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
    start();
  }

  /** Kills it for good. A shutdown hook calls this while the fault schedule is still running. */
  synchronized void close() {
    closed = true;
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
