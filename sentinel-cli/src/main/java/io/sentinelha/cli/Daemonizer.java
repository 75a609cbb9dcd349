package io.sentinelha.cli;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.cli.base.SelfCommandLine;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Implements {@code daemonize yes}. A JVM cannot fork, so this starts the same program again under
 * {@code setsid}.
 */
final class Daemonizer {

  private static final long STARTUP_WAIT_MILLIS = 1_500;

  /** Marks the child. Overriding the directive instead would make CONFIG REWRITE save "no". */
  private static final String CHILD_PROPERTY = "sentinel.daemonized";

  private Daemonizer() {}

  /** Whether this process already runs in the background. */
  static boolean isChild() {
    return Boolean.getBoolean(CHILD_PROPERTY);
  }

  /**
   * Starts the daemon and waits briefly, so that a startup failure reaches the caller.
   *
   * @param daemon the subcommand, {@code run} or {@code server}
   * @param input configuration read from standard input, which is passed on to the child
   */
  static int start(
      String daemon, List<String> arguments, List<String> options, RecordingStdin input)
      throws InterruptedException {
    requireReadableTwice(arguments);
    List<String> command = new ArrayList<>(SelfCommandLine.command());
    command.add(1, "-D" + CHILD_PROPERTY + "=true");
    command.add(0, "setsid");
    command.add(daemon);
    command.addAll(options);
    command.addAll(arguments);
    try {
      // Do not inherit stderr: if it is a pipe, its reader would wait until the daemon exits.
      Path errors = Files.createTempFile("sentinel", ".err");
      Process child =
          new ProcessBuilder(command)
              .redirectInput(
                  input.wasRead()
                      ? ProcessBuilder.Redirect.PIPE
                      : ProcessBuilder.Redirect.from(new File("/dev/null")))
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(errors.toFile())
              .start();
      if (input.wasRead()) {
        try (OutputStream toChild = child.getOutputStream()) {
          toChild.write(input.recorded());
        }
      }
      boolean ended = child.waitFor(STARTUP_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      System.err.write(Files.readAllBytes(errors));
      System.err.flush();
      Files.delete(errors);
      return ended ? child.exitValue() : 0;
    } catch (IOException e) {
      throw new CommandFailedException(
          "cannot run in the background ("
              + e.getMessage()
              + "); set 'daemonize no' and use a service manager");
    }
  }

  /** The child would read nothing from a drained pipe, and start without its passwords. */
  private static void requireReadableTwice(List<String> arguments) {
    String file = arguments.isEmpty() ? "" : arguments.get(0);
    if (file.equals("/dev/stdin") || (new File(file).exists() && !new File(file).isFile())) {
      throw new CommandFailedException(
          file
              + " cannot be read twice, as 'daemonize yes' requires; use a regular file, or - for"
              + " standard input");
    }
  }
}
