package io.sentinelha.core.engine;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The texts by which a machine can be named: a literal address or a host name. */
public final class HostName {

  private static final int LONGEST = 253;

  private static final String LABEL = "[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";

  /** Underscores, too: containers are named with them. */
  private static final Pattern NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*\\.?");

  private HostName() {}

  /** An address in its one spelling, or a name as it is; empty when the text is neither. */
  public static Optional<String> canonical(String text) {
    Optional<String> address = IpLiteral.canonical(text);
    return address.isPresent() || !isName(text) ? address : Optional.of(text);
  }

  /** The form in which names are compared: DNS ignores case and the dot of the root. */
  public static String comparable(String host) {
    return (host.endsWith(".") ? host.substring(0, host.length() - 1) : host)
        .toLowerCase(Locale.ROOT);
  }

  /** Whether it must be looked up. */
  public static boolean isName(String text) {
    return !text.isEmpty()
        && text.length() <= LONGEST
        && !endsWithNumber(text)
        && NAME.matcher(text).matches();
  }

  /** A last label that is a number makes an address, be it a wrong one. */
  private static boolean endsWithNumber(String text) {
    int at = text.length() - 1;
    while (at >= 0 && Character.digit(text.charAt(at), 10) >= 0) {
      at--;
    }
    boolean hasDigits = at < text.length() - 1;
    return hasDigits && (at < 0 || text.charAt(at) == '.');
  }
}
