package io.sentinelha.cli.client;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The operator's terminal. Text is fitted to its width; for a pipe or a file, lines stay whole. */
public record Terminal(int width) {

  public static final Terminal UNLIMITED = new Terminal(Integer.MAX_VALUE);

  private static final int MIN_WIDTH = 40;
  private static final String CONTINUED = " \\";

  /** An argument of a shell command, which may contain quoted spaces. */
  private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\\\.|\\S)++");

  /** The variable COLUMNS, or else the terminal of standard output. */
  public static Terminal current() {
    String columns = System.getenv().getOrDefault("COLUMNS", "");
    if (columns.matches("[1-9]\\d{0,3}")) {
      return new Terminal(Math.max(MIN_WIDTH, Integer.parseInt(columns)));
    }
    return isOutputATerminal()
        ? new Terminal(new UsageMessageSpec().autoWidth(true).width())
        : UNLIMITED;
  }

  private static boolean isOutputATerminal() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/1"))
          .toString()
          .matches("/dev/(pts/|tty).*");
    } catch (IOException e) {
      return console().isPresent();
    }
  }

  /** Breaks a text between words, into lines that fit after a margin. */
  public List<String> wrap(String text, int margin) {
    return text.length() <= width - margin
        ? List.of(text)
        : fill(List.of(text.split(" +")), width - margin);
  }

  /** Breaks a shell command with backslashes, so that it can still be pasted. */
  public List<String> wrapCommand(String command, int margin) {
    if (command.length() <= width - margin) {
      return List.of(command);
    }
    List<String> lines =
        fill(
            ARGUMENT.matcher(command).results().map(MatchResult::group).toList(),
            width - margin - CONTINUED.length());
    for (int i = 0; i < lines.size() - 1; i++) {
      lines.set(i, lines.get(i) + CONTINUED);
    }
    return lines;
  }

  private static List<String> fill(List<String> words, int room) {
    List<String> lines = new ArrayList<>(List.of(""));
    for (String word : words) {
      String last = lines.getLast();
      if (last.isEmpty() || last.length() + 1 + word.length() <= room) {
        lines.set(lines.size() - 1, last.isEmpty() ? word : last + " " + word);
      } else {
        lines.add(word);
      }
    }
    return lines;
  }

  /** Prints a line, and indents its continuations a little further than the line itself. */
  public void println(PrintWriter out, String line) {
    if (line.length() <= width) {
      out.println(line);
      return;
    }
    String margin = " ".repeat(line.length() - line.stripLeading().length());
    List<String> lines = wrap(line.stripLeading(), margin.length() + 4);
    for (int i = 0; i < lines.size(); i++) {
      out.println(margin + (i == 0 ? "" : "    ") + lines.get(i));
    }
  }

  public static Optional<Console> console() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
