package io.sentinelha.server.config;

import static io.sentinelha.resp.lines.SettingLine.COMMAND_LINE;

import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IncludeGlob;
import io.sentinelha.resp.lines.InvalidValueException;
import io.sentinelha.resp.lines.SettingLine;
import io.sentinelha.resp.lines.StatementReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the data server's statements, expanding {@code include} in place. A relative include is
 * looked up in the working directory or the last {@code dir}, and then next to the including file.
 */
final class ServerConfigReader implements StatementReader.Listener, StatementReader.Source {

  private static final String STANDARD_INPUT = "/dev/stdin";

  /** Directives whose arguments need not be UTF-8. */
  private static final Set<String> WITH_PASSWORDS =
      Set.of("requirepass", "masterauth", "primaryauth", "user");

  /** Values of newer servers, mapped to their equivalents here. */
  private static final Map<String, List<String>> EQUIVALENT_VALUES =
      Map.of(
          "repl-diskless-load flushdb", List.of("swapdb"),
          "repl-diskless-load flush-before-load", List.of("swapdb"));

  final List<SettingLine> statements = new ArrayList<>();
  final List<String> problems = new ArrayList<>();

  /** The files with a password that every user of the machine can read. */
  final Set<String> exposedFiles = new LinkedHashSet<>();

  private final StatementReader reader = new StatementReader(this, Integer.MAX_VALUE, this);
  private Path directory = Path.of("");

  void read(Path file) {
    reader.read(file, file.toString(), this);
  }

  void read(InputStream standardInput) {
    reader.read(Path.of(STANDARD_INPUT), STANDARD_INPUT, any -> ConfigLines.read(standardInput));
  }

  void read(CommandLineOption option) {
    if (!option.text().startsWith("--")) {
      onInvalidLine(
          COMMAND_LINE, 0, "'" + option.text() + "' is not an option: options begin with --");
      return;
    }
    Optional<List<String>> words =
        ConfigTokens.split(ConfigTokens.toBytes(option.text().substring(2)));
    if (words.isEmpty()) {
      onInvalidLine(COMMAND_LINE, 0, "has unbalanced quotes");
      return;
    }
    List<String> values =
        new ArrayList<>(words.get().stream().map(ConfigTokens::toAnyText).toList());
    String name = values.isEmpty() ? "" : values.remove(0).toLowerCase(Locale.ROOT);
    values.addAll(option.values());
    add(new SettingLine(COMMAND_LINE, name, values));
  }

  @Override
  public void onInvalidLine(String file, int line, String rule) {
    problems.add(SettingLine.place(file, line) + ": " + rule);
  }

  @Override
  public void onStatement(String file, int line, String name, List<String> arguments) {
    boolean isText = ConfigTokens.toText(name + " " + String.join(" ", arguments)).isPresent();
    if (isText || WITH_PASSWORDS.contains(name)) {
      add(SettingLine.of(file, line, name, arguments));
      if (hasPassword(name, arguments)
          && reader.currentFile().filter(FileOps.DISK::isReadableByAll).isPresent()) {
        exposedFiles.add(file);
      }
    } else {
      onInvalidLine(
          file, line, ConfigTokens.toText(name).orElse("its name") + ": must be UTF-8 text");
    }
  }

  private static boolean hasPassword(String name, List<String> arguments) {
    return (WITH_PASSWORDS.contains(name) || name.endsWith("key-file-pass"))
        && arguments.stream()
            .anyMatch(value -> name.equals("user") ? value.startsWith(">") : !value.isEmpty());
  }

  private void add(SettingLine line) {
    String value = line.values().size() == 1 ? line.values().get(0) : "";
    if (line.name().equals("include")) {
      include(line.place(), value);
      return;
    }
    if (line.name().equals("dir")) {
      directory = path(directory, value);
    }
    List<String> values = EQUIVALENT_VALUES.get(line.name() + " " + value.toLowerCase(Locale.ROOT));
    statements.add(values == null ? line : new SettingLine(line.place(), line.name(), values));
  }

  private void include(String place, String wanted) {
    if (wanted.isEmpty()) {
      problems.add(place + ": include: takes a file name or a pattern");
      return;
    }
    try {
      reader.include(
          reader.currentFile().map(file -> file.resolveSibling("")).orElse(directory), wanted);
    } catch (InvalidValueException e) {
      problems.add(place + ": include: " + e.rule() + ": " + e.value().orElse(""));
    }
  }

  @Override
  public List<String> lines(Path file) throws IOException {
    return ConfigLines.read(file);
  }

  @Override
  public Path locate(Path includingDirectory, String name) {
    Path file = path(directory, name);
    Path beside = path(includingDirectory, name);
    return Files.exists(file) || !Files.exists(beside) ? file : beside;
  }

  @Override
  public List<String> matches(Path includingDirectory, String pattern) {
    List<String> names = IncludeGlob.expand(directory, pattern);
    return names.isEmpty() ? IncludeGlob.expand(includingDirectory, pattern) : names;
  }

  @Override
  public long maxIncludedBytes() {
    return Long.MAX_VALUE;
  }

  private static Path path(Path base, String name) {
    try {
      return base.resolve(name);
    } catch (InvalidPathException e) {
      return base; // A directory cannot be read as a file, so the error is reported later.
    }
  }
}
