package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.resp.lines.DataDirectives;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The directives of Redis (7.0 to 8) and Valkey (7.2 to 9) that are for data servers. Redis takes
 * them in Sentinel mode too and does nothing with them.
 */
public final class IneffectiveDirectives {

  static final List<Directive> ALL = all();

  private IneffectiveDirectives() {}

  private static List<Directive> all() {
    List<Directive> all = new ArrayList<>();
    DataDirectives.byTopic()
        .forEach(
            (topic, names) -> {
              for (String name : names) {
                if (Directives.server(name).isPresent()) {
                  continue; // For us, too.
                }
                all.add(
                    new Directive(
                        name,
                        Directive.Scope.SERVER,
                        Directive.Effect.NONE,
                        "<value>",
                        "",
                        topic,
                        List.of(),
                        false));
              }
            });
    all.sort(Comparator.comparing(Directive::name));
    return List.copyOf(all);
  }

  /**
   * Checks the number of arguments. What they say is not checked: nothing depends on it.
   *
   * @param name of one of these directives, or of a module's setting ({@code module.setting})
   */
  public static void check(String name, Arguments arguments) throws BadValue {
    int most = DataDirectives.mostArguments(name);
    String form = most == 1 ? "<value>" : "another number of values";
    Arguments all = most == 1 ? arguments : arguments.unquoted();
    all.requireCount(DataDirectives.fewestArguments(name), most, form);
  }
}
