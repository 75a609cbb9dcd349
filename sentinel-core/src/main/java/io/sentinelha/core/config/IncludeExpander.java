package io.sentinelha.core.config;

import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IncludeGlob;
import io.sentinelha.resp.lines.IncludeReader;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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
final class IncludeExpander {

  private static final int MAX_INCLUDED_BYTES = 16 << 20;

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
    run.reader.read(
        start.resolve(name),
        main,
        (number, line) -> {
          run.responsibleLine = fixed ? ConfigStatement.EXTERNAL : number - 1;
          run.line(new Origin(name, number), run.responsibleLine, line);
        });
    run.responsibleLine = ConfigStatement.EXTERNAL;
    for (ExtraLines appendix : appendices) {
      for (int i = 0; i < appendix.lines().size(); i++) {
        Origin origin = new Origin(appendix.name(), appendix.numbered() ? i + 1 : 0);
        run.line(origin, ConfigStatement.EXTERNAL, appendix.lines().get(i));
      }
    }
    started = true;
    return new ExpandedConfig(run.statements, run.faults, run.directory);
  }

  /** One pass over all lines. */
  private final class Run {
    private final List<ConfigStatement> statements = new ArrayList<>();
    private final List<ExpandedConfig.Fault> faults = new ArrayList<>();
    private final IncludeReader reader = new IncludeReader(MAX_INCLUDED_BYTES);
    private Path directory = start;

    private int position;
    private int responsibleLine;

    void line(Origin origin, int mainLine, String line) {
      position++;
      if (ConfigLines.isBlankOrComment(line)) {
        return;
      }
      Optional<List<String>> words = ConfigTokens.split(line);
      String fault = fault(line, words);
      if (!fault.isEmpty()) {
        report(Problem.ofLine(origin, fault));
        return;
      }
      List<String> all = words.orElseThrow();
      String name = ConfigTokens.lowerCase(all.get(0));
      ConfigStatement statement =
          new ConfigStatement(
              position, origin, mainLine, responsibleLine, name, all.subList(1, all.size()));
      statements.add(statement);
      applyIncludeOrDir(statement);
    }

    private String fault(String line, Optional<List<String>> words) {
      if (line.indexOf('\0') >= 0) {
        return "contains a NUL byte: this is not a text file";
      }
      if (words.isEmpty()) {
        return "has unbalanced quotes";
      }
      boolean tooLong =
          words.get().stream().anyMatch(word -> word.length() > TextValidator.MAX_VALUE_BYTES);
      return tooLong
          ? "has an argument of more than " + TextValidator.MAX_VALUE_BYTES + " bytes"
          : "";
    }

    /** Executes {@code include} and {@code dir}, which affect how later lines are read. */
    private void applyIncludeOrDir(ConfigStatement statement) {
      try {
        if (statement.name().equals("include")) {
          include(new DirectiveArguments(statement.arguments()));
        } else if (statement.name().equals("dir")) {
          changeDirectory(new DirectiveArguments(statement.arguments()));
        }
      } catch (InvalidValueException e) {
        report(
            new Problem(
                statement.origin(), statement.name(), Optional.empty(), e.rule(), e.value()));
      }
    }

    private void report(Problem problem) {
      faults.add(new ExpandedConfig.Fault(position, responsibleLine, problem));
    }

    private void changeDirectory(DirectiveArguments arguments) throws InvalidValueException {
      arguments.requireCount(1, 1, "<directory>");
      Path wanted = resolve(arguments.text(0));
      if (arguments.text(0).isEmpty() || !Files.isDirectory(wanted)) {
        throw new InvalidValueException(HostDependentErrors.NO_SUCH_DIRECTORY, arguments.text(0));
      }
      directory = wanted;
    }

    private void include(DirectiveArguments arguments) throws InvalidValueException {
      arguments.requireCount(1, 1, "<file or pattern>");
      String wanted = arguments.text(0);
      List<String> names = IncludeGlob.isPattern(wanted) ? matches(wanted) : List.of(wanted);
      for (String name : names) {
        includeOne(name);
      }
    }

    private List<String> matches(String pattern) {
      return matches.computeIfAbsent(
          directory + "\n" + pattern, key -> IncludeGlob.expand(directory, pattern));
    }

    private void includeOne(String name) throws InvalidValueException {
      Path file = resolve(name);
      int outer = responsibleLine;
      reader.include(
          file,
          name,
          () -> contentOf(file, name),
          (number, line) -> {
            responsibleLine = includedAfterStart.contains(file) ? outer : ConfigStatement.EXTERNAL;
            line(new Origin(name, number), ConfigStatement.EXTERNAL, line);
          });
      responsibleLine = outer;
    }

    private List<String> contentOf(Path file, String name) throws InvalidValueException {
      List<String> known = contents.get(file);
      if (known != null) {
        return known;
      }
      try {
        List<String> lines = files.readLines(file);
        contents.put(file, lines);
        if (started) {
          includedAfterStart.add(file);
        }
        return lines;
      } catch (IOException e) {
        throw new InvalidValueException("cannot be read (" + IoReason.of(e) + ")", name);
      }
    }

    private Path resolve(String name) throws InvalidValueException {
      try {
        return directory.resolve(name).normalize();
      } catch (InvalidPathException e) {
        throw new InvalidValueException("must be a valid path", name);
      }
    }
  }
}
