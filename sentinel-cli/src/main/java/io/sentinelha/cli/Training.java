package io.sentinelha.cli;

import io.sentinelha.group.Await;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.net.UnixListener;
import io.sentinelha.server.warmup.ServerWarmUp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a typical workload while the JVM records a class-data archive for faster startup. Each kind
 * of process has its own archive, because a whole archive counts as resident memory.
 */
record Training(List<String> java, Path directory) {

  private static final int TIMEOUT_SECONDS = 180;
  static final int TIMEOUT_MILLIS = 1_000 * TIMEOUT_SECONDS;

  /** Takes the kind (run, server or ask), then the java command without the main class. */
  public static void main(String[] args) throws IOException, InterruptedException {
    try (ScratchDirectory scratch = ScratchDirectory.create()) {
      Training training = new Training(List.of(args).subList(1, args.length), scratch.directory());
      switch (args[0]) {
        case "run" -> training.supervisor();
        case "server" -> training.server();
        default -> training.clientCommands();
      }
    }
  }

  private void supervisor() throws IOException, InterruptedException {
    int port = Ports.free(1).get(0);
    try (JvmGroup group = JvmGroup.start(TrainingFailovers.SETTINGS)) {
      Files.write(directory.resolve("s.conf"), TrainingFailovers.configuration(group, port));
      try (ServerProcess trainee = start(Main.class, "s.conf")) {
        Await.until(
            "the supervisor discovers its peers",
            TIMEOUT_MILLIS,
            () -> !trainee.isAlive() || trainee.output().contains("+sentinel"));
        if (trainee.isAlive()) {
          new TrainingFailovers(group, port).run();
        }
        requireSuccess(trainee, trainee.terminate(TIMEOUT_SECONDS));
      }
    }
  }

  private void server() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("s.conf"), "port 0\n");
    Path socket = directory.resolve("socket");
    try (ServerProcess trainee =
        start(Main.class, "server", "s.conf", "--unixsocket", socket.toString(), "--save", "")) {
      // The socket file appears shortly before the server listens.
      Await.until(
          "the server listens",
          TIMEOUT_MILLIS,
          () -> !trainee.isAlive() || UnixListener.isListening(socket));
      ServerWarmUp.main(new String[] {socket.toString()});
      requireSuccess(trainee, trainee.terminate(TIMEOUT_SECONDS));
    }
  }

  private void clientCommands() throws IOException, InterruptedException {
    try (JvmGroup group = JvmGroup.start();
        ServerProcess trainee =
            start(TrainingQueries.class, "" + group.supervisors().get(0).port())) {
      requireSuccess(trainee, trainee.waitForEnd(TIMEOUT_SECONDS));
    }
  }

  private ServerProcess start(Class<?> main, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(java);
    command.add(main.getName());
    command.addAll(List.of(arguments));
    return ServerProcess.start(command, directory, "trainee", 0);
  }

  private static void requireSuccess(ServerProcess trainee, int status) throws IOException {
    if (status != 0) {
      throw new IOException("the training ended with status " + status + ": " + trainee.output());
    }
  }

  /** Runs the common client commands in one process. */
  static final class TrainingQueries {

    private TrainingQueries() {}

    public static void main(String[] port) {
      PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
      for (String line :
          List.of(
              "status",
              "status " + JvmGroup.NAME,
              "master-addr " + JvmGroup.NAME,
              "replicas " + JvmGroup.NAME,
              "doctor --json",
              "switchover --yes " + JvmGroup.NAME,
              "what-if --profile /dev/null",
              "history",
              "explain",
              "status --help")) {
        Main.run(List.of((line + " -p " + port[0]).split(" ")), nowhere, nowhere);
      }
      Main.main(new String[] {"masters", "-p", port[0]});
    }
  }
}
