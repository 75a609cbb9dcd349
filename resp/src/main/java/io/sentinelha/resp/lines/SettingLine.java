package io.sentinelha.resp.lines;

import io.sentinelha.resp.config.Settings;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A directive of the data server or the proxy, to be applied to their {@link Settings}.
 *
 * @param place {@code file:line}, or {@link #COMMAND_LINE}
 * @param name in lower case
 */
public record SettingLine(String place, String name, List<String> values) {

  public static final String COMMAND_LINE = "command line";

  /** Decodes a statement of a {@link StatementReader}. */
  public static SettingLine of(String file, int line, String name, List<String> arguments) {
    List<String> values = arguments.stream().map(ConfigTokens::toAnyText).toList();
    return new SettingLine(place(file, line), ConfigTokens.toAnyText(name), values);
  }

  /** Line 0 stands for the whole file. */
  public static String place(String file, int line) {
    return line == 0 ? file : file + ":" + line;
  }

  /** Warnings about values that look like copy-and-paste or template errors. */
  public List<String> lint() {
    return values.stream()
        .flatMap(value -> ConfigLint.inValue(value).stream())
        .map(rule -> place + ": " + ConfigLint.visiblePart(name) + " " + rule)
        .toList();
  }

  /**
   * Applies the line, or returns an error message without its values.
   *
   * @param known the names to suggest for a misspelled one
   */
  public Optional<String> applyTo(Settings settings, Collection<String> known) {
    try {
      settings.load(name, values);
      return Optional.empty();
    } catch (Settings.RefusedException e) {
      return Optional.of(place + ": " + describe(settings.find(name) != null, e.reason(), known));
    }
  }

  private String describe(boolean isKnown, String reason, Collection<String> known) {
    String shown = ConfigLint.visiblePart(name);
    Optional<String> slip = isKnown ? ConfigLint.inInvalidLine(values) : ConfigLint.inName(name);
    if (slip.isPresent()) {
      return (shown + " " + slip.get()).strip();
    }
    // An unknown word without a value may be a password that ended up on a line of its own.
    boolean isShown = isKnown || !values.isEmpty() || place.equals(COMMAND_LINE);
    return (isShown ? shown + ": " : "") + reason + (isKnown ? "" : suggestion(shown, known));
  }

  private static String suggestion(String unknown, Collection<String> known) {
    return known.stream()
        .filter(name -> EditDistance.isNear(unknown, name))
        .min(Comparator.comparingInt(name -> EditDistance.distance(unknown, name)))
        .map(name -> ": did you mean '" + name + "'?")
        .orElse("");
  }

  /** Omits the values, which may be passwords. */
  @Override
  public String toString() {
    return place;
  }
}
