package io.sentinelha.it.clients;

import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the redis-py client scripts with a Python interpreter that has the library. */
final class PythonProgram {

  private static final Path FOLDER = Path.of("src", "test", "resources", "clients", "python");

  /**
   * The system interpreter comes first, because distribution packages install the library there.
   */
  private static final List<String> INTERPRETERS = List.of("/usr/bin/python3", "python3");

  private PythonProgram() {}

  static SubprocessClient start(String script, ClientSetup setup, String... arguments)
      throws IOException {
    return startWith(interpreter(), script, setup, arguments);
  }

  /** Uses the interpreter that NEWER_PYTHON names. */
  static SubprocessClient startWithNewerLibrary(
      String script, ClientSetup setup, String... arguments) throws IOException {
    String python = System.getenv().getOrDefault("NEWER_PYTHON", "");
    if (python.isEmpty()) {
      throw new AssertionError(
          "NEWER_PYTHON is not set; point it to a Python with redis-py 7, or run bin/test --all");
    }
    return startWith(python, script, setup, arguments);
  }

  private static SubprocessClient startWith(
      String python, String script, ClientSetup setup, String... arguments) throws IOException {
    List<String> command = Stream.concat(Stream.of(python, script), Stream.of(arguments)).toList();
    return SubprocessClient.start(command, FOLDER, setup);
  }

  /** Runs a script to completion. */
  static String run(String script, String argument) throws IOException {
    return CheckedCommand.run(FOLDER, interpreter(), script, argument);
  }

  private static String interpreter() {
    for (String python : INTERPRETERS) {
      try {
        CheckedCommand.run(FOLDER, python, "-c", "import redis.sentinel");
        return python;
      } catch (IOException e) {
        // Try the next one.
      }
    }
    throw new AssertionError(
        "this test needs Python 3 with redis-py (Debian: apt-get install python3-redis)");
  }
}
