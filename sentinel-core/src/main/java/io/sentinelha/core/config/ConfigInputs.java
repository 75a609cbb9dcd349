package io.sentinelha.core.config;

import io.sentinelha.core.config.cluster.Variables;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the paths and extra lines of a {@link ConfigSource} once, for loading and every save.
 */
record ConfigInputs(
    ConfigSource source,
    FileOps files,
    IncludeExpander expander,
    List<ExtraLines> appendices,
    boolean isStateDirectoryImplied) {

  private static final String SUFFIX = ".state.json";
  private static final String NAME_WITHOUT_FILE = "sentinel.conf";

  static ConfigInputs open(ConfigSource source, FileOps files) throws ConfigException {
    if (source.file().isEmpty() && source.stateDirectory().isEmpty()) {
      throw ConfigException.ofFile(
          Origin.COMMAND_LINE.file(),
          "must begin with a configuration file: the supervisor saves its state there");
    }
    CommandLineDirectives commandLine = CommandLineDirectives.of(source.arguments());
    List<ExtraLines> appendices = new ArrayList<>();
    if (commandLine.readsStdin()) {
      appendices.add(new ExtraLines("stdin", readStdin(source), true));
    }
    for (Variables.Setting setting : source.variables().settings()) {
      String line =
          setting.directive() + " " + ConfigTokens.quote(ConfigTokens.toBytes(setting.value()));
      appendices.add(new ExtraLines(setting.variable(), List.of(line), false));
    }
    appendices.add(new ExtraLines(Origin.COMMAND_LINE.file(), commandLine.lines(), false));
    Optional<Path> implied = of(source, files, appendices, false).impliedStateDirectory();
    return of(
        implied.map(source::withStateDirectory).orElse(source),
        files,
        appendices,
        implied.isPresent());
  }

  private static ConfigInputs of(
      ConfigSource source, FileOps files, List<ExtraLines> appendices, boolean isImplied) {
    IncludeExpander expander = new IncludeExpander(files, source.workingDirectory());
    return new ConfigInputs(source, files, expander, List.copyOf(appendices), isImplied);
  }

  private Optional<Path> impliedStateDirectory() {
    try {
      return isReadOnly()
          ? Optional.empty()
          : ImpliedStateDirectory.of(file(), files, this::expand);
    } catch (IOException e) {
      return Optional.empty(); // Loading the file reports it.
    }
  }

  /** The same inputs with one of the implied state directories, counted from 1. */
  ConfigInputs withImpliedStateDirectory(int number) {
    Path directory = ImpliedStateDirectory.numbered(source.stateDirectory().orElseThrow(), number);
    return new ConfigInputs(
        source.withStateDirectory(directory), files, expander, appendices, true);
  }

  private static List<String> readStdin(ConfigSource source) throws ConfigException {
    try {
      return ConfigLines.read(source.stdin());
    } catch (IOException e) {
      throw ConfigException.ofFile("stdin", IoReason.unreadable(e));
    }
  }

  /** The main file as the operator named it. */
  String name() {
    return source.file().orElse(NAME_WITHOUT_FILE);
  }

  boolean hasFile() {
    return source.file().isPresent();
  }

  /** Whether the main file is read-only because a state directory is set. */
  boolean isReadOnly() {
    return source.stateDirectory().isPresent();
  }

  /** The path of the main file, which may be a symbolic link. */
  Path namedFile() throws IOException {
    try {
      return source.workingDirectory().resolve(name());
    } catch (InvalidPathException e) {
      throw new IOException("invalid path", e);
    }
  }

  /** The path of the main file after following symbolic links. */
  Path file() throws IOException {
    return files.followLinks(namedFile());
  }

  Path stateFile() throws IOException {
    return auxiliaryFile(SUFFIX);
  }

  /** The path of an auxiliary file, next to the main file or in the state directory. */
  Path auxiliaryFile(String suffix) throws IOException {
    Path file = file();
    String name = file.getFileName() + suffix;
    return source
        .stateDirectory()
        .map(directory -> source.workingDirectory().resolve(directory).resolve(name))
        .orElse(file.resolveSibling(name));
  }

  ExpandedConfig expand(List<String> lines) {
    return expander.expand(name(), lines, isReadOnly(), appendices);
  }

  /** The file that has the ID and the epochs. */
  Path writtenFile() throws IOException {
    return isReadOnly() ? stateFile() : file();
  }
}
