package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.Origin;
import io.sentinelha.core.config.Problem;
import io.sentinelha.core.config.cluster.ClusterCheck;
import io.sentinelha.core.config.cluster.ClusterKey;
import io.sentinelha.core.config.cluster.ClusterKeys;
import io.sentinelha.core.config.cluster.Finding;
import io.sentinelha.core.config.cluster.Variables;
import io.sentinelha.resp.lines.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The directives about the cluster, as lines of a file and as environment variables. */
public final class ClusterDirectives {

  private static final String GROUP = "cluster";

  static final List<ServerDirective> ALL =
      ClusterKeys.ALL.stream().map(ClusterDirectives::directive).toList();

  private ClusterDirectives() {}

  private static ServerDirective directive(ClusterKey<?> key) {
    Directive info = Directive.server(key.name(), key.form(), key.standard(), key.summary()).own();
    return (key.isSecret() ? info.hidden() : info)
        .to(1, key.isList() ? Integer.MAX_VALUE : 1, (draft, args) -> say(draft, key, args));
  }

  private static void say(ServerDraft draft, ClusterKey<?> key, Arguments args) throws BadValue {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < args.count(); i++) {
      words.add(args.line(i, ""));
    }
    draft.cluster.say(key, String.join(",", words));
  }

  /**
   * Whether a name is meant to be one of these. Other names with a dot are settings of modules,
   * which only data servers have.
   */
  static boolean isMeant(String name) {
    int dot = name.indexOf('.');
    return dot > 0
        && (Spelling.isNear(name.substring(0, dot), GROUP) || name.startsWith("node.name"));
  }

  /** The form in which names are compared: a dash and an underscore are the same in these. */
  static String comparable(String name) {
    return isMeant(name) ? name.replace('_', '-') : name;
  }

  /** Lines for the variables that say something, each with its variable as its place. */
  public static Stream<Appendix> lines(Variables variables) {
    return variables.settings().stream()
        .map(
            setting -> {
              String value = Words.quote(Words.toBytes(setting.value()));
              List<String> line = List.of(setting.directive() + " " + value);
              return new Appendix(setting.variable(), line, false);
            });
  }

  /**
   * Judges all of it.
   *
   * @param file where a missing line belongs
   * @param elsewhere whether the file is meant for another machine
   * @return what keeps a supervisor from starting; the rest is among the warnings of the result
   */
  public static List<Problem> judge(
      Interpretation result, Variables variables, String file, boolean elsewhere) {
    List<Problem> errors = new ArrayList<>();
    variables.errors().forEach((name, rule) -> errors.add(Problem.ofFile(name, rule)));
    variables.warnings().forEach((name, rule) -> result.warnings.add(Problem.ofFile(name, rule)));
    for (Finding finding : ClusterCheck.of(result.server.cluster, result.server.directory)) {
      Origin origin = origin(result.origins, finding.directive(), file);
      String directive = finding.directive();
      Problem problem =
          new Problem(origin, directive, Optional.empty(), finding.rule(), finding.value());
      (finding.isWarning(elsewhere) ? result.warnings : errors).add(problem);
    }
    return errors;
  }

  /** Where the directive stands, or else what asks for it. */
  private static Origin origin(Map<String, Origin> origins, String directive, String file) {
    return Stream.of(directive, "cluster.discovery")
        .filter(origins::containsKey)
        .findFirst()
        .or(() -> origins.keySet().stream().filter(ClusterDirectives::isMeant).findFirst())
        .map(origins::get)
        .orElse(Origin.file(file));
  }
}
