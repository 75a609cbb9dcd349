package io.sentinelha.resp.lines;

import java.io.IOException;

/**
 * Thrown for a configuration or ACL file that has the wrong encoding or line endings, or is too
 * large.
 */
public final class UnreadableTextException extends IOException {

  private static final long serialVersionUID = 1L;

  private final int line;
  private final String rule;

  UnreadableTextException(int line, String rule) {
    super((line == 0 ? "it " : "line " + line + " ") + rule);
    this.line = line;
    this.rule = rule;
  }

  /** The 1-based line, or 0 if the whole file is concerned. */
  public int line() {
    return line;
  }

  /** Worded to follow the file's name and line. */
  public String rule() {
    return rule;
  }
}
