package io.sentinelha.cli.data;

import io.sentinelha.cli.base.CommandFailedException;
import java.io.Console;
import java.util.Locale;
import java.util.Optional;

/** The operator's terminal, if standard input and output are one. */
public final class Terminal {

  private Terminal() {}

  @SuppressWarnings("SystemConsoleNull") // Java 22 to 24 are handled by isTerminal.
  public static Optional<Console> console() {
    return Optional.ofNullable(System.console()).filter(Terminal::isTerminal);
  }

  private static boolean isTerminal(Console console) {
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException e) {
      return true; // Before Java 22, only a terminal has a console.
    }
  }

  /**
   * Fails the command unless the operator agrees. A script must give --yes.
   *
   * @param loss what would be destroyed, as in "this deletes 5 keys"
   */
  public static void requireConsent(String loss, boolean isConfirmed) {
    if (isConfirmed) {
      return;
    }
    Console console =
        console()
            .orElseThrow(
                () ->
                    new CommandFailedException(
                        "nothing was changed, because " + loss + ". Add --yes to confirm"));
    String answer = console.readLine("Warning: %s. Continue? [y/N] ", loss);
    if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
      throw new CommandFailedException("nothing was changed");
    }
  }
}
