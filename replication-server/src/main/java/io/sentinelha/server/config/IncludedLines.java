package io.sentinelha.server.config;

import io.sentinelha.resp.lines.FilePattern;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.lines.Lines;
import io.sentinelha.resp.lines.Words;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads a file, and others where it includes them. Their names start from the working directory, or
 * from what a {@code dir} line before them says; those that are not there, from the folder of the
 * file that names them.
 */
final class IncludedLines {

  private static final int DEEPEST = 64;
  private static final int MOST_LINES = 200_000;
  private static final String STANDARD_INPUT = "/dev/stdin";

  /** A password is any bytes. */
  private static final Set<String> WITH_PASSWORDS =
      Set.of("requirepass", "masterauth", "primaryauth", "user");

  private interface Content {
    byte[] read() throws IOException;
  }

  private final BiConsumer<String, List<String>> statements;
  private final List<String> problems;
  private final Deque<Path> open = new ArrayDeque<>();
  private Path directory = Path.of("");
  private int count;

  /** Passes the origin and the words of each statement on, and adds what is wrong to a list. */
  IncludedLines(BiConsumer<String, List<String>> statements, List<String> problems) {
    this.statements = statements;
    this.problems = problems;
  }

  void read(Path file) {
    read(file, file.toString(), file.toString(), () -> Files.readAllBytes(file));
  }

  void read(InputStream standardInput) {
    read(Path.of(STANDARD_INPUT), STANDARD_INPUT, STANDARD_INPUT, standardInput::readAllBytes);
  }

  /**
   * @param name as it was given
   * @param from where it was named, for messages
   */
  private void read(Path file, String name, String from, Content source) {
    List<String> lines;
    try {
      byte[] content = source.read();
      if (Lines.isUtf16(content)) {
        problems.add(name + ": is saved as UTF-16: save the file as UTF-8");
        return;
      }
      lines = Lines.of(content);
    } catch (IOException e) {
      problems.add(from + ": cannot be read (" + IoReason.of(e) + "): " + file.toAbsolutePath());
      return;
    }
    count += 1 + lines.size();
    if (count > MOST_LINES) {
      problems.add(from + ": makes included files longer than " + MOST_LINES + " lines in all");
      return;
    }
    open.push(file.toAbsolutePath().normalize());
    for (int i = 0; i < lines.size() && count <= MOST_LINES; i++) {
      line(name + ":" + (i + 1), lines.get(i));
    }
    open.pop();
  }

  private void line(String origin, String line) {
    if (Lines.isSilent(line)) {
      return;
    }
    List<String> words = Words.split(line).orElse(List.of());
    if (words.isEmpty()) {
      problems.add(origin + ": unbalanced quotes");
    } else if (!WITH_PASSWORDS.contains(words.get(0).toLowerCase(Locale.ROOT))
        && words.stream().anyMatch(word -> Words.toText(word).isEmpty())) {
      String name = Words.toText(words.get(0)).orElse("its name");
      problems.add(origin + ": " + name + ": must be UTF-8 text");
    } else {
      follow(origin, words.stream().map(Words::toAnyText).toList());
    }
  }

  /** Takes a statement that is split already, from a file or from the command line. */
  void follow(String origin, List<String> words) {
    boolean hasOneValue = words.size() == 2 && !words.get(1).isEmpty();
    if (words.get(0).equalsIgnoreCase("include")) {
      if (hasOneValue) {
        include(origin, words.get(1));
      } else {
        problems.add(origin + ": include: takes the name of a file, or a pattern");
      }
      return;
    }
    if (words.get(0).equalsIgnoreCase("dir") && hasOneValue) {
      directory = path(directory, words.get(1));
    }
    statements.accept(origin, words);
  }

  private void include(String origin, String wanted) {
    Path folder = open.isEmpty() ? directory : open.getFirst().resolveSibling("");
    for (String name : names(wanted, folder)) {
      Path file = path(directory, name);
      Path beside = path(folder, name);
      Path found = Files.exists(file) || !Files.exists(beside) ? file : beside;
      if (open.contains(found.toAbsolutePath().normalize())) {
        problems.add(origin + ": include: leads back to a file that is being read: " + name);
      } else if (open.size() >= DEEPEST) {
        problems.add(origin + ": include: is nested more than " + DEEPEST + " deep: " + name);
      } else {
        read(found, name, origin + ": include", () -> Files.readAllBytes(found));
      }
    }
  }

  private List<String> names(String wanted, Path folder) {
    if (!FilePattern.isPattern(wanted)) {
      return List.of(wanted);
    }
    List<String> names = FilePattern.expand(directory, wanted);
    return names.isEmpty() ? FilePattern.expand(folder, wanted) : names;
  }

  private static Path path(Path base, String name) {
    try {
      return base.resolve(name);
    } catch (InvalidPathException e) {
      return base; // A folder, which cannot be read as a file; the setting says what is wrong.
    }
  }
}
