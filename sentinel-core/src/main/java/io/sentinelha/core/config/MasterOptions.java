package io.sentinelha.core.config;

import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.DurableState;
import java.util.HashMap;
import java.util.Map;

/** Lists the options of a master that are valid on any host, as its file would have them. */
public final class MasterOptions {

  private MasterOptions() {}

  /** Those that differ from their defaults. A renamed command's key includes its standard name. */
  public static Map<String, String> of(DurableState.Primary master) {
    Map<String, String> options = new HashMap<>();
    for (Directive directive : Directives.of(Directive.Scope.PRIMARY)) {
      if (directive.shape() == Directive.Shape.UNLESS_DEFAULT
          && !directive.name().endsWith("-script")) {
        MasterDraft.render(directive, master)
            .forEach(line -> options.put(directive.name(), line.get(0)));
        options.remove(directive.name(), directive.defaultValue());
      }
    }
    master
        .settings()
        .renamedCommands()
        .forEach((from, to) -> options.put("rename-command " + from, to));
    return options;
  }
}
