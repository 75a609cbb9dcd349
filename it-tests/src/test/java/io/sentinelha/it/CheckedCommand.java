package io.sentinelha.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** Runs an external program to completion and requires exit status 0. */
public final class CheckedCommand {

  /** The repository root; tests run in their module's directory. */
  public static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private CheckedCommand() {}

  /** Returns the program's output, or throws with that output if the exit status is not 0. */
  public static String run(Path directory, String... command) throws IOException {
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(
          String.join(" ", command)
              + " exited with status "
              + process.exitValue()
              + ":\n"
              + output);
    }
    return output;
  }
}
