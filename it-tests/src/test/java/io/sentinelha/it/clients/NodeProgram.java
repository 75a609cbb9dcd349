package io.sentinelha.it.clients;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.sentinelha.it.CheckedCommand;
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

  static SubprocessClient start(String script, ClientSetup setup, String... arguments)
      throws IOException {
    install();
    List<String> command = Stream.concat(Stream.of("node", script), Stream.of(arguments)).toList();
    return SubprocessClient.start(command, FOLDER, setup);
  }

  /** Runs a script to completion. */
  static String run(String script, String argument) throws IOException {
    install();
    return CheckedCommand.run(FOLDER, "node", script, argument);
  }

  private static synchronized void install() throws IOException {
    Files.createDirectories(FOLDER);
    require("this test needs Node.js 26 or later", "node", "--version");
    // Tests run in parallel JVMs.
    try (FileChannel turn = FileChannel.open(INSTALL_LOCK, CREATE, WRITE)) {
      turn.lock(); // Until it is closed.
      installLocked();
    }
  }

  private static void installLocked() throws IOException {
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
    require("this test needs npm and a reachable registry", "npm", "ci");
    Files.copy(lock, INSTALLED, StandardCopyOption.REPLACE_EXISTING);
  }

  private static boolean isSame(Path file, Path other) throws IOException {
    return Files.exists(other) && Files.mismatch(file, other) < 0;
  }

  private static void require(String otherwise, String... command) {
    try {
      CheckedCommand.run(FOLDER, command);
    } catch (IOException e) {
      throw new AssertionError(otherwise + "; in " + FOLDER.toAbsolutePath(), e);
    }
  }
}
