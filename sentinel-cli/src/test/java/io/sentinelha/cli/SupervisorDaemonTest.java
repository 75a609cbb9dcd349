package io.sentinelha.cli;

import static io.sentinelha.cli.Programs.redisCli;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.testkit.ChildProcess;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.NeedsRedis;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the daemons as real processes: startup, signals and daemonizing. */
@NeedsLinux
final class SupervisorDaemonTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path folder;

  /** Returns a client's CLIENT LIST line from a supervisor on this socket, then stops it. */
  private static String conversation(ChildProcess daemon, Path socket) throws Exception {
    try (daemon) {
      await()
          .atMost(PATIENCE)
          .until(() -> redisCli("-s", socket.toString(), "ping").equals("PONG"));
      assertThat(Files.getPosixFilePermissions(socket))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      assertThat(redisCli("-s", socket.toString(), "role")).startsWith("sentinel");
      String line = redisCli("-s", socket.toString(), "client", "list");
      assertThat(daemon.terminate()).as(daemon.output()).isZero();
      assertThat(socket).doesNotExist();
      return line;
    }
  }

  @Test
  @NeedsRedis
  void aUnixSocketIsServedAsRedisServesIt() throws Exception {
    Path socket = folder.resolve("s.sock");
    Path config = folder.resolve("sentinel.conf");
    String lines = "port 0\nunixsocket " + socket + "\nunixsocketperm 700\n";
    Files.writeString(config, lines);
    String theirs =
        conversation(
            ChildProcess.start(folder, List.of("redis-server", config.toString(), "--sentinel")),
            socket);

    Files.writeString(config, lines);
    leaveBehind(socket);
    String ours = conversation(Programs.startSentinel(folder, config.toString()), socket);
    assertThat(fields(ours)).isEqualTo(fields(theirs));
    assertThat(fields(ours)).contains("addr=" + socket + ":0");
  }

  private static List<String> fields(String line) {
    return List.of(line.split(" ")).stream().filter(f -> f.matches("(l?addr|flags)=.*")).toList();
  }

  private static void leaveBehind(Path socket) throws Exception {
    try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(socket));
    }
  }

  @Test
  void thePlainFormServesUntilItIsTerminated() throws Exception {
    String port = "" + FreePorts.next();
    Path config = Files.writeString(folder.resolve("s.conf"), "port 1\nbind 127.0.0.1\n");
    try (ChildProcess daemon = Programs.startSentinel(folder, config.toString(), "--port", port)) {
      await().atMost(PATIENCE).until(() -> redisCli("-p", port, "ping").equals("PONG"));
      assertThat(daemon.terminate()).isZero();
      assertThat(daemon.output())
          .contains(daemon.pid() + ":X ", " * Sentinel ID is ", "ready to exit");
    }
  }

  @Test
  void anAddressThatIsAnnouncedByCommandIsTriedToo() throws Exception {
    String port = "" + FreePorts.next();
    Path config =
        Files.writeString(folder.resolve("s.conf"), "bind 127.0.0.1\nport " + port + "\n");
    try (ChildProcess daemon = Programs.startSentinel(folder, config.toString())) {
      await().atMost(PATIENCE).until(() -> redisCli("-p", port, "ping").equals("PONG"));
      for (String name : List.of("announce-ip 127.0.0.1", "announce-port " + FreePorts.next())) {
        String[] words = ("-p " + port + " sentinel config set " + name).split(" ");
        assertThat(redisCli(words)).isEqualTo("OK");
      }
      await().atMost(PATIENCE).until(() -> daemon.output().contains("peers cannot reach it"));
    }
  }

  /** A Redis 7.0 ACL cannot grant CLIENT SETINFO, but libraries send it to newer servers. */
  @Test
  void clientSetinfoNeedsNoPermission() throws Exception {
    String port = "" + FreePorts.next();
    Path config =
        Files.writeString(
            folder.resolve("s.conf"),
            "bind 127.0.0.1\nport %s\nuser app on >secret &* +client|setname\n".formatted(port));
    try (ChildProcess daemon = Programs.startSentinel(folder, config.toString())) {
      await().atMost(PATIENCE).until(() -> redisCli("-p", port, "ping").equals("PONG"));
      String login = "--no-auth-warning --user app --pass secret -p " + port;
      assertThat(redisCli((login + " client setinfo lib-name x").split(" "))).isEqualTo("OK");
      assertThat(redisCli((login + " client getname").split(" "))).startsWith("NOPERM");
      assertThat(daemon.pid()).isPositive();
    }
  }

  @Test
  @NeedsRedis
  void aSupervisorOnIpv6RecognizesItself() throws Exception {
    String port = "" + FreePorts.next();
    String master = "" + FreePorts.next();
    Path config =
        Files.writeString(
            folder.resolve("s.conf"),
            "bind ::1\nport %s\nsentinel monitor m ::1 %s 1\n".formatted(port, master));
    List<String> server = List.of("redis-server", "--port", master, "--bind", "::1", "--save", "");
    try (ChildProcess data = ChildProcess.start(folder, server);
        ChildProcess daemon = Programs.startSentinel(folder, config.toString())) {
      await().atMost(PATIENCE).until(() -> hellos(master) > 2);
      assertThat(daemon.output()).doesNotContain("cannot reach it", "+sentinel-same-id");
      assertThat(data.pid()).isPositive();
    }
  }

  /** Counts the supervisor's hello messages through this server. */
  private static int hellos(String port) throws Exception {
    String counts = redisCli("-h", "::1", "-p", port, "info", "commandstats");
    Matcher calls = Pattern.compile("cmdstat_publish:calls=(\\d+)").matcher(counts);
    return calls.find() ? Integer.parseInt(calls.group(1)) : 0;
  }

  /** A service manager that stops a starting daemon must not see a failure. */
  @ParameterizedTest
  @ValueSource(strings = {"run", "server"})
  void sigtermWhileReadingTheConfigurationExitsWithZero(String kind) throws Exception {
    Path pipe = folder.resolve("pipe.conf");
    new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
    try (ChildProcess daemon = Programs.startSentinel(folder, kind, pipe.toString());
        OutputStream unfinished = Files.newOutputStream(pipe)) { // Opens when it is being read.
      unfinished.write('#');
      assertThat(daemon.terminate()).as(daemon.output()).isZero();
    }
  }

  /** A script may take the open port to mean that the server has started, and stop it at once. */
  @Test
  void sigtermAfterTheServerHasBoundItsSocketsWaitsForItsStart() throws Exception {
    Path pipe = folder.resolve("pipe.acl");
    new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
    Path socket = folder.resolve("s.sock");
    String lines = "port 0\nappendonly yes\nunixsocket %s\naclfile %s\n".formatted(socket, pipe);
    Path config = Files.writeString(folder.resolve("server.conf"), lines);
    try (ChildProcess daemon = Programs.startSentinel(folder, "server", config.toString())) {
      try (OutputStream _ = Files.newOutputStream(pipe)) { // Opens when it is being read.
        assertThat(socket).exists();
        daemon.signal("TERM");
      }

      assertThat(daemon.awaitExit()).as(daemon.output()).isZero();
      assertThat(daemon.output()).contains("ready to exit");
      assertThat(folder.resolve("appendonlydir/appendonly.aof.manifest")).exists();
      assertThat(socket).doesNotExist();
    }
  }

  /** A save reads the configuration file first, so a pipe in its place acts as a hung disk. */
  @Test
  void aHungDiskDoesNotPreventShutdown() throws Exception {
    int port = FreePorts.next();
    Path config =
        Files.writeString(folder.resolve("s.conf"), "bind 127.0.0.1\nport " + port + "\n");
    Path pipe = folder.resolve("pipe");
    new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
    try (ChildProcess daemon = Programs.startSentinel(folder, config.toString())) {
      await()
          .atMost(PATIENCE)
          .until(() -> redisCli("-p", "" + port, "sentinel", "flushconfig").equals("OK"));
      Files.move(pipe, config, StandardCopyOption.ATOMIC_MOVE);
      try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        client
            .getOutputStream()
            .write("SENTINEL FLUSHCONFIG\r\n".getBytes(StandardCharsets.US_ASCII));
        try (OutputStream unfinished =
            Files.newOutputStream(config)) { // Opens when it is being read.
          unfinished.write('#');

          redisCli("-p", "" + port, "shutdown");

          assertThat(daemon.awaitExit()).as(daemon.output()).isZero();
          assertThat(daemon.output()).contains("did not stop within");
        }
      }
    }
  }

  /**
   * Starts a daemon with {@code daemonize yes}, waits until it answers, and returns its process.
   */
  private ProcessHandle inTheBackground(String... kind) throws Exception {
    String port = "" + FreePorts.next();
    Path pidFile = folder.resolve("s.pid");
    Path config =
        Files.writeString(
            folder.resolve("s.conf"),
            "bind 127.0.0.1\ndaemonize yes\nlogfile s.log\npidfile %s\nport %s\n"
                .formatted(pidFile, port));
    List<String> arguments = new ArrayList<>(List.of(kind));
    arguments.add(config.toString());
    try (ChildProcess starter = Programs.startSentinel(folder, arguments.toArray(String[]::new))) {
      assertThat(starter.awaitExit()).as(starter.output()).isZero();
    }
    assertThat(pidFile).as("an init script reads it next").content().endsWith("\n");
    await().atMost(PATIENCE).until(() -> redisCli("-p", port, "ping").equals("PONG"));
    return ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip())).orElseThrow();
  }

  @Test
  void inTheBackgroundItOutlivesItsStarterAndRemovesItsPidFile() throws Exception {
    ProcessHandle daemon = inTheBackground();
    try {
      daemon.destroy();
      await().atMost(PATIENCE).until(() -> !daemon.isAlive());
      assertThat(folder.resolve("s.pid")).doesNotExist();
      assertThat(folder.resolve("s.log")).content().contains("Sentinel ID is", "ready to exit");
    } finally {
      daemon.destroyForcibly();
    }
  }

  @Test
  void aDataServerInTheBackgroundHoldsNothingOfItsStarter() throws Exception {
    ProcessHandle daemon = inTheBackground("server");
    try {
      for (String stream : List.of("0", "1", "2")) {
        assertThat(
                Files.readSymbolicLink(Path.of("/proc", "" + daemon.pid(), "fd", stream))
                    .toString())
            .as("a caller may wait for the end of the starter's output")
            .doesNotStartWith(folder.toRealPath().toString());
      }
      daemon.destroy();
      await().atMost(PATIENCE).until(() -> !daemon.isAlive());
      assertThat(folder.resolve("s.pid")).doesNotExist();
    } finally {
      daemon.destroyForcibly();
    }
  }

  @Test
  void rewritingTheConfigurationKeepsDaemonize() throws Exception {
    ProcessHandle daemon = inTheBackground("server");
    try {
      Path config = folder.resolve("s.conf");
      String port = Files.readString(config).replaceAll("(?s).*port (\\d+).*", "$1");

      assertThat(redisCli("-p", port, "config", "rewrite")).isEqualTo("OK");

      assertThat(config).content().contains("daemonize yes").doesNotContain("daemonize no");
    } finally {
      daemon.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "server"})
  void aDaemonizedProcessKeepsDirectivesFromStandardInput(String kind) throws Exception {
    String port = "" + FreePorts.next();
    Path config = Files.writeString(folder.resolve("s.conf"), "bind 127.0.0.1\ndaemonize yes\n");
    Path input = Files.writeString(folder.resolve("input"), "requirepass word\n");
    try (ChildProcess starter =
        ChildProcess.start(
            folder, Programs.sentinel(kind, "" + config, "--port", port, "-"), input.toFile())) {
      assertThat(starter.awaitExit()).as(starter.output()).isZero();
      await().atMost(PATIENCE).until(() -> !redisCli("-p", port, "ping").contains("refused"));

      assertThat(redisCli("-p", port, "ping")).startsWith("NOAUTH");
    } finally {
      redisCli("-p", port, "-a", "word", "shutdown", "nosave");
    }
  }

  @Test
  void aFailedStartReportsTheReasonAndLeavesNoFiles() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path config =
          Files.writeString(
              folder.resolve("s.conf"),
              "bind 127.0.0.1\nunixsocket s.sock\nport " + taken.getLocalPort() + "\n");
      assertThat(refusal(config))
          .contains(
              "*** Cannot start *** cannot listen on 127.0.0.1 port "
                  + taken.getLocalPort()
                  + ": Address already in use");
    }
    assertThat(folder.resolve("s.sock")).doesNotExist();
    Path nowhere = Files.writeString(folder.resolve("n.conf"), "port 0\n");
    assertThat(refusal(nowhere)).contains("*** Cannot start *** configured to listen nowhere");
  }

  private String refusal(Path config) throws Exception {
    try (ChildProcess daemon = Programs.startSentinel(folder, config.toString())) {
      assertThat(daemon.awaitExit()).isEqualTo(1);
      return daemon.output();
    }
  }
}
