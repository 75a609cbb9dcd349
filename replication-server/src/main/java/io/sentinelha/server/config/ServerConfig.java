package io.sentinelha.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.QuotedWords;
import io.sentinelha.resp.config.ConfigStore;
import io.sentinelha.resp.config.Settings;
import io.sentinelha.resp.lines.DataDirectives;
import io.sentinelha.resp.lines.Slips;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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

  /** Values of newer servers, mapped to their equivalents here. */
  private static final Map<String, List<String>> SAME_HERE =
      Map.of(
          "repl-diskless-load flushdb", List.of("swapdb"),
          "repl-diskless-load flush-before-load", List.of("swapdb"));

  /** A directive with its arguments and its origin as {@code file:line}. */
  record Statement(String origin, String name, List<String> words) {
    Optional<String> user() {
      return words.stream().findFirst().filter(first -> name.equals("user"));
    }
  }

  private final List<Statement> statements = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final IncludedLines lines = new IncludedLines(this::add, problems);

  private ConfigStore store = ConfigStore.NONE;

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
        || (dash > 0 && dash == options.size() - 1 && !wantsValue(options.get(dash - 1)))) {
      options.remove(dash);
      config.lines.read(standardInput);
    }
    config.options(options);
    return config;
  }

  /**
   * A word that begins with dashes is a directive, perhaps with its values: {@code "--save 60 1"}.
   * Directly behind a name alone it is a value, so that a password may begin with dashes.
   */
  private void options(List<String> options) {
    int at = 0;
    while (at < options.size()) {
      String option = options.get(at);
      int end = at + 1;
      if (end < options.size() && wantsValue(option)) {
        end++;
      }
      while (end < options.size() && !options.get(end).startsWith("--")) {
        end++;
      }
      if (option.startsWith("--")) {
        line(COMMAND_LINE, option.substring(2), options.subList(at + 1, end));
      } else {
        problems.add(COMMAND_LINE + ": '" + option + "' is no directive: begin it with --");
      }
      at = end;
    }
  }

  /** CONFIG REWRITE saves users and the role in the main file, so it overrides included files. */
  private ConfigFile withIncludes(Path file) {
    Predicate<Statement> isOwn = statement -> statement.origin().startsWith(file + ":");
    Set<String> users =
        statements.stream()
            .filter(isOwn)
            .flatMap(own -> own.user().stream())
            .collect(Collectors.toSet());
    statements.removeIf(
        isOwn.negate().and(other -> other.user().filter(users::contains).isPresent()));
    return new ConfigFile(
        file,
        statements.stream()
            .filter(isOwn.negate())
            .anyMatch(other -> Set.of("replicaof", "slaveof").contains(other.name())));
  }

  private static boolean wantsValue(String option) {
    return option.startsWith("--")
        && option.strip().indexOf(' ') < 0
        && !option.strip().equalsIgnoreCase("--save");
  }

  private void add(String origin, List<String> words) {
    String name = words.get(0).toLowerCase(Locale.ROOT);
    List<String> values = List.copyOf(words.subList(1, words.size()));
    String line = String.join(" ", words).toLowerCase(Locale.ROOT);
    statements.add(new Statement(origin, name, SAME_HERE.getOrDefault(line, values)));
  }

  /** Takes a line, and words that follow it as they are. */
  private void line(String origin, String line, List<String> more) {
    byte[] bytes = line.getBytes(UTF_8);
    byte[][] words = QuotedWords.split(bytes, 0, bytes.length);
    if (words == null) {
      problems.add(origin + ": unbalanced quotes");
      return;
    }
    List<String> all = new ArrayList<>();
    Arrays.stream(words).forEach(word -> all.add(ByteText.of(word)));
    if (all.isEmpty()) {
      all.add("");
    }
    all.addAll(more);
    lines.follow(origin, all);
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
  public void apply(Settings settings) throws ConfigException {
    List<String> all = new ArrayList<>(problems);
    for (Statement statement : statements) {
      if (isUnheeded(statement, settings)) {
        continue;
      }
      try {
        settings.load(statement.name(), statement.words());
      } catch (Settings.RefusedException e) {
        String name = statement.name();
        String reason = Slips.inName(name).orElse(e.reason());
        all.add(statement.origin() + ": " + Slips.visiblePart(name) + ": " + reason);
      }
    }
    if (!all.isEmpty()) {
      throw new ConfigException(all);
    }
  }

  /** Whether this is a Redis or Valkey directive for a feature that this server lacks. */
  private static boolean isUnheeded(Statement statement, Settings settings) {
    return settings.find(statement.name()) == null && DataDirectives.isKnown(statement.name());
  }

  /** Warnings about values that look like copy-and-paste or template errors. */
  public List<String> warnings() {
    List<String> all = new ArrayList<>();
    for (Statement statement : statements) {
      for (String word : statement.words()) {
        Slips.inValue(word)
            .ifPresent(rule -> all.add(statement.origin() + ": " + statement.name() + " " + rule));
      }
    }
    return all;
  }

  /** The directives that are set but have no effect on this server. */
  public Set<String> unheeded(Settings settings) {
    Set<String> names = new TreeSet<>();
    statements.stream()
        .filter(statement -> isUnheeded(statement, settings))
        .forEach(statement -> names.add(statement.name()));
    settings.all().stream()
        .filter(setting -> setting.isDormant() && !setting.isDefault())
        .forEach(setting -> names.add(setting.name()));
    return names;
  }
}
