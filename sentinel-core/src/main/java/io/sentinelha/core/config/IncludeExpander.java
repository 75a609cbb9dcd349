package io.sentinelha.core.config;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.IncludeGlob;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.StatementReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns the configuration file and any extra lines into statements, expanding {@code include} in
 * place. As in Redis, a {@code dir} line changes the base of the relative paths that follow it.
 *
 * <p>Included files are cached, so a running supervisor keeps the content that it started with.
 * Errors in a file that was included after the start are attributed to its {@code include} line,
 * which a save can comment out.
 */
final class IncludeExpander implements StatementReader.Source {

  private final FileOps files;
  private final Path start;
  private final Map<Path, List<String>> contents = new HashMap<>();
  private final Map<String, List<String>> matches = new HashMap<>();
  private final Set<Path> includedAfterStart = new HashSet<>();
  private boolean started;

  IncludeExpander(FileOps files, Path start) {
    this.files = files;
    this.start = start;
  }

  /**
   * Expands the main file and then the appendices.
   *
   * @param name the main file as the operator named it
   * @param fixed whether the main file is read-only, which makes all of its lines external
   */
  ExpandedConfig expand(
      String name, List<String> main, boolean fixed, List<ExtraLines> appendices) {
    Run run = new Run();
    run.isRewritable = !fixed;
    run.reader.read(start.resolve(name), name, main);
    run.isRewritable = false;
    for (ExtraLines appendix : appendices) {
      for (int i = 0; i < appendix.lines().size(); i++) {
        int number = appendix.numbered() ? i + 1 : 0;
        run.reader.readLine(appendix.name(), number, appendix.lines().get(i));
      }
    }
    started = true;
    return new ExpandedConfig(run.statements, run.faults, run.directory);
  }

  @Override
  public List<String> matches(Path base, String pattern) {
    return matches.computeIfAbsent(base + "\n" + pattern, key -> IncludeGlob.expand(base, pattern));
  }

  @Override
  public List<String> lines(Path file) throws IOException {
    List<String> lines = contents.get(file);
    if (lines == null) {
      lines = files.readLines(file);
      contents.put(file, lines);
      if (started) {
        includedAfterStart.add(file);
      }
    }
    return lines;
  }

  /** One pass over all lines. */
  private final class Run implements StatementReader.Listener {
    private final List<ConfigStatement> statements = new ArrayList<>();
    private final List<ExpandedConfig.Fault> faults = new ArrayList<>();
    private final StatementReader reader =
        new StatementReader(IncludeExpander.this, TextValidator.MAX_VALUE_BYTES, this);
    private Path directory = start;
    private boolean isRewritable;
    private int position;

    /** The line of the main file that is being read, or whose include is. */
    private int mainLine;

    @Override
    public void onStatement(String file, int line, String name, List<String> arguments) {
      advanceTo(line);
      Origin origin = new Origin(file, line);
      int ownLine = reader.openIncludes().isEmpty() ? mainLine : ConfigStatement.EXTERNAL;
      statements.add(
          new ConfigStatement(position, origin, ownLine, responsibleLine(), name, arguments));
      try {
        if (name.equals("include")) {
          include(new DirectiveArguments(arguments));
        } else if (name.equals("dir")) {
          changeDirectory(new DirectiveArguments(arguments));
        }
      } catch (InvalidValueException e) {
        report(new Problem(origin, name, Optional.empty(), e.rule(), e.value()));
      }
    }

    @Override
    public void onInvalidLine(String file, int line, String rule) {
      advanceTo(line);
      report(Problem.ofLine(new Origin(file, line), rule));
    }

    private void advanceTo(int line) {
      position++;
      if (reader.openIncludes().isEmpty()) {
        mainLine = isRewritable ? line - 1 : ConfigStatement.EXTERNAL;
      }
    }

    private int responsibleLine() {
      return includedAfterStart.containsAll(reader.openIncludes())
          ? mainLine
          : ConfigStatement.EXTERNAL;
    }

    private void report(Problem problem) {
      faults.add(new ExpandedConfig.Fault(position, responsibleLine(), problem));
    }

    private void changeDirectory(DirectiveArguments arguments) throws InvalidValueException {
      arguments.requireCount(1, 1, "<directory>");
      Path wanted = StatementReader.resolve(directory, arguments.text(0));
      if (arguments.text(0).isEmpty() || !Files.isDirectory(wanted)) {
        throw new InvalidValueException(HostDependentErrors.NO_SUCH_DIRECTORY, arguments.text(0));
      }
      directory = wanted;
    }

    private void include(DirectiveArguments arguments) throws InvalidValueException {
      arguments.requireCount(1, 1, "<file or pattern>");
      reader.include(directory, arguments.text(0));
    }
  }
}
