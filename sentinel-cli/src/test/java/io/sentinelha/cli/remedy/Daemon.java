package io.sentinelha.cli.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.core.runtime.SupervisorObserver;
import io.sentinelha.group.Ports;
import io.sentinelha.proxy.ProxyConfig;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** A server, supervisor or proxy of a {@link RemedyGroup}, with its configuration file. */
final class Daemon {

  /** Starts a daemon from its file, and returns what stops it. */
  interface Program {
    Runnable launch(Daemon daemon) throws Exception;
  }

  static final Program REDIS = daemon -> daemon.fork(List.of(ServerBinary.REDIS.path()));
  static final Program REDIS_8 = daemon -> daemon.fork(List.of(ServerBinary.REDIS_8.path()));
  static final Program BUNDLED =
      daemon -> DataServer.start(ServerConfig.of(daemon.arguments()), status -> {})::close;
  static final Program SUPERVISOR = supervisor("1.0");
  static final Program PROXY =
      daemon -> {
        ProxyServer server = ProxyServer.start(ProxyConfig.of(daemon.arguments()));
        daemon.proxy = Optional.of(server);
        return server::close;
      };

  final int port = Ports.free(1).get(0);
  final Path home;
  final Path file;
  final List<String> options = new ArrayList<>();
  Program program;

  private final RemedyGroup group;
  private Optional<Runnable> stop = Optional.empty();
  private Optional<ProxyServer> proxy = Optional.empty();
  private long pid;

  Daemon(RemedyGroup group, Program program) throws IOException {
    this.group = group;
    this.program = program;
    this.home = Files.createDirectories(group.directory.resolve("" + port));
    this.file = Files.createTempFile(home, "daemon", ".conf"); // Only its owner may read it.
  }

  static Program supervisor(String version) {
    return supervisor(version, false);
  }

  static Program supervisor(String version, boolean hasStateDirectory) {
    return daemon -> {
      ConfigSource source = ConfigSource.fromArguments(daemon.arguments());
      if (hasStateDirectory) {
        source =
            source.withStateDirectory(Files.createDirectories(daemon.home.resolve("its state")));
      }
      return Supervisor.start(
              ConfigFile.open(source, Supervisor::newId),
              SupervisorObserver.NONE,
              new Owner(version, status -> {}, level -> {}))
          ::close;
    };
  }

  private record Owner(String version, IntConsumer exit, Consumer<ServerSettings.LogLevel> logLevel)
      implements Supervisor.Owner {
    @Override
    public void shutDown() {}
  }

  /** Ignores the signal of {@link #limitFiles}, so that only the write fails. */
  Runnable fork(List<String> command) throws IOException {
    List<String> all = new ArrayList<>(List.of("sh", "-c", "trap '' XFSZ; exec \"$@\"", "sh"));
    all.addAll(command);
    all.addAll(arguments());
    ChildProcess process = ChildProcess.listening(all, port, home.resolve("log"));
    pid = process.pid();
    return process::close;
  }

  private List<String> arguments() {
    return Stream.concat(Stream.of(file.toString()), options.stream()).toList();
  }

  /** Starts it, or restarts it. */
  Daemon start() throws Exception {
    stop();
    stop = Optional.of(program.launch(this));
    if (group.supervisors.contains(this)) {
      // Supervisors find each other sooner, and a stall of the machine causes no tilt.
      send("SENTINEL DEBUG tilt-period 1 tilt-trigger 60000 publish-period 500 info-period 1000");
    }
    return this;
  }

  void stop() {
    stop.ifPresent(Runnable::run);
    stop = Optional.empty();
  }

  /** Adds lines to its file. */
  Daemon with(String... lines) throws IOException {
    Files.writeString(file, Files.readString(file) + "\n" + String.join("\n", lines) + "\n");
    return this;
  }

  /** Deletes the lines of its file that begin with this text. */
  Daemon without(String start) throws IOException {
    Files.write(
        file, Files.readAllLines(file).stream().filter(line -> !line.startsWith(start)).toList());
    return this;
  }

  /** Restarts it with a line in place of those that begin with this directive. */
  void restartWith(String directive, String value) throws Exception {
    stop();
    without(directive + " ").with(directive + " " + value).start();
  }

  /** The same for a proxy, without a restart. */
  void reloadWith(String directive, String value) throws Exception {
    without(directive + " ").with(directive + " " + value);
    proxy.orElseThrow().reload(ProxyConfig.of(arguments()));
  }

  /** Makes the writes of a child process to its files fail as on a full disk, or work again. */
  void limitFiles(boolean isFull) throws Exception {
    Shell.run("prlimit --pid %d --fsize=%s:".formatted(pid, isFull ? "0" : "unlimited"), home);
  }

  void signal(String name) throws Exception {
    Shell.run("kill -" + name + " " + pid, home);
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  RespClient connect() throws Exception {
    return group.connect(port);
  }

  /** Sends commands whose arguments have no spaces, and requires that none fails. */
  void send(String... commands) throws Exception {
    for (String command : commands) {
      call(command.split(" ", -1));
    }
  }

  String call(String... command) throws Exception {
    try (RespClient client = connect()) {
      RespValue reply = client.call(command);
      assertThat(reply).as(String.join(" ", command)).isNotInstanceOf(RespValue.ErrorReply.class);
      return RespClient.text(reply);
    }
  }

  void awaitInfo(String text) {
    RemedyGroup.eventually(() -> assertThat(call("INFO")).contains(text));
  }

  /** Keeps a replica from replicating, until {@link #relink}. */
  void unlink() throws Exception {
    send("CONFIG SET masterauth outdated", "CLIENT KILL TYPE master");
  }

  void relink() throws Exception {
    send("CONFIG SET masterauth " + RemedyGroup.PASSWORD);
  }
}
