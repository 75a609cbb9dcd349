package io.sentinelha.server.config;

import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.DataServerDirectives;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The data server's configuration, read from a file and from command-line options that override it.
 */
public final class ServerConfig {

  private static final String COMMAND_LINE = "command line";
  private static final Set<String> FLAGS = Set.of("--save");

  /** Values of newer servers, mapped to their equivalents here. */
  private static final Map<String, List<String>> EQUIVALENT_VALUES =
      Map.of(
          "repl-diskless-load flushdb", List.of("swapdb"),
          "repl-diskless-load flush-before-load", List.of("swapdb"));

  /** A directive with its arguments and its origin as {@code file:line}. */
  record ServerConfigLine(String origin, String name, List<String> words) {
    Optional<String> user() {
      return words.stream().findFirst().filter(first -> name.equals("user"));
    }
  }

  private final List<ServerConfigLine> statements = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final ServerConfigReader lines = new ServerConfigReader(this::add, problems);

  private ConfigStore store = ConfigStore.NONE;
  private FileSystem fileSystem = FileSystems.getDefault();

  private ServerConfig() {}

  /** Reads {@code [FILE] [--directive value ...]}. */
  public static ServerConfig of(List<String> arguments) {
    return of(arguments, System.in);
  }

  /** Like {@link #of(List)}, with the stream that the argument {@code -} reads. */
  public static ServerConfig of(List<String> arguments, InputStream standardInput) {
    ServerConfig config = new ServerConfig();
    int at = 0;
    if (!arguments.isEmpty()
        && !arguments.get(0).startsWith("--")
        && !arguments.get(0).equals("-")) {
      Path file = Path.of(arguments.get(0));
      config.lines.read(file);
      config.store = config.withIncludes(file);
      at = 1;
    }
    List<String> options = new ArrayList<>(arguments.subList(at, arguments.size()));
    int dash = options.indexOf("-");
    if (dash == 0
        || (dash > 0
            && dash == options.size() - 1
            && !CommandLineOption.needsValue(options.get(dash - 1), FLAGS))) {
      options.remove(dash);
      config.lines.read(standardInput);
    }
    CommandLineOption.parse(options, FLAGS).forEach(config::option);
    return config;
  }

  private void option(CommandLineOption option) {
    if (!option.text().startsWith("--")) {
      problems.add(
          COMMAND_LINE + ": '" + option.text() + "' is not an option: options begin with --");
      return;
    }
    Optional<List<String>> words =
        ConfigTokens.split(ConfigTokens.toBytes(option.text().substring(2)));
    if (words.isEmpty()) {
      problems.add(COMMAND_LINE + ": unbalanced quotes");
      return;
    }
    List<String> all = new ArrayList<>(words.get().stream().map(ConfigTokens::toAnyText).toList());
    if (all.isEmpty()) {
      all.add("");
    }
    all.addAll(option.values());
    lines.follow(COMMAND_LINE, all);
  }

  /** CONFIG REWRITE saves users and the role in the main file, so it overrides included files. */
  private ServerConfigRewriter withIncludes(Path file) {
    Predicate<ServerConfigLine> isOwn = statement -> statement.origin().startsWith(file + ":");
    Set<String> users =
        statements.stream()
            .filter(isOwn)
            .flatMap(own -> own.user().stream())
            .collect(Collectors.toSet());
    statements.removeIf(
        isOwn.negate().and(other -> other.user().filter(users::contains).isPresent()));
    return new ServerConfigRewriter(
        file,
        statements.stream()
            .filter(isOwn.negate())
            .anyMatch(other -> Set.of("replicaof", "slaveof").contains(other.name())));
  }

  private void add(String origin, List<String> words) {
    String name = words.get(0).toLowerCase(Locale.ROOT);
    List<String> values = List.copyOf(words.subList(1, words.size()));
    String line = String.join(" ", words).toLowerCase(Locale.ROOT);
    statements.add(
        new ServerConfigLine(origin, name, EQUIVALENT_VALUES.getOrDefault(line, values)));
  }

  /** Makes the server use its data directory through a wrapper of the default file system. */
  public ServerConfig withFileSystem(FileSystem wrapper) {
    fileSystem = wrapper;
    return this;
  }

  public FileSystem fileSystem() {
    return fileSystem;
  }

  public ConfigStore store() {
    return store;
  }

  /** The last value of a single-argument directive, without validation. */
  public Optional<String> word(String name) {
    return statements.stream()
        .filter(s -> s.name().equals(name) && s.words().size() == 1)
        .map(s -> s.words().get(0))
        .reduce((before, after) -> after);
  }

  /** Applies the configuration. If this throws, the settings must not be used. */
  public void apply(Settings settings) throws ServerConfigException {
    List<String> all = new ArrayList<>(problems);
    for (ServerConfigLine statement : statements) {
      if (isIgnored(statement, settings)) {
        continue;
      }
      try {
        settings.load(statement.name(), statement.words());
      } catch (Settings.RefusedException e) {
        String name = statement.name();
        String reason =
            ConfigLint.inName(name)
                .or(() -> ConfigLint.inInvalidLine(statement.words()))
                .orElse(e.reason());
        String shown = ConfigLint.visiblePart(name);
        all.add(statement.origin() + ": " + (shown.isEmpty() ? "" : shown + ": ") + reason);
      }
    }
    if (!all.isEmpty()) {
      throw new ServerConfigException(all);
    }
  }

  /** Whether this is a Redis or Valkey directive for a feature that this server lacks. */
  private static boolean isIgnored(ServerConfigLine statement, Settings settings) {
    return settings.find(statement.name()) == null
        && DataServerDirectives.isKnown(statement.name());
  }

  /** Warnings about values that look like copy-and-paste or template errors. */
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    for (ServerConfigLine statement : statements) {
      for (String word : statement.words()) {
        ConfigLint.inValue(word)
            .ifPresent(rule -> all.add(statement.origin() + ": " + statement.name() + " " + rule));
      }
    }
    return all;
  }

  /** The directives that are set but have no effect on this server. */
  public Set<String> unheeded(Settings settings) {
    Set<String> names = new TreeSet<>();
    statements.stream()
        .filter(statement -> isIgnored(statement, settings))
        .forEach(statement -> names.add(statement.name()));
    settings.all().stream()
        .filter(setting -> setting.isDormant() && !setting.isDefault())
        .forEach(setting -> names.add(setting.name()));
    return names;
  }
}
