package io.sentinelha.core.config;

/**
 * The file and line where a directive appears.
 *
 * @param file the path as the operator or an {@code include} gave it, "command line" or "stdin"
 * @param line 1-based; 0 for the whole file or a source without line numbers
 */
public record Origin(String file, int line) {

  public static final Origin COMMAND_LINE = new Origin("command line", 0);

  /** Refers to a whole file. */
  public static Origin file(String name) {
    return new Origin(name, 0);
  }

  @Override
  public String toString() {
    return line == 0 ? file : file + ":" + line;
  }
}
