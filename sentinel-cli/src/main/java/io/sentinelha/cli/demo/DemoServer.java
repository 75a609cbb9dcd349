package io.sentinelha.cli.demo;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SelfCommandLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The data server that the demo runs: its display name and its command line. */
record DemoServer(String name, List<String> command) {

  /** The values of --servers. */
  enum Kind {
    OURS,
    REDIS
  }

  static DemoServer bundled() {
    List<String> command = new ArrayList<>(SelfCommandLine.command());
    command.add("server");
    return new DemoServer("bundled server", List.copyOf(command));
  }

  /** Finds a redis-server-compatible program by name or path, or fails the command. */
  static DemoServer installed(String program) {
    boolean found =
        program.indexOf('/') >= 0
            ? Files.isExecutable(Path.of(program))
            : Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(dir -> Files.isExecutable(Path.of(dir, program)));
    if (!found) {
      throw new CommandFailedException(
          "this demo needs "
              + program
              + ", which is not installed (Debian: apt-get install redis-server);"
              + " without --lossless, --servers and --server it runs on the bundled server");
    }
    return new DemoServer(program, List.of(program));
  }
}
