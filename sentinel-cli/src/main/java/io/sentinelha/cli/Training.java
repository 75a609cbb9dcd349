package io.sentinelha.cli;

import io.sentinelha.group.Await;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.Ports;
import io.sentinelha.group.Scratch;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.rehearsal.Rehearsal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Runs a typical workload while the JVM records a class-data archive for faster startup. Each kind
 * of process has its own archive, because a whole archive counts as resident memory.
 */
final class Training {

  private static final int PATIENCE_SECONDS = 180;
  private static final int PATIENCE_MILLIS = 1_000 * PATIENCE_SECONDS;

  private static final int FOLLOWING_MILLIS = 15_000;

  private final List<String> java;
  private final Path folder;

  private Training(List<String> java, Path folder) {
    this.java = java;
    this.folder = folder;
  }

  /** Takes the kind (run, server or ask), then the java command without the main class. */
  public static void main(String[] args) throws IOException, InterruptedException {
    try (Scratch scratch = Scratch.create()) {
      Training training = new Training(List.of(args).subList(1, args.length), scratch.folder());
      switch (args[0]) {
        case "run" -> training.supervisor();
        case "server" -> training.server();
        default -> training.questions();
      }
    }
  }

  private void supervisor() throws IOException, InterruptedException {
    int port = Ports.free(1).get(0);
    try (JvmGroup group = JvmGroup.start()) {
      Files.write(
          folder.resolve("s.conf"),
          List.of(
              "bind 127.0.0.1",
              "port " + port,
              "sentinel monitor " + JvmGroup.NAME + " 127.0.0.1 " + group.master().port() + " 2"));
      try (ServerProcess trainee = start(Main.class, "s.conf")) {
        Await.until(
            "the supervisor discovers its peers",
            PATIENCE_MILLIS,
            () -> !trainee.isAlive() || trainee.output().contains("+sentinel"));
        try (RespClient client = new RespClient(port, PATIENCE_MILLIS)) {
          for (String command :
              List.of("PING", "INFO", "SENTINEL MASTERS", "SENTINEL SWITCHOVER " + JvmGroup.NAME)) {
            client.send(command.split(" "));
            client.receive(PATIENCE_MILLIS);
          }
        }
        followAnother(group, trainee);
        requireSuccess(trainee, trainee.terminate(PATIENCE_SECONDS));
      }
    }
  }

  /** Also trains the path of a supervisor that only learns of a switchover: clients wait for it. */
  private static void followAnother(JvmGroup group, ServerProcess trainee) throws IOException {
    try (RespClient other = new RespClient(group.supervisors().get(0).port(), PATIENCE_MILLIS)) {
      Await.until(
          "another supervisor leads a switchover",
          FOLLOWING_MILLIS,
          () -> RespClient.text(other.call("SENTINEL", "SWITCHOVER", JvmGroup.NAME)).equals("OK"));
      Await.until(
          "the supervisor learns of the switchover",
          FOLLOWING_MILLIS,
          () -> trainee.output().contains("+config-update-from"));
    } catch (IllegalStateException e) {
      LoggerFactory.getLogger("sentinel")
          .info("Skipping a training step for the archive: {}", e.getMessage());
    }
  }

  private void server() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("s.conf"), "port 0\n");
    Path socket = folder.resolve("socket");
    try (ServerProcess trainee =
        start(Main.class, "server", "s.conf", "--unixsocket", socket.toString(), "--save", "")) {
      Await.until(
          "the server listens", PATIENCE_MILLIS, () -> !trainee.isAlive() || answers(socket));
      Rehearsal.main(new String[] {socket.toString()});
      requireSuccess(trainee, trainee.terminate(PATIENCE_SECONDS));
    }
  }

  /** The socket file appears shortly before the server listens. */
  private static boolean answers(Path socket) {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      return channel.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private void questions() throws IOException, InterruptedException {
    try (JvmGroup group = JvmGroup.start();
        ServerProcess trainee = start(Questions.class, "" + group.supervisors().get(0).port())) {
      requireSuccess(trainee, trainee.waitForEnd(PATIENCE_SECONDS));
    }
  }

  private ServerProcess start(Class<?> main, String... words) throws IOException {
    List<String> command = new ArrayList<>(java);
    command.add(main.getName());
    command.addAll(List.of(words));
    return ServerProcess.start(command, folder, "trainee", 0);
  }

  private static void requireSuccess(ServerProcess trainee, int status) throws IOException {
    if (status != 0) {
      throw new IOException("the training ended with status " + status + ": " + trainee.output());
    }
  }

  /** Runs the common client commands in one process. */
  static final class Questions {

    private Questions() {}

    public static void main(String[] port) {
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
      for (String line :
          List.of(
              "status",
              "doctor --json",
              "switchover --yes " + JvmGroup.NAME,
              "what-if",
              "history",
              "explain",
              "status --help")) {
        Main.run(List.of((line + " -p " + port[0]).split(" ")), nowhere, nowhere);
      }
      Main.main(new String[] {"masters", "-p", port[0]});
    }
  }
}
