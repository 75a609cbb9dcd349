package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.core.runtime.SupervisorObserver;
import io.sentinelha.group.Ports;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server, supervisor or proxy of a {@link SupervisedGroup}, with its configuration file. */
public final class Daemon {

  /** Starts a daemon from its file, and returns what stops it. */
  public interface Program {
    Runnable launch(Daemon daemon) throws Exception;
  }

  public static final Program REDIS = stock(ServerBinary.REDIS);
  public static final Program REDIS_8 = stock(ServerBinary.REDIS_8);
  public static final Program BUNDLED =
      daemon -> DataServer.start(ServerConfig.of(daemon.arguments()), status -> {})::close;
  public static final Program SUPERVISOR = supervisor("1.0");
  public static final Program PROXY =
      daemon -> {
        ProxyServer server = ProxyServer.start(ProxyConfig.of(daemon.arguments()));
        daemon.proxy = Optional.of(server);
        return server::close;
      };

  public final int port = Ports.free(1).get(0);
  public final Path home;
  public final Path file;
  public final List<String> options = new ArrayList<>();
  public Program program;

  private final SupervisedGroup group;
  private Optional<Runnable> stop = Optional.empty();
  private Optional<ProxyServer> proxy = Optional.empty();
  private Optional<Supervisor> supervisor = Optional.empty();
  private long pid;

  Daemon(SupervisedGroup group, Program program) throws IOException {
    this.group = group;
    this.program = program;
    this.home = Files.createDirectories(group.directory.resolve("" + port));
    this.file = Files.createTempFile(home, "daemon", ".conf"); // Only its owner may read it.
  }

  public static Program stock(ServerBinary binary) {
    return daemon -> daemon.fork(List.of(binary.path()));
  }

  public static Program supervisor(String version) {
    return supervisor(version, false);
  }

  public static Program supervisor(String version, boolean hasStateDirectory) {
    return daemon -> {
      ConfigSource source = ConfigSource.fromArguments(daemon.arguments());
      if (hasStateDirectory) {
        source = source.withStateDirectory(Files.createDirectories(daemon.stateDirectory()));
      }
      Supervisor started =
          Supervisor.start(
              ConfigFile.open(source, Supervisor::newId),
              SupervisorObserver.NONE,
              new Owner(version, status -> {}, level -> {}));
      daemon.supervisor = Optional.of(started);
      return started::close;
    };
  }

  private record Owner(String version, IntConsumer exit, Consumer<ServerSettings.LogLevel> logLevel)
      implements Supervisor.Owner {
    @Override
    public void shutDown() {}
  }

  /** Ignores the signal of {@link #limitFiles}, so that only the write fails. */
  public Runnable fork(List<String> command) throws IOException {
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
  public Daemon start() throws Exception {
    stop();
    stop = Optional.of(program.launch(this));
    if (group.supervisors.contains(this)) {
      send("SENTINEL DEBUG " + group.timers);
    }
    return this;
  }

  public void stop() {
    stop.ifPresent(Runnable::run);
    stop = Optional.empty();
  }

  public boolean isRunning() {
    return stop.isPresent();
  }

  /** For tests that need more of a supervisor than its port. */
  public Supervisor asSupervisor() {
    return supervisor.orElseThrow();
  }

  /** Adds lines to its file. In them, {dir} stands for its directory. */
  public Daemon with(String... lines) throws IOException {
    String text = String.join("\n", lines).replace("{dir}", home.toString());
    Files.writeString(file, Files.readString(file) + "\n" + text + "\n");
    return this;
  }

  /** Deletes the lines of its file that begin with this text. */
  public Daemon without(String start) throws IOException {
    Files.write(
        file, Files.readAllLines(file).stream().filter(line -> !line.startsWith(start)).toList());
    return this;
  }

  /** Restarts it with a line in place of those that begin with this directive. */
  public void restartWith(String directive, String value) throws Exception {
    stop();
    without(directive + " ").with(directive + " " + value).start();
  }

  /** The same for a proxy, without a restart. */
  public void reloadWith(String directive, String value) throws Exception {
    without(directive + " ").with(directive + " " + value);
    proxy.orElseThrow().reload(ProxyConfig.of(arguments()));
  }

  /** Makes the writes of a child process to its files fail as on a full disk, or work again. */
  public void limitFiles(boolean isFull) throws Exception {
    shell("prlimit --pid %d --fsize=%s:".formatted(pid, isFull ? "0" : "unlimited"));
  }

  public void signal(String name) throws Exception {
    shell("kill -" + name + " " + pid);
  }

  private static void shell(String line) throws Exception {
    assertThat(new ProcessBuilder("sh", "-c", line).start().waitFor()).as(line).isZero();
  }

  /** Used only by a supervisor that was given one. */
  public Path stateDirectory() {
    return home.resolve("its state");
  }

  public String address() {
    return "127.0.0.1:" + port;
  }

  public RespClient connect() throws IOException {
    return group.connect(port);
  }

  /** Sends commands whose arguments have no spaces, and requires that none fails. */
  public void send(String... commands) throws Exception {
    for (String command : commands) {
      call(command.split(" ", -1));
    }
  }

  public String call(String... command) throws Exception {
    try (RespClient client = connect()) {
      RespValue reply = client.call(command);
      assertThat(reply).as(String.join(" ", command)).isNotInstanceOf(RespValue.ErrorReply.class);
      return RespClient.text(reply);
    }
  }

  /** Like {@link #send}, but accepts errors. Returns the last reply as one line. */
  public String run(String... commands) throws IOException {
    try (RespClient client = connect()) {
      String reply = "";
      for (String command : commands) {
        reply = flat(client.call(command.split(" ")));
      }
      return reply;
    }
  }

  private static String flat(RespValue reply) {
    return reply instanceof RespValue.Array array
        ? array.items().stream().map(Daemon::flat).collect(Collectors.joining(" "))
        : RespClient.text(reply);
  }

  public Map<String, String> info() throws IOException {
    try (RespClient client = connect()) {
      return RespClient.info(client.call("INFO"));
    }
  }

  public void awaitInfo(String text) {
    SupervisedGroup.until(() -> call("INFO").contains(text));
  }

  /** Keeps a replica from replicating, until {@link #relink}. */
  public void unlink() throws Exception {
    send("CONFIG SET masterauth outdated", "CLIENT KILL TYPE master");
  }

  public void relink() throws Exception {
    send("CONFIG SET masterauth " + group.login.get(group.login.size() - 1));
  }
}
