package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.directives.Directive.Effect;
import io.sentinelha.core.config.directives.Directive.Scope;
import io.sentinelha.core.config.directives.Directive.Shape;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.DataServerDirectives;
import io.sentinelha.resp.lines.EditDistance;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Looks up the supervisor's directives, which are defined in {@code directives.txt}. */
public final class Directives {

  private static final Map<String, Scope> SECTIONS =
      Map.of("[master]", Scope.PRIMARY, "[sentinel]", Scope.SENTINEL, "[server]", Scope.SERVER);

  private static final Map<Scope, List<Directive>> BY_SCOPE = load();
  private static final Map<String, Directive> SERVER = byName(Scope.SERVER);
  private static final Map<String, Directive> SENTINEL = byName(Scope.SENTINEL);
  private static final Map<String, Directive> MASTER = byName(Scope.PRIMARY);

  private Directives() {}

  private static Map<Scope, List<Directive>> load() {
    Map<Scope, List<Directive>> byScope = new EnumMap<>(Scope.class);
    try (InputStream table = Directives.class.getResourceAsStream("directives.txt")) {
      Scope scope = Scope.SERVER;
      for (String line : ConfigLines.read(table)) {
        if (SECTIONS.containsKey(line)) {
          scope = SECTIONS.get(line);
        } else if (!ConfigLines.isBlankOrComment(line)) {
          byScope.computeIfAbsent(scope, s -> new ArrayList<>()).add(parse(scope, line));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read directives.txt from the jar", e);
    }
    byScope.replaceAll((scope, directives) -> List.copyOf(directives));
    return byScope;
  }

  private static Directive parse(Scope scope, String row) {
    String[] columns = row.split(" \\| ", -1);
    Map<String, String> options = new HashMap<>();
    for (String option : columns[3].split(" ", -1)) {
      String[] parts = option.split("=", 2);
      options.put(parts[0], parts[parts.length - 1]);
    }
    String[] count = options.getOrDefault("args", "1").split("\\.\\.", -1);
    String max = count[count.length - 1];
    return new Directive(
        columns[0],
        scope,
        Effect.valueOf(
            options.getOrDefault("effect", Effect.LIKE_REDIS.name()).toUpperCase(Locale.ROOT)),
        Shape.valueOf(
            options.getOrDefault("shape", Shape.UNLESS_DEFAULT.name()).toUpperCase(Locale.ROOT)),
        columns[1],
        Integer.parseInt(count[0]),
        max.isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(max),
        columns[2],
        columns[4],
        Stream.ofNullable(options.get("alias")).toList(),
        options.containsKey("secret"),
        options.containsKey("list"),
        options.containsKey("required"));
  }

  private static Map<String, Directive> byName(Scope scope) {
    Map<String, Directive> byName = new HashMap<>();
    for (Directive directive : of(scope)) {
      byName.put(lookupKey(directive.name()), directive);
      directive.aliases().forEach(alias -> byName.put(alias, directive));
    }
    return byName;
  }

  /** In cluster directives, a dash and an underscore are interchangeable. */
  private static String lookupKey(String name) {
    return Directive.isClusterName(name) ? name.replace('_', '-') : name;
  }

  /** The directives of one scope that are not ignored, in the order in which they are saved. */
  public static List<Directive> of(Scope scope) {
    return BY_SCOPE.getOrDefault(scope, List.of());
  }

  /** All directives: per master, global, server, and then the ignored data server directives. */
  public static List<Directive> all() {
    Map<String, Directive> ignored = new TreeMap<>();
    DataServerDirectives.byTopic()
        .forEach((topic, names) -> names.forEach(name -> ignored.put(name, ignored(name, topic))));
    ignored.keySet().removeAll(SERVER.keySet());
    return Stream.of(of(Scope.PRIMARY), of(Scope.SENTINEL), of(Scope.SERVER), ignored.values())
        .flatMap(Collection::stream)
        .toList();
  }

  private static Directive ignored(String name, String topic) {
    return parse(Scope.SERVER, name + " | <value> |  | effect=none | " + topic);
  }

  public static Optional<Directive> server(String name) {
    return Optional.ofNullable(SERVER.get(lookupKey(name)));
  }

  public static Optional<Directive> sentinel(String name) {
    return Optional.ofNullable(SENTINEL.get(name));
  }

  public static Optional<Directive> master(String name) {
    return Optional.ofNullable(MASTER.get(name));
  }

  /** Whether this is a data server or module directive, which Redis Sentinel ignores too. */
  public static boolean isIneffective(String name) {
    boolean isModuleSetting = name.indexOf('.') >= 0 && !Directive.isClusterName(name);
    return isModuleSetting || (DataServerDirectives.isKnown(name) && !SERVER.containsKey(name));
  }

  /**
   * Suggests a directive for an unknown name, if one is spelled similarly.
   *
   * @param isSentinel whether the name appeared in a "sentinel ..." line
   */
  public static Optional<String> nearest(String name, boolean isSentinel) {
    return all().stream()
        .filter(directive -> EditDistance.isNear(name, directive.name()))
        .filter(directive -> directive.effect() != Directive.Effect.REFUSED)
        .filter(directive -> directive.isAboutCluster() || !Directive.isClusterName(name))
        .min(
            Comparator.comparingInt((Directive d) -> EditDistance.distance(name, d.name()))
                .thenComparing(directive -> isSentinel == isServer(directive))
                .thenComparing(Directive::name))
        .map(directive -> (isServer(directive) ? "" : "sentinel ") + directive.name());
  }

  private static boolean isServer(Directive directive) {
    return directive.scope() == Scope.SERVER;
  }
}
