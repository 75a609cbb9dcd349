package io.sentinelha.it.clients;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the Node.js client scripts. On first use it installs them in the build directory, with the
 * library versions of the lock file.
 */
final class NodeProgram {

  private static final Path SOURCE = Path.of("src", "test", "resources", "clients", "node");
  private static final Path FOLDER = Path.of("target", "clients", "node");
  private static final String LOCK_FILE = "package-lock.json";

  /** Written last, so that an interrupted installation is repeated. */
  private static final Path INSTALLED = FOLDER.resolve("installed-" + LOCK_FILE);

  private static final Path INSTALL_LOCK = FOLDER.resolve("turn");

  private NodeProgram() {}

  static SubprocessClient start(String script, ClientSetup setup)
      throws IOException, InterruptedException {
    install();
    return SubprocessClient.start(List.of("node", script), FOLDER, setup);
  }

  /** Runs a script to completion. */
  static ExternalTool.Outcome run(String script, String argument)
      throws IOException, InterruptedException {
    install();
    return ExternalTool.run(FOLDER, "node", script, argument);
  }

  private static void install() throws IOException, InterruptedException {
    Files.createDirectories(FOLDER);
    require(
        ExternalTool.run(FOLDER, "node", "--version"),
        "this test needs Node.js 18 or later (Debian: apt-get install nodejs npm)");
    // Tests run in parallel JVMs.
    try (FileChannel turn = FileChannel.open(INSTALL_LOCK, CREATE, WRITE)) {
      turn.lock(); // Until it is closed.
      installLocked();
    }
  }

  private static void installLocked() throws IOException, InterruptedException {
    try (Stream<Path> files = Files.list(SOURCE)) {
      for (Path file : files.toList()) {
        Path copy = FOLDER.resolve(file.getFileName());
        // Another JVM may be reading the script, so leave an unchanged one alone.
        if (!isSame(file, copy)) {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    Path lock = FOLDER.resolve(LOCK_FILE);
    if (isSame(lock, INSTALLED)) {
      return;
    }
    require(
        ExternalTool.run(FOLDER, "npm", "ci"),
        "'npm ci' failed in "
            + FOLDER.toAbsolutePath()
            + "; it needs npm (Debian: apt-get install npm) and a reachable npm registry");
    Files.copy(lock, INSTALLED, StandardCopyOption.REPLACE_EXISTING);
  }

  private static boolean isSame(Path file, Path other) throws IOException {
    return Files.exists(other) && Files.mismatch(file, other) < 0;
  }

  private static void require(ExternalTool.Outcome outcome, String otherwise) {
    if (!outcome.isSuccess()) {
      throw new AssertionError(otherwise + "; output:\n" + outcome.output());
    }
  }
}
