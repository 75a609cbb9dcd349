package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.BadValue;
import java.nio.file.InvalidPathException;
import java.util.Set;

/**
 * A server directive that does something.
 *
 * @param least fewest arguments
 * @param most arguments at most
 */
public record ServerDirective(Directive info, int least, int most, Effect effect) {

  private static final Set<String> LISTS =
      Set.of("bind", "client-output-buffer-limit", "shutdown-on-sigint", "shutdown-on-sigterm");

  /** Carries the directive out. */
  @FunctionalInterface
  interface Effect {
    void apply(ServerDraft draft, Arguments arguments) throws BadValue;
  }

  /** Whether Redis takes its arguments in one pair of quotes too. */
  public boolean isList() {
    return LISTS.contains(info.name()) || (info.isAboutCluster() && most > 1);
  }

  public void apply(ServerDraft draft, Arguments arguments) throws BadValue {
    arguments.requireCount(least, most, info.argumentForm());
    try {
      effect.apply(draft, arguments);
    } catch (InvalidPathException e) {
      throw new BadValue("must be a path that this system can open; is its locale UTF-8?");
    }
  }

  /** Whether each of several lines counts. */
  public boolean isRepeated() {
    return info.name().equals(UserDirective.NAME);
  }

  /** Whether a second line takes everything back that a first one said. */
  public boolean saysOneThing() {
    return most == 1 || info.isAboutCluster();
  }
}
