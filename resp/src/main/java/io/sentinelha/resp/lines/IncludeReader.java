package io.sentinelha.resp.lines;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Walks through a configuration file and the files that it includes, and rejects include cycles,
 * excessive nesting and excessive size.
 */
public final class IncludeReader {

  private static final int MAX_DEPTH = 64;

  /** For all included files together. Files that include the next one twice grow exponentially. */
  private static final int MAX_LINES = 200_000;

  /** Supplies the lines of a file. */
  public interface Loader {
    List<String> load() throws InvalidValueException;
  }

  /** Receives each line that is not blank or a comment, with its 1-based number. */
  public interface LineHandler {
    void accept(int number, String line);
  }

  private final long maxBytes;
  private final Deque<Path> open = new ArrayDeque<>();
  private long includedLines;
  private long includedBytes;

  public IncludeReader(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** The file that is being read, if any. */
  public Optional<Path> current() {
    return Optional.ofNullable(open.peek());
  }

  /** Passes the lines of a file to the handler, which may call {@link #include}. */
  public void read(Path file, List<String> lines, LineHandler handler) {
    open.push(file.toAbsolutePath().normalize());
    for (int i = 0; i < lines.size(); i++) {
      if (!ConfigLines.isBlankOrComment(lines.get(i))) {
        handler.accept(i + 1, lines.get(i));
      }
    }
    open.pop();
  }

  /** Reads an included file, which the {@code include} line refers to as {@code name}. */
  public void include(Path file, String name, Loader loader, LineHandler handler)
      throws InvalidValueException {
    if (isFull()) {
      return; // Reported already.
    }
    if (open.contains(file.toAbsolutePath().normalize())) {
      throw new InvalidValueException("must not lead back to a file that is being read", name);
    }
    if (open.size() >= MAX_DEPTH) {
      throw new InvalidValueException("is nested more than " + MAX_DEPTH + " deep", name);
    }
    List<String> lines = loader.load();
    includedLines += 1 + lines.size();
    includedBytes += lines.stream().mapToLong(String::length).sum();
    if (isFull()) {
      String size = maxBytes == Long.MAX_VALUE ? "" : " and " + (maxBytes >> 20) + " MiB";
      throw new InvalidValueException(
          "must not make included files longer than " + MAX_LINES + " lines" + size + " in all",
          name);
    }
    read(file, lines, handler);
  }

  private boolean isFull() {
    return includedLines > MAX_LINES || includedBytes > maxBytes;
  }
}
