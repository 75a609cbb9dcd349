package io.sentinelha.core.engine;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates and normalizes hosts, which are IP addresses or host names. */
public final class HostName {

  private static final int MAX_LENGTH = 253;

  private static final String LABEL = "[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";

  /** Container names have underscores. A host whose last label is a number is an address. */
  private static final Pattern NAME =
      Pattern.compile("(?!(?:.*\\.)?\\d+$)" + LABEL + "(?:\\." + LABEL + ")*\\.?");

  private HostName() {}

  /** Returns an address in canonical form or a name unchanged; empty if it is neither. */
  public static Optional<String> canonical(String text) {
    Optional<String> address = IpLiteral.canonical(text);
    return address.isPresent() || !isName(text) ? address : Optional.of(text);
  }

  /** The form in which names are compared: DNS ignores case and the dot of the root. */
  public static String comparable(String host) {
    return (host.endsWith(".") ? host.substring(0, host.length() - 1) : host)
        .toLowerCase(Locale.ROOT);
  }

  /** Whether the text is a host name and not an IP address. */
  public static boolean isName(String text) {
    return text.length() <= MAX_LENGTH && !IpLiteral.isIpv4(text) && NAME.matcher(text).matches();
  }

  /**
   * Whether a name's addresses are those of one dual-stack machine. A name for several machines has
   * several addresses of each family that it has.
   */
  public static boolean isOneMachine(List<String> addresses) {
    long ipv4 = addresses.stream().filter(IpLiteral::isIpv4).count();
    return Math.min(ipv4, addresses.size() - ipv4) == 1;
  }
}
