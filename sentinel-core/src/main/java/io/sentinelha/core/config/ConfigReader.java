package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.resp.lines.UnreadableTextException;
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

  private final ConfigInputs sources;
  private final List<Problem> problems = new ArrayList<>();

  ConfigReader(ConfigInputs sources) {
    this.sources = sources;
  }

  /**
   * The result of loading.
   *
   * @param lines the lines of the main file
   * @param server the server directives that the state file sets, with their arguments
   * @param saved the state file as it was read
   */
  record Loaded(
      ParsedConfig result,
      List<String> lines,
      Map<String, List<List<String>>> server,
      StateFileContent saved) {}

  /**
   * Loads the configuration.
   *
   * @param forOtherHost whether the file is meant for another host
   */
  Loaded read(boolean forOtherHost) throws ConfigException {
    List<String> lines = mainLines();
    StateFileContent saved = readStateFile();
    ExpandedConfig expansion = sources.expand(lines);
    ParsedConfig result = DirectiveInterpreter.interpret(expansion, Set.copyOf(saved.removed()));
    problems.addAll(result.problems());
    StateFileContent stateFile = SupersededState.remove(saved, stateFileName(), result);
    problems.addAll(StateFileOverlay.apply(stateFile, stateFileName(), result));
    problems.addAll(
        StartupChecks.cluster(result, sources.source().variables(), sources.name(), forOtherHost));
    problems.addAll(StartupChecks.unsafeToIgnore(result));
    if (forOtherHost) {
      problems.stream().filter(HostDependentErrors::isHostDependent).forEach(result.warnings::add);
      problems.removeIf(HostDependentErrors::isHostDependent);
    }
    if (problems.isEmpty()) {
      StartupChecks.helloAuth(result).ifPresent(problems::add);
      StartupChecks.aclFile(result, !forOtherHost).ifPresent(problems::add);
    }
    if (problems.isEmpty() && !forOtherHost) {
      StartupChecks.tls(result).ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
    expansion.statements().forEach(statement -> warnOfPasteErrors(statement, result));
    ConfigWarnings.checkValues(result);
    if (sources.hasFile()) {
      ConfigWarnings.checkFile(result, sources);
    }
    return new Loaded(result, lines, serverValues(stateFile, result), saved);
  }

  /** Whether the main file and the state file have this content now. */
  boolean finds(List<String> lines, StateFileContent saved) throws ConfigException {
    return mainLines().equals(lines) && readStateFile().equals(saved) && problems.isEmpty();
  }

  /** Warns about typographic quotes, invisible characters and unexpanded variables. */
  private static void warnOfPasteErrors(ConfigStatement statement, ParsedConfig result) {
    List<String> arguments = statement.arguments();
    boolean isSentinel = statement.name().equals("sentinel") && !arguments.isEmpty();
    String directive = isSentinel ? statement.subcommand() : statement.name();
    boolean hasMaster = isSentinel && Directives.master(directive).isPresent();
    Optional<String> master =
        hasMaster && arguments.size() > 1
            ? Optional.of(ConfigLint.beforeInvisible(ConfigTokens.toAnyText(arguments.get(1))))
            : Optional.empty();
    for (String word : arguments) {
      ConfigLint.inValue(ConfigTokens.toAnyText(word))
          .ifPresent(rule -> result.warn(statement.origin(), directive, master, rule));
    }
  }

  private List<String> mainLines() throws ConfigException {
    if (!sources.hasFile()) {
      return List.of();
    }
    try {
      return sources.files().readLines(sources.file());
    } catch (UnreadableTextException e) {
      throw new ConfigException(
          List.of(Problem.ofLine(new Origin(sources.name(), e.line()), e.rule())));
    } catch (IOException e) {
      throw ConfigException.ofFile(sources.name(), IoReason.unreadable(e));
    }
  }

  private StateFileContent readStateFile() {
    try {
      Path file = sources.stateFile();
      byte[] content = sources.files().read(file);
      return StateFileJson.read(file.toString(), content);
    } catch (NoSuchFileException e) {
      return StateFileContent.EMPTY;
    } catch (IOException e) {
      problems.add(Problem.ofFile(stateFileName(), IoReason.unreadable(e)));
    } catch (ConfigException e) {
      problems.addAll(e.problems());
    }
    return StateFileContent.EMPTY;
  }

  private String stateFileName() {
    try {
      return sources.stateFile().toString();
    } catch (IOException e) {
      return sources.name(); // Reading the main file has already failed.
    }
  }

  private static Map<String, List<List<String>>> serverValues(
      StateFileContent stateFile, ParsedConfig result) {
    Map<String, List<List<String>>> values = new LinkedHashMap<>();
    stateFile.server().forEach((name, replacement) -> values.put(name, replacement.value()));
    // Drop values that an edited line has overridden, or the next save would undo the edit.
    values
        .entrySet()
        .removeIf(one -> !one.getValue().equals(result.serverArguments.get(one.getKey())));
    return values;
  }
}
