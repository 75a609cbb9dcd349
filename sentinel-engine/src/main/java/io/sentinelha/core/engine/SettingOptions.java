package io.sentinelha.core.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses and applies the options of {@code SENTINEL SET}, one at a time. */
public final class SettingOptions {

  /** The result of one option; {@code shown} is its name and value, with passwords masked. */
  public record Applied(
      PrimarySettings settings, String shown, int consumed, boolean changesAuth) {}

  /** An option that cannot be applied; carries the error for the client. */
  public static final class BadOption extends Exception {
    private static final long serialVersionUID = 1L;

    BadOption(String text) {
      super(text, null, false, false);
    }

    public String text() {
      return String.valueOf(getMessage());
    }
  }

  /** What an empty value restores. For the options of Redis Sentinel, it stays an error. */
  private static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          Map.entry("connection-refused-down-after-milliseconds", "0"),
          Map.entry("min-replicas-to-write", "0"),
          Map.entry("min-replicas-max-lag", "" + Guard.OFF.maxLagSeconds()),
          Map.entry("promotion-order", "priority"),
          Map.entry("priority-max-lag", "" + PrimarySettings.DEFAULT_PRIORITY_MAX_LAG_MILLIS),
          Map.entry("failover-pauses-writes", "yes"),
          Map.entry("postpone-failover-on-writes", "yes"),
          Map.entry("failover-cooldown", "0"),
          Map.entry("zone-policy", ZoneSettings.DEFAULT.policy().wireName()),
          Map.entry("failback-after", "" + ZoneSettings.DEFAULT.failbackAfterMillis()));

  private SettingOptions() {}

  /**
   * Applies the option at {@code index}.
   *
   * @throws BadOption if it is unknown, or its value is missing or invalid
   */
  public static Applied apply(PrimarySettings settings, List<String> arguments, int index)
      throws BadOption {
    String name = arguments.get(index);
    String option = name.toLowerCase(Locale.ROOT);
    int values = arguments.size() - index - 1;
    int wanted = option.equals("rename-command") ? 2 : 1;
    if (values < wanted) {
      throw unknown(name);
    }
    List<String> given = arguments.subList(index + 1, index + 1 + wanted);
    for (String value : given) {
      if (TextValidator.hasControl(value)) {
        throw new BadOption(
            "ERR Control characters are not allowed for SENTINEL SET '" + name + "'");
      }
      if (TextValidator.isLonger(value, TextValidator.MAX_VALUE_BYTES)) {
        throw new BadOption(
            "ERR A value of SENTINEL SET '%s' can have %s bytes at most"
                .formatted(name, TextValidator.MAX_VALUE_BYTES));
      }
    }
    PrimarySettings changed = change(settings, option, name, given);
    boolean secret = option.equals("auth-pass");
    String shown = name + " " + (secret ? "******" : String.join(" ", given));
    return new Applied(changed, shown, 1 + wanted, option.startsWith("auth-"));
  }

  private static PrimarySettings change(
      PrimarySettings s, String option, String name, List<String> given) throws BadOption {
    String value = given.get(0).isEmpty() ? DEFAULTS.getOrDefault(option, "") : given.get(0);
    return switch (option) {
      case "down-after-milliseconds" -> s.withDownAfterMillis(number(name, value, 1));
      case "failover-timeout" -> s.withFailoverTimeoutMillis(number(name, value, 1));
      case "parallel-syncs" -> s.withParallelSyncs(integer(name, value, 1));
      case "quorum" -> s.withQuorum(integer(name, value, 1));
      case "master-reboot-down-after-period", "primary-reboot-down-after-period" ->
          s.withRebootDownAfterMillis(number(name, value, 0));
      case "auth-pass" -> s.withAuth(s.auth().withPassword(value));
      case "auth-user" -> s.withAuth(s.auth().withUser(value));
      case "rename-command" -> s.withRenamedCommands(renamed(s, name, value, given.get(1)));
      case "connection-refused-down-after-milliseconds" ->
          s.withRefusedDownAfterMillis(number(name, value, 0));
      case "min-replicas-to-write" ->
          s.withGuard(new Guard(integer(name, value, 0), s.guard().maxLagSeconds()));
      case "min-replicas-max-lag" ->
          s.withGuard(new Guard(s.guard().minReplicas(), integer(name, value, 1)));
      case "promotion-order" -> s.withOffsetFirst(isFirst(name, value, "offset", "priority"));
      case "priority-max-lag" -> s.withPriorityMaxLagMillis(number(name, value, 0));
      case "failover-pauses-writes" -> s.withFailsOverAtOnce(!isFirst(name, value, "yes", "no"));
      case "postpone-failover-on-writes" ->
          s.withPostponesOnWrites(isFirst(name, value, "yes", "no"));
      case "max-failover-delay" ->
          value.isEmpty()
              ? s.withDefaultMaxFailoverDelay()
              : s.withMaxFailoverDelayMillis(number(name, value, 0));
      case "failover-cooldown" -> s.withFailoverCooldownMillis(number(name, value, 0));
      case "write-safety" ->
          s.withWriteSafety(WriteSafety.of(value).orElseThrow(() -> invalid(name, value)));
      case "zone-policy", "node-zones", "failback-node", "failback-zone", "failback-after" ->
          s.withZones(zones(s.zones(), option, value));
      case AcceptedDifferences.OPTION -> s.withAcceptedDifferences(accepted(value));
      case "standby-link" -> s.withStandbyLink(link(option, value));
      case "notification-script" -> s.withNotificationScript(value);
      case "client-reconfig-script" -> s.withReconfigScript(value);
      default -> throw unknown(name);
    };
  }

  private static ZoneSettings zones(ZoneSettings zones, String option, String value)
      throws BadOption {
    try {
      return zones.with(option, value);
    } catch (IllegalArgumentException e) {
      throw new BadOption(invalid(option, value).text() + ": " + e.getMessage());
    }
  }

  /**
   * Parses the value of {@code standby-link}; an empty one means none.
   *
   * @throws IllegalArgumentException if it is not an address
   */
  public static Optional<Endpoint> link(String value) {
    if (value.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Endpoint.parse(value)
            .filter(Endpoint::isReachable)
            .flatMap(at -> HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "must be HOST:PORT, the standby-port of the proxies")));
  }

  private static Optional<Endpoint> link(String option, String value) throws BadOption {
    try {
      return link(value);
    } catch (IllegalArgumentException e) {
      throw new BadOption(invalid(option, value).text() + ": " + e.getMessage());
    }
  }

  private static AcceptedDifferences accepted(String value) throws BadOption {
    try {
      return AcceptedDifferences.parse(value);
    } catch (IllegalArgumentException e) {
      throw new BadOption(
          invalid(AcceptedDifferences.OPTION, value).text() + ": " + e.getMessage());
    }
  }

  private static Map<String, String> renamed(
      PrimarySettings settings, String option, String from, String to) throws BadOption {
    String standard = from.toUpperCase(Locale.ROOT);
    for (String command : List.of(standard, to)) {
      if (TextValidator.nameError(command).isPresent()) {
        throw invalid(option, command);
      }
    }
    Map<String, String> names = new HashMap<>(settings.renamedCommands());
    if (to.equalsIgnoreCase(from)) {
      names.remove(standard); // Renaming a command to itself restores its standard name.
    } else {
      names.put(standard, to);
    }
    return names;
  }

  private static boolean isFirst(String option, String value, String one, String other)
      throws BadOption {
    if (!value.equalsIgnoreCase(one) && !value.equalsIgnoreCase(other)) {
      throw invalid(option, value);
    }
    return value.equalsIgnoreCase(one);
  }

  private static int integer(String option, String value, int min) throws BadOption {
    return (int) number(option, value, min);
  }

  private static long number(String option, String value, long min) throws BadOption {
    OptionalLong number = parse(value);
    boolean isInRange =
        number.isPresent()
            && number.getAsLong() >= min
            && number.getAsLong() <= Integer.MAX_VALUE; // As in the configuration file.
    if (!isInRange) {
      throw invalid(option, value);
    }
    return number.orElseThrow();
  }

  /** Parses as strictly as Redis: no plus sign and no leading zeros. */
  private static OptionalLong parse(String value) {
    if (!value.matches("0|-?[1-9]\\d*")) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseLong(value));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static BadOption invalid(String option, String value) {
    return new BadOption(
        "ERR Invalid argument '"
            + TextValidator.truncate(value)
            + "' for SENTINEL SET '"
            + option
            + "'");
  }

  private static BadOption unknown(String option) {
    return new BadOption(
        "ERR Unknown option or number of arguments for SENTINEL SET '"
            + TextValidator.truncate(option)
            + "'");
  }
}
