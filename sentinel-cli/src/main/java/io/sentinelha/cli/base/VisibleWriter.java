package io.sentinelha.cli.base;

import io.sentinelha.core.engine.TextRule;
import java.io.PrintWriter;

/**
 * For text that repeats what others chose: their names, their answers. Characters that would
 * command a terminal are printed as they are written in a string.
 */
public final class VisibleWriter extends PrintWriter {

  public VisibleWriter(PrintWriter to) {
    super(to, true);
  }

  @Override
  public void write(String text, int from, int length) {
    String shown = TextRule.visible(text.substring(from, from + length));
    super.write(shown, 0, shown.length());
  }
}
