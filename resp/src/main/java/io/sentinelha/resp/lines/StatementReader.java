package io.sentinelha.resp.lines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Splits the lines of a configuration into statements, and follows its includes. */
public final class StatementReader {

  private static final int MAX_INCLUDED_BYTES = 16 << 20;

  /** Receives the lines that are not blank or comments, in reading order. */
  public interface Listener {
    /**
     * Takes a statement, and calls {@link #include} if it is one.
     *
     * @param name in lower case
     * @param arguments byte strings
     */
    void onStatement(String file, int line, String name, List<String> arguments);

    /** Takes a line that is no statement. The rule is worded to follow the file and line. */
    void onInvalidLine(String file, int line, String rule);
  }

  /** Supplies included files. */
  public interface Source {
    List<String> lines(Path file) throws IOException;

    /** The files that match a pattern, in order. A file with that very name wins. */
    default List<String> matches(Path base, String pattern) throws InvalidValueException {
      return Files.exists(resolve(base, pattern))
          ? List.of(pattern)
          : IncludeGlob.expand(base, pattern);
    }
  }

  private final IncludeReader reader = new IncludeReader(MAX_INCLUDED_BYTES);
  private final Deque<Path> openIncludes = new ArrayDeque<>();
  private final Source source;
  private final int maxArgumentBytes;
  private final Listener listener;

  public StatementReader(Source source, int maxArgumentBytes, Listener listener) {
    this.source = source;
    this.maxArgumentBytes = maxArgumentBytes;
    this.listener = listener;
  }

  /** The file that is being read, if any. */
  public Optional<Path> currentFile() {
    return reader.current();
  }

  /** The included files that lead to the current statement; empty outside of includes. */
  public List<Path> openIncludes() {
    return List.copyOf(openIncludes);
  }

  /** Reads the main file, which messages refer to as {@code name}. */
  public void read(Path file, String name, List<String> lines) {
    reader.read(file, lines, (number, line) -> readLine(name, number, line));
  }

  /** Reads one line, which need not come from a file. */
  public void readLine(String file, int number, String line) {
    if (ConfigLines.isBlankOrComment(line)) {
      return;
    }
    List<String> words = ConfigTokens.split(line).orElse(List.of());
    if (line.indexOf('\0') >= 0) {
      listener.onInvalidLine(file, number, "contains a NUL byte: this is not a text file");
    } else if (words.isEmpty()) {
      listener.onInvalidLine(file, number, "has unbalanced quotes");
    } else if (words.stream().anyMatch(word -> word.length() > maxArgumentBytes)) {
      listener.onInvalidLine(
          file, number, "has an argument of more than " + maxArgumentBytes + " bytes");
    } else {
      String name = ConfigTokens.lowerCase(words.get(0));
      listener.onStatement(file, number, name, words.subList(1, words.size()));
    }
  }

  /** Reads a file, or all that match a pattern. A relative name begins at {@code base}. */
  public void include(Path base, String wanted) throws InvalidValueException {
    boolean isPattern = IncludeGlob.isPattern(wanted);
    for (String name : isPattern ? source.matches(base, wanted) : List.of(wanted)) {
      Path file = resolve(base, name);
      openIncludes.push(file);
      try {
        reader.include(
            file, name, () -> load(file, name), (number, line) -> readLine(name, number, line));
      } finally {
        openIncludes.pop();
      }
    }
  }

  private List<String> load(Path file, String name) throws InvalidValueException {
    try {
      return source.lines(file);
    } catch (IOException e) {
      throw new InvalidValueException("cannot be read (" + IoReason.of(e) + ")", name);
    }
  }

  /** The path that an argument names. */
  public static Path resolve(Path base, String name) throws InvalidValueException {
    try {
      return base.resolve(name).normalize();
    } catch (InvalidPathException e) {
      throw new InvalidValueException("must be a valid path", name);
    }
  }
}
