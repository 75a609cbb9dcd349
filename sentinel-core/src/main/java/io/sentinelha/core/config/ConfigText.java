package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The lines of a valid configuration file. Its methods return changed copies. */
public final class ConfigText {

  private static final String MASK = "******";

  /** What a supervisor learns, and no other supervisor may start with. */
  private static final Set<String> STATE =
      Set.of(
          "myid",
          "current-epoch",
          "config-epoch",
          "leader-epoch",
          "known-replica",
          "known-sentinel",
          "known-address",
          "failover-pause",
          "removal");

  /** A line that is neither empty nor a comment, as its words. */
  public record Line(List<String> words) {

    public Line {
      words = List.copyOf(words);
    }

    public static Line of(String... words) {
      return new Line(List.of(words));
    }

    private boolean isSentinel() {
      return words.get(0).equalsIgnoreCase("sentinel") && words.size() > 1;
    }

    /** In lower case, without {@code sentinel}. */
    public String name() {
      return ConfigTokens.lowerCase(words.get(isSentinel() ? 1 : 0));
    }

    /** Empty for a data server's directive. */
    public Optional<Directive> directive() {
      return isSentinel()
          ? Directives.master(name()).or(() -> Directives.sentinel(name()))
          : Directives.server(name());
    }

    public String last() {
      return words.getLast();
    }

    public Line withLast(String word) {
      List<String> changed = new ArrayList<>(words);
      changed.set(words.size() - 1, word);
      return new Line(changed);
    }

    /** Omits the values, which may be secret. */
    @Override
    public String toString() {
      return name();
    }
  }

  /** Byte strings. */
  private final List<String> lines;

  ConfigText(List<String> lines) {
    this.lines = List.copyOf(lines);
  }

  public byte[] toBytes() {
    return ConfigLines.toBytes(lines);
  }

  public List<Line> statements() {
    return lines.stream().flatMap(line -> parse(line).stream()).toList();
  }

  private static Optional<Line> parse(String line) {
    return Optional.of(line)
        .filter(text -> !ConfigLines.isBlankOrComment(text))
        .flatMap(ConfigTokens::split)
        .filter(words -> !words.isEmpty())
        .map(words -> new Line(words.stream().map(ConfigTokens::toAnyText).toList()));
  }

  private static String text(Line line) {
    return ConfigTokens.join(line.words.stream().map(ConfigTokens::toBytes).toList());
  }

  /** Replaces each statement, or deletes it. One that stays the same keeps its spelling. */
  public ConfigText map(Function<Line, Optional<Line>> change) {
    List<String> changed = new ArrayList<>();
    for (String text : lines) {
      Optional<Line> line = parse(text);
      Optional<Line> next = line.flatMap(change);
      if (next.equals(line)) {
        changed.add(text);
      } else {
        next.map(ConfigText::text).ifPresent(changed::add);
      }
    }
    return new ConfigText(changed);
  }

  public ConfigText without(Set<String> names) {
    return map(line -> names.contains(line.name()) ? Optional.empty() : Optional.of(line));
  }

  /** Puts lines first, so that a {@code dir} among them applies to all others. */
  public ConfigText startingWith(List<Line> first) {
    List<String> all = new ArrayList<>(first.stream().map(ConfigText::text).toList());
    all.addAll(lines);
    return new ConfigText(all);
  }

  /** Without the ID, the epochs and the discovered nodes. */
  public ConfigText withoutState() {
    List<String> left = new ArrayList<>(without(STATE).lines);
    if (!left.isEmpty() && left.getLast().equals(ConfigRewriter.SIGNATURE)) {
      left.removeLast();
    }
    return new ConfigText(left);
  }

  /** Escapes the bytes that a terminal's encoding could change, so that passwords survive it. */
  public ConfigText inAscii() {
    return new ConfigText(lines.stream().map(ConfigText::inAscii).toList());
  }

  private static String inAscii(String text) {
    if (text.matches("[ -~]*") || ConfigLines.isBlankOrComment(text)) {
      return text;
    }
    return ConfigTokens.split(text).orElseThrow().stream()
        .map(word -> word.matches("[ -~]*") ? ConfigTokens.quote(word) : escaped(word))
        .collect(Collectors.joining(" "));
  }

  private static String escaped(String word) {
    return word.chars()
        .mapToObj(c ->
            c > ' ' && c <= '~' && c != '"' && c != '\\' ? "" + (char) c : "\\x%02x".formatted(c))
        .collect(Collectors.joining("", "\"", "\""));
  }

  public boolean hasSecrets() {
    return statements().stream().anyMatch(line -> !masked(line).equals(line));
  }

  /** Also without the comments and the directives that have no effect, which can hold secrets. */
  public ConfigText withoutSecrets() {
    return new ConfigText(
        statements().stream()
            .filter(line -> line.directive().isPresent())
            .map(line -> text(masked(line)))
            .toList());
  }

  private static Line masked(Line line) {
    if (line.name().equals(Directive.USER)) {
      List<String> words = new ArrayList<>(line.words);
      words
          .subList(2, words.size())
          .replaceAll(rule -> rule.matches("(?s)[><#!].*") ? rule.charAt(0) + MASK : rule);
      return new Line(words);
    }
    if (line.name().equals("hello-secret")) {
      List<String> words = new ArrayList<>(line.words);
      words.subList(2, words.size()).replaceAll(secret -> MASK);
      return new Line(words);
    }
    // A renamed command is protected by its unguessable name.
    boolean isSecret =
        line.name().equals("rename-command")
            || line.directive().filter(Directive::secret).isPresent();
    return isSecret && !line.last().isEmpty() ? line.withLast(MASK) : line;
  }
}
