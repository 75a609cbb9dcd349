package io.sentinelha.server.config;

import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IncludeGlob;
import io.sentinelha.resp.lines.IncludeReader;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.lines.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Splits the data server's configuration into statements, expanding {@code include} in place. A
 * relative include is looked up in the working directory or the last {@code dir}, and then next to
 * the including file.
 */
final class ServerConfigReader {

  private static final String STANDARD_INPUT = "/dev/stdin";

  /** Directives whose arguments need not be UTF-8. */
  private static final Set<String> WITH_PASSWORDS =
      Set.of("requirepass", "masterauth", "primaryauth", "user");

  private interface Content {
    List<String> read() throws IOException;
  }

  private final BiConsumer<String, List<String>> statements;
  private final List<String> problems;
  private final IncludeReader reader = new IncludeReader(Long.MAX_VALUE);
  private Path directory = Path.of("");

  /** Passes each statement with its origin to {@code statements}, and adds errors to the list. */
  ServerConfigReader(BiConsumer<String, List<String>> statements, List<String> problems) {
    this.statements = statements;
    this.problems = problems;
  }

  void read(Path file) {
    read(file, () -> ConfigLines.read(file));
  }

  void read(InputStream standardInput) {
    read(Path.of(STANDARD_INPUT), () -> ConfigLines.read(standardInput));
  }

  private void read(Path file, Content source) {
    try {
      reader.read(
          file, load(file, file.toString(), source), (n, line) -> line(file + ":" + n, line));
    } catch (InvalidValueException e) {
      report(file.toString(), e);
    }
  }

  private List<String> load(Path file, String name, Content source) throws InvalidValueException {
    try {
      return source.read();
    } catch (UnreadableTextException e) {
      problems.add(name + (e.line() == 0 ? "" : ":" + e.line()) + ": " + e.rule());
      return List.of();
    } catch (IOException e) {
      throw new InvalidValueException(
          "cannot be read (" + IoReason.of(e) + ")", file.toAbsolutePath().toString());
    }
  }

  private void report(String origin, InvalidValueException error) {
    problems.add(origin + ": " + error.rule() + ": " + error.value().orElse(""));
  }

  private void line(String origin, String line) {
    List<String> words = ConfigTokens.split(line).orElse(List.of());
    if (words.isEmpty()) {
      problems.add(origin + ": unbalanced quotes");
    } else if (!WITH_PASSWORDS.contains(words.get(0).toLowerCase(Locale.ROOT))
        && words.stream().anyMatch(word -> ConfigTokens.toText(word).isEmpty())) {
      String name = ConfigTokens.toText(words.get(0)).orElse("its name");
      problems.add(origin + ": " + name + ": must be UTF-8 text");
    } else {
      follow(origin, words.stream().map(ConfigTokens::toAnyText).toList());
    }
  }

  /** Handles a split statement from a file or from the command line. */
  void follow(String origin, List<String> words) {
    boolean hasOneValue = words.size() == 2 && !words.get(1).isEmpty();
    if (words.get(0).equalsIgnoreCase("include")) {
      if (hasOneValue) {
        include(origin, words.get(1));
      } else {
        problems.add(origin + ": include: takes a file name or a pattern");
      }
      return;
    }
    if (words.get(0).equalsIgnoreCase("dir") && hasOneValue) {
      directory = path(directory, words.get(1));
    }
    statements.accept(origin, words);
  }

  private void include(String origin, String wanted) {
    Path includingDirectory =
        reader.current().map(file -> file.resolveSibling("")).orElse(directory);
    for (String name : names(wanted, includingDirectory)) {
      Path file = path(directory, name);
      Path beside = path(includingDirectory, name);
      Path found = Files.exists(file) || !Files.exists(beside) ? file : beside;
      try {
        reader.include(
            found,
            name,
            () -> load(found, name, () -> ConfigLines.read(found)),
            (n, line) -> line(name + ":" + n, line));
      } catch (InvalidValueException e) {
        report(origin + ": include", e);
      }
    }
  }

  private List<String> names(String wanted, Path includingDirectory) {
    if (!IncludeGlob.isPattern(wanted)) {
      return List.of(wanted);
    }
    List<String> names = IncludeGlob.expand(directory, wanted);
    return names.isEmpty() ? IncludeGlob.expand(includingDirectory, wanted) : names;
  }

  private static Path path(Path base, String name) {
    try {
      return base.resolve(name);
    } catch (InvalidPathException e) {
      return base; // A directory cannot be read as a file, so the error is reported later.
    }
  }
}
