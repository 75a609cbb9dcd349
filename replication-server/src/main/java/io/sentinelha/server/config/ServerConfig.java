package io.sentinelha.server.config;

import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.lines.CommandLineOption;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.DataServerDirectives;
import io.sentinelha.resp.lines.SettingLine;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The data server's configuration, read from a file and from command-line options that override it.
 */
public final class ServerConfig {

  private static final Set<String> FLAGS = Set.of("--save");

  private final ServerConfigReader reader = new ServerConfigReader();
  private final List<SettingLine> statements = reader.statements;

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
      config.reader.read(file);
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
      config.reader.read(standardInput);
    }
    CommandLineOption.parse(options, FLAGS).forEach(config.reader::read);
    return config;
  }

  /** CONFIG REWRITE saves users and the role in the main file, so it overrides included files. */
  private ServerConfigRewriter withIncludes(Path file) {
    Predicate<SettingLine> isOwn = statement -> statement.place().startsWith(file + ":");
    List<String> users = statements.stream().filter(isOwn).flatMap(ServerConfig::user).toList();
    statements.removeIf(isOwn.negate().and(other -> user(other).anyMatch(users::contains)));
    return new ServerConfigRewriter(
        file.toAbsolutePath(),
        statements.stream()
            .filter(isOwn.negate())
            .anyMatch(other -> Set.of("replicaof", "slaveof").contains(other.name())));
  }

  private static Stream<String> user(SettingLine line) {
    return line.values().stream().limit(line.name().equals("user") ? 1 : 0);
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
        .filter(s -> s.name().equals(name) && s.values().size() == 1)
        .map(s -> s.values().get(0))
        .reduce((before, after) -> after);
  }

  /** Applies the configuration. If this throws, the settings must not be used. */
  public void apply(Settings settings) throws ServerConfigException {
    List<String> all = new ArrayList<>(reader.problems);
    for (SettingLine statement : statements) {
      if (!isIgnored(statement, settings)) {
        statement.applyTo(settings, settings.names()).ifPresent(all::add);
      }
    }
    if (!all.isEmpty()) {
      throw new ServerConfigException(all);
    }
  }

  /** Whether this is a Redis or Valkey directive for a feature that this server lacks. */
  private static boolean isIgnored(SettingLine statement, Settings settings) {
    return settings.find(statement.name()) == null
        && DataServerDirectives.isKnown(statement.name());
  }

  /**
   * Warnings about exposed passwords, and values that look like copy-and-paste or template errors.
   */
  public List<String> warnings() {
    return Stream.concat(
            statements.stream().flatMap(statement -> statement.lint().stream()),
            reader.exposedFiles.stream().map(file -> file + ": " + ConfigLint.WORLD_READABLE))
        .toList();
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
