package io.sentinelha.bench.server;

import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A data server to benchmark: its name in the output, and its command line. */
record ServerKind(String name, List<String> program) {

  /** The --ours option, which gives the bundled server's command line. */
  static final class Bundled {
    @Option(names = "--ours", description = "The bundled server's command.")
    private String command = "bin/sentinel server";

    ServerKind kind() {
      return new ServerKind("ours", RunDirectories.command(command));
    }
  }

  /** The options of the benchmarks that compare the bundled server with one peer. */
  static final class Pair {
    @Mixin private Bundled bundled = new Bundled();
    @Mixin private PeerProgram peer = new PeerProgram();

    ServerKind ours() {
      return bundled.kind();
    }

    ServerKind redis() {
      return new ServerKind("redis", List.of(peer.path()));
    }
  }

  /** The --peer option of the benchmarks that compare several servers in one run. */
  static final class Peers {
    @Option(
        names = "--peer",
        split = ",",
        paramLabel = "PROGRAM",
        description = "Each redis-server or valkey-server to compare with.")
    private List<String> programs = List.of("redis-server");

    /** The bundled server first, then the peers. */
    List<ServerKind> after(ServerKind ours) {
      List<ServerKind> all = new ArrayList<>(List.of(ours));
      for (String program : programs) {
        all.add(new ServerKind("peer" + all.size(), List.of(RunDirectories.program(program))));
      }
      return all;
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Names a running server for the output, such as "valkey 9.1.0". */
  static String label(int port) throws IOException {
    try (ControlConnection server = new ControlConnection(port)) {
      Map<String, String> info = server.info("server");
      String product = info.getOrDefault("server_name", "redis");
      return info.containsKey("java_version")
          ? "ours"
          : product + " " + info.get(product + "_version");
    }
  }

  /**
   * Starts an empty server without automatic saves or a diskless sync delay, and waits for it. The
   * role names its subdirectory, so it must differ between servers that run at the same time.
   */
  ServerProcess start(Path directory, String role, String... directives) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--port", Integer.toString(port), "--save", ""));
    command.addAll(List.of("--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes"));
    command.addAll(List.of(directives));
    ServerProcess server =
        ServerProcess.start(command, directory.resolve(name + "-" + role), role, port);
    try {
      Await.ready(port);
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }
}
