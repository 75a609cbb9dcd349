package io.sentinelha.bench.server;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A data server to benchmark: its name in the output, and its command line. */
record ServerKind(String name, List<String> program) {

  /**
   * The bundled server.
   *
   * @param command its command line; a relative program is one of the current folder
   */
  static ServerKind ours(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    String first = words.get(0);
    // The server runs in a folder of its own, so a relative program must be made absolute.
    words.set(0, first.indexOf('/') > 0 ? Path.of(first).toAbsolutePath().toString() : first);
    return new ServerKind("ours", List.copyOf(words));
  }

  static ServerKind redis() {
    return new ServerKind("redis", List.of("redis-server"));
  }

  /**
   * Starts an empty server without automatic saves or a diskless sync delay, and waits for it. The
   * role names its subdirectory, so it must differ between servers that run at the same time.
   */
  ServerProcess start(Path folder, String role, String... directives) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--port", Integer.toString(port), "--save", ""));
    command.addAll(List.of("--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes"));
    command.addAll(List.of(directives));
    ServerProcess server =
        ServerProcess.start(command, folder.resolve(name + "-" + role), role, port);
    try {
      Await.ready(port);
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }
}
