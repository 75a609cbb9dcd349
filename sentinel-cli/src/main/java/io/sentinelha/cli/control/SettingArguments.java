package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.Durations;
import io.sentinelha.core.config.directives.Directive;
import io.sentinelha.core.config.directives.Directives;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SettingOptions;
import io.sentinelha.core.engine.TextValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings and values for SENTINEL SET, with durations converted to the plain numbers that the
 * protocol requires.
 *
 * @param quorum the new quorum, if the settings have one
 * @param login the new login at the data nodes, if the settings have an auth-pass
 */
record SettingArguments(
    List<String> values, Optional<Long> quorum, boolean changesLogin, Optional<Credentials> login) {

  private static final Map<String, Long> UNITS =
      Map.of("<ms>", Durations.MILLISECOND, "<s>", Durations.SECOND);

  /** The supervisor judges names and other values, because it may be of another version. */
  static SettingArguments parse(List<String> given, Function<String, RuntimeException> usageError) {
    List<String> values = new ArrayList<>(given);
    Optional<Long> quorum = Optional.empty();
    boolean changesLogin = false;
    String user = "";
    Optional<String> password = Optional.empty();
    int at = 0;
    while (at < values.size()) {
      String name = values.get(at).toLowerCase(Locale.ROOT);
      int last = at + (name.equals("rename-command") ? 2 : 1);
      if (last >= values.size()) {
        throw usageError.apply("the last setting has no value: give pairs of SETTING VALUE");
      }
      String value = values.get(last);
      boolean isUnset =
          value.isEmpty()
              && Directives.master(name)
                  .filter(d -> d.effect() == Directive.Effect.OWN)
                  .isPresent();
      Optional<Long> unit = Directives.master(name).map(Directive::arguments).map(UNITS::get);
      if (unit.isPresent() && !isUnset) {
        String expected = unit.get() == Durations.SECOND ? "whole seconds" : "milliseconds";
        Optional<Long> number = Durations.parse(value, unit.get());
        if (number.isEmpty()) {
          throw usageError.apply(
              "%s must be %s or a duration such as 5s: got '%s'".formatted(name, expected, value));
        }
        values.set(last, number.get().toString());
      } else if (name.equals("quorum")) {
        quorum = Optional.of(quorum(value, usageError));
      } else if (name.equals("auth-user")) {
        user = value;
      } else if (name.equals("auth-pass")) {
        password = Optional.of(value);
      }
      changesLogin |= name.equals("auth-user") || name.equals("auth-pass");
      at = last + 1;
    }
    return new SettingArguments(
        List.copyOf(values),
        quorum,
        changesLogin,
        password.map(Credentials.NONE.withUser(user)::withPassword));
  }

  /** For a command that changes something before a supervisor sees the settings. */
  void requireValid() {
    try {
      for (int at = 0; at < values.size(); ) {
        at += SettingOptions.apply(PrimarySettings.defaults(1), values, at).consumed();
      }
    } catch (SettingOptions.BadOption e) {
      throw new CommandFailedException(
          CommandFailedException.USAGE_ERROR,
          TextValidator.visible(e.text()) + "; nothing was changed");
    }
  }

  static long quorum(String value, Function<String, RuntimeException> usageError) {
    if (!value.matches("[1-9]\\d{0,8}")) {
      throw usageError.apply("the quorum must be a number of 1 or more: got '" + value + "'");
    }
    return Long.parseLong(value);
  }

  Optional<Endpoint> standbyLink() {
    int at = values.indexOf("standby-link");
    return values.stream()
        .skip(at + 1L)
        .findFirst()
        .filter(any -> at >= 0)
        .flatMap(Endpoint::parse);
  }

  List<String> request(String master) {
    return Stream.concat(Stream.of("SET", master), values.stream()).toList();
  }

  /** Omits the values, which may include a password. */
  @Override
  public String toString() {
    return "SettingArguments[quorum=" + quorum + "]";
  }
}
