package io.sentinelha.it;

import io.sentinelha.group.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs one {@code sentinel} command to completion and captures its output. */
public final class Cli {

  /** The exit status and the lines of standard output and standard error. */
  public record Outcome(int status, List<String> out, List<String> err) {}

  private static final int WAIT_SECONDS = 120;

  private Cli() {}

  /** Runs one command in a working directory. */
  public static Outcome run(Path directory, String... arguments) throws IOException {
    return runWith(List.of(), directory, arguments);
  }

  /** The same under a wrapper, such as {@code env} or {@code ip netns exec}. */
  public static Outcome runWith(List<String> wrapper, Path directory, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(wrapper);
    command.add(Product.launcher());
    command.addAll(List.of(arguments));
    try (ScratchDirectory scratch = ScratchDirectory.create()) {
      Path out = scratch.directory().resolve("stdout");
      Path err = scratch.directory().resolve("stderr");
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectInput(new File("/dev/null"))
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      if (process
          .onExit()
          .completeOnTimeout(process, WAIT_SECONDS, TimeUnit.SECONDS)
          .join()
          .isAlive()) {
        process.destroyForcibly();
        throw new IllegalStateException("the command did not exit in time: " + command);
      }
      return new Outcome(process.exitValue(), Files.readAllLines(out), Files.readAllLines(err));
    }
  }

  /** Runs a command, whose arguments are separated by spaces, against the supervisor at a port. */
  public static Outcome at(int port, String line) throws IOException {
    return run(CheckedCommand.ROOT, (line + " -p " + port).split(" "));
  }
}
