package io.sentinelha.core.config.directives;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Every directive there is: what a reader understands, what help and documentation can print. */
public final class Directives {

  private static final Map<String, ServerDirective> SERVER =
      byName(ServerDirectives.ALL, ServerDirective::info);
  private static final Map<String, StateDirective<StateDraft, ?>> SENTINEL =
      byName(SentinelDirectives.ALL, StateDirective::info);
  private static final Map<String, StateDirective<PrimaryDraft, ?>> PRIMARY =
      byName(PrimaryDirectives.ALL, StateDirective::info);
  private static final Map<String, Directive> INEFFECTIVE =
      byName(IneffectiveDirectives.ALL, directive -> directive);

  private Directives() {}

  private static <T> Map<String, T> byName(List<? extends T> all, Function<T, Directive> info) {
    Map<String, T> byName = new HashMap<>();
    for (T directive : all) {
      byName.put(ClusterDirectives.comparable(info.apply(directive).name()), directive);
      info.apply(directive).aliases().forEach(alias -> byName.put(alias, directive));
    }
    return byName;
  }

  /**
   * All directives: first those about a primary, then those about this supervisor, then those about
   * the process, then those without effect.
   */
  public static List<Directive> all() {
    Stream<Directive> primary = PrimaryDirectives.ALL.stream().map(StateDirective::info);
    Stream<Directive> sentinel = SentinelDirectives.ALL.stream().map(StateDirective::info);
    Stream<Directive> server = ServerDirectives.ALL.stream().map(ServerDirective::info);
    Stream<Directive> ineffective = IneffectiveDirectives.ALL.stream();
    return Stream.of(primary, sentinel, server, ineffective).flatMap(s -> s).toList();
  }

  public static Optional<ServerDirective> server(String name) {
    return Optional.ofNullable(SERVER.get(ClusterDirectives.comparable(name)));
  }

  public static Optional<StateDirective<StateDraft, ?>> sentinel(String name) {
    return Optional.ofNullable(SENTINEL.get(name));
  }

  public static Optional<StateDirective<PrimaryDraft, ?>> primary(String name) {
    return Optional.ofNullable(PRIMARY.get(name));
  }

  public static boolean isIneffective(String name) {
    return INEFFECTIVE.containsKey(name)
        || (name.indexOf('.') >= 0 && !ClusterDirectives.isMeant(name));
  }

  /**
   * The form of the directive that was most probably meant, for a name that is none.
   *
   * @param isSentinel whether it was the second word of a line, after "sentinel"
   * @return empty when nothing is near
   */
  public static Optional<String> nearest(String name, boolean isSentinel) {
    return all().stream()
        .filter(directive -> Spelling.isNear(name, directive.name()))
        .filter(directive -> directive.isAboutCluster() || !ClusterDirectives.isMeant(name))
        .min(
            Comparator.comparingInt((Directive d) -> Spelling.distance(name, d.name()))
                .thenComparing(directive -> isSentinel == isServer(directive))
                .thenComparing(Directive::name))
        .map(directive -> (isServer(directive) ? "" : "sentinel ") + directive.name());
  }

  private static boolean isServer(Directive directive) {
    return directive.scope() == Directive.Scope.SERVER;
  }
}
