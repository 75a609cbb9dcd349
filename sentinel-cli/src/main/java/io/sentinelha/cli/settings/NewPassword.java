package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SecretText;
import io.sentinelha.cli.client.Terminal;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.file.BoundedFiles;
import io.sentinelha.resp.lines.IoReason;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that gives a new password without putting it into the process list. */
final class NewPassword {

  static final String VARIABLE = "SENTINEL_NEW_PASSWORD";

  private static final int MAX_BYTES = 512;

  @Option(
      names = "--new-password-file",
      paramLabel = "FILE",
      description = "A file whose only line is the new password, or - for standard input.")
  private Optional<String> file = Optional.empty();

  /** Empty without the option. */
  Optional<String> fromFile() {
    return file.map(NewPassword::read);
  }

  /** From the file, or else the variable, or else the terminal. */
  String require(String user) {
    return fromFile()
        .or(() -> Optional.ofNullable(System.getenv(VARIABLE)).map(text -> valid(text, VARIABLE)))
        .or(() -> Terminal.console().map(console -> ask(console, user)))
        .orElseThrow(() ->
            new CommandFailedException(
                CommandFailedException.USAGE_ERROR,
                "give the new password with --new-password-file or " + VARIABLE));
  }

  private static String read(String name) {
    String shown = name.equals("-") ? "standard input" : TextValidator.visible(name);
    try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
      String password = withoutLineEnds(BoundedFiles.text(in, name));
      Optional<String> problem = SecretText.problem(password);
      if (problem.isPresent()) {
        throw new CommandFailedException(shown + " " + problem.get());
      }
      return valid(password, shown);
    } catch (IOException e) {
      throw new CommandFailedException(shown + " " + IoReason.unreadable(e));
    }
  }

  private static String withoutLineEnds(String text) {
    int end = text.length();
    while (end > 0 && "\r\n".indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return text.substring(0, end);
  }

  private static String ask(Console console, String user) {
    char[] first = console.readPassword("New password of %s: ", TextValidator.visible(user));
    if (first == null || !Arrays.equals(first, console.readPassword("Repeat it: "))) {
      throw new CommandFailedException("nothing was changed: the passwords differ");
    }
    return valid(new String(first), "the input");
  }

  /** Invisible characters would be missing from the applications' copies. */
  private static String valid(String password, String source) {
    if (password.isEmpty()
        || !ByteText.isUtf8(password)
        || TextValidator.isLonger(password, MAX_BYTES)
        || password.matches("(?s) .*|.* |.*[\\p{C}\\p{Z}&&[^ ]].*")) {
      throw new CommandFailedException(
          "%s must hold one password of 1 to %d bytes in UTF-8, without invisible characters or spaces at its ends"
              .formatted(source, MAX_BYTES));
    }
    return password;
  }
}
