package io.sentinelha.cli.control;

import java.util.Locale;
import java.util.Optional;

/** Asks the operator for confirmation on the terminal. */
final class Prompt {

  private Prompt() {}

  /** Returns the answer, or empty if there is no terminal. */
  @SuppressWarnings("SystemConsoleNull") // Before Java 22 it is null without a terminal.
  static Optional<Boolean> confirm(String warning) {
    return Optional.ofNullable(System.console())
        .map(console -> String.valueOf(console.readLine("%sContinue? [y/N] ", warning)))
        .map(answer -> answer.toLowerCase(Locale.ROOT).startsWith("y"));
  }
}
