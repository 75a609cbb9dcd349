package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.lines.Lines;
import io.sentinelha.resp.lines.Slips;
import io.sentinelha.resp.lines.Words;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Loads a supervisor's configuration: reads all sources, merges the state file and validates. */
final class ConfigReader {

  private final Sources sources;
  private final List<Problem> problems = new ArrayList<>();

  ConfigReader(Sources sources) {
    this.sources = sources;
  }

  /**
   * The result of loading.
   *
   * @param lines the lines of the main file
   * @param server the server directives that the state file sets, with their arguments
   * @param removed masters that were removed at run time but still appear in read-only lines
   */
  record Loaded(
      Interpretation result,
      List<String> lines,
      Map<String, List<List<String>>> server,
      List<String> removed) {}

  /**
   * Loads the configuration.
   *
   * @param elsewhere whether the file is meant for another host
   */
  Loaded read(boolean elsewhere) throws ConfigException {
    List<String> lines = mainLines();
    SideFile side = sideFile();
    Expansion expansion = sources.expand(lines);
    Interpretation result = Interpreter.interpret(expansion, Set.copyOf(side.removed()));
    problems.addAll(result.problems());
    problems.addAll(Overlay.apply(side, sideName(), result));
    problems.addAll(StartupChecks.cluster(result, sources.variables(), sources.name(), elsewhere));
    if (elsewhere) {
      problems.stream().filter(ThisMachine::isToBlame).forEach(result.warnings::add);
      problems.removeIf(ThisMachine::isToBlame);
    }
    if (problems.isEmpty()) {
      StartupChecks.aclFile(result, !elsewhere).ifPresent(problems::add);
    }
    if (problems.isEmpty() && !elsewhere) {
      StartupChecks.tls(result).ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    expansion.statements().forEach(statement -> warnOfSlips(statement, result));
    if (lines.size() == 1 && lines.get(0).indexOf('\r') >= 0) {
      String rule = "has CR line endings, so it is read as one line: convert them to LF";
      result.warnings.add(Problem.ofFile(sources.name(), rule));
    }
    Checks.checkValues(result);
    if (sources.hasFile()) {
      Checks.checkFile(result, sources);
    }
    return new Loaded(result, lines, serverValues(side, result), side.removed());
  }

  /** Warns about typographic quotes, invisible characters and unexpanded variables. */
  private static void warnOfSlips(Statement statement, Interpretation result) {
    List<String> arguments = statement.arguments();
    boolean isSentinel = statement.name().equals("sentinel") && !arguments.isEmpty();
    String directive = isSentinel ? statement.subcommand() : statement.name();
    boolean hasPrimary = isSentinel && Directives.primary(directive).isPresent();
    Optional<String> primary =
        hasPrimary && arguments.size() > 1
            ? Optional.of(Words.toAnyText(arguments.get(1)))
            : Optional.empty();
    for (String word : arguments) {
      Slips.inValue(Words.toAnyText(word))
          .ifPresent(rule -> result.warn(statement.origin(), directive, primary, rule));
    }
  }

  private List<String> mainLines() throws ConfigException {
    if (!sources.hasFile()) {
      return List.of();
    }
    try {
      byte[] content = sources.files().read(sources.file());
      if (Lines.isUtf16(content)) {
        throw ConfigException.ofFile(sources.name(), "is UTF-16: save it as UTF-8");
      }
      return Lines.of(content);
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), "cannot be read (" + IoReason.of(e) + ")");
    }
  }

  private SideFile sideFile() {
    try {
      Path file = sources.sideFile();
      byte[] content = sources.files().read(file);
      return SideFileFormat.read(file.toString(), content);
    } catch (NoSuchFileException e) {
      return SideFile.EMPTY;
    } catch (IOException e) {
      problems.add(Problem.ofFile(sideName(), "cannot be read (" + IoReason.of(e) + ")"));
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
    return SideFile.EMPTY;
  }

  private String sideName() {
    try {
      return sources.sideFile().toString();
    } catch (IOException e) {
      return sources.name(); // Reading the main file has already failed.
    }
  }

  private static Map<String, List<List<String>>> serverValues(
      SideFile side, Interpretation result) {
    Map<String, List<List<String>>> values = new LinkedHashMap<>();
    side.server().forEach((name, replacement) -> values.put(name, replacement.value()));
    // Drop values that an edited line has overridden, or the next save would undo the edit.
    values
        .entrySet()
        .removeIf(one -> !one.getValue().equals(result.serverArguments.get(one.getKey())));
    return values;
  }
}
