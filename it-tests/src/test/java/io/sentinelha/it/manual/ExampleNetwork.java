package io.sentinelha.it.manual;

import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A network namespace without a way out, whose loopback device has the addresses of the manual.
 * Processes in it use the usual ports, so their output needs no editing.
 */
final class ExampleNetwork implements AutoCloseable {

  private static final String OPEN =
      "ip link set lo up && ip address add 10.0.0.0/16 dev lo && echo ready && exec cat";

  /** Any other user becomes the root of a user namespace. */
  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final Path home;
  private final ServerProcess holder;
  private final List<ServerProcess> processes = new ArrayList<>();

  ExampleNetwork(Path home) throws IOException {
    this.home = home;
    List<String> command = List.of("unshare", IS_ROOT ? "-n" : "-rn", "sh", "-c", OPEN);
    this.holder = ServerProcess.start(command, home, "network", 0);
    Waits.until("the namespace", () -> !holder.isAlive() || holder.output().contains("ready"));
    if (!holder.isAlive()) {
      throw new IllegalStateException(
          "the transcripts need unshare, ip, and root or user namespaces: " + holder.output());
    }
  }

  /** Starts a process that uses one address, from a configuration file with these further lines. */
  ServerProcess start(List<String> program, String host, int port, String lines)
      throws IOException {
    Path directory = Files.createDirectories(home.resolve(host + "-" + port));
    Path file = directory.resolve("process.conf");
    Files.writeString(
        file,
        "bind %s\nbind-source-addr %s\nport %d\nprotected-mode no\n%s"
            .formatted(host, host, port, lines));
    Stream<String> command = program.stream().map(word -> word.replace("{conf}", file.toString()));
    ServerProcess process = ServerProcess.start(inside(command), directory, host, port);
    processes.add(process);
    return process;
  }

  /** Deletes what a stopped process has stored, except its configuration and its log. */
  void eraseDisk(ServerProcess process) throws IOException {
    Path directory = home.resolve(process.name() + "-" + process.port());
    new ScratchDirectory(directory.resolve("appendonlydir")).close();
    try (var files = Files.newDirectoryStream(directory, "{dump.rdb,replication.*}")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  /** Sends a command, whose arguments are separated by spaces, and returns the reply's lines. */
  List<String> call(ServerProcess process, String command) throws IOException {
    String line = "redis-cli -e -h %s -p %d %s".formatted(process.name(), process.port(), command);
    String[] words = inside(Stream.of(line.split(" "))).toArray(String[]::new);
    return CheckedCommand.run(home, words).lines().toList();
  }

  /** Runs {@code sentinel} with the file "profile", as in a terminal of 100 columns. */
  Cli.Outcome run(String arguments) throws IOException {
    Stream<String> wrapper =
        Stream.of(
            "env",
            "COLUMNS=100",
            "SENTINEL_PROFILE=" + home.resolve("profile"),
            "sh",
            "-c",
            "exec \"$0\" " + arguments + " 2>&1");
    return Cli.runWith(inside(wrapper), home);
  }

  private List<String> inside(Stream<String> command) {
    String enter =
        "nsenter --net --target="
            + holder.pid()
            + (IS_ROOT ? "" : " --user --preserve-credentials");
    return Stream.concat(Stream.of(enter.split(" ")), command).toList();
  }

  @Override
  public void close() {
    processes.forEach(ServerProcess::close);
    holder.close();
  }
}
