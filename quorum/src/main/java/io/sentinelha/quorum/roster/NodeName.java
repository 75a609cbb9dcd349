package io.sentinelha.quorum.roster;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The name of a supervisor in its cluster: {@code Name@Host}, or {@code Name@Host:Port} with an
 * explicit bus port.
 *
 * @param name letters, digits, {@code _} and {@code -}
 * @param host an IP address or a name with a dot in it, in lower case and without brackets
 * @param port of the cluster bus; 0 if it is derived from the name
 */
public record NodeName(String name, String host, int port) implements Comparable<NodeName> {

  /** The maximum length of name and host together: twice that of a DNS name. */
  public static final int LONGEST = 510;

  private static final int HIGHEST_PORT = 65_535;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+");
  private static final Pattern HOST =
      Pattern.compile(
          "(?:[a-z0-9_-]+\\.)+[a-z0-9_-]+\\.?|[0-9a-f:.]*:[0-9a-f:.]*(?:%[a-z0-9_.-]+)?");
  private static final Comparator<NodeName> ORDER =
      Comparator.comparing(NodeName::name)
          .thenComparing(NodeName::host)
          .thenComparingInt(NodeName::port);

  public NodeName {
    host = host.toLowerCase(Locale.ROOT);
    if (name.length() + host.length() > LONGEST) {
      throw new IllegalArgumentException("longer than " + LONGEST + " characters");
    }
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the part before '@' may contain only letters, digits, '_' and '-': '" + name + "'");
    }
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "the part after '@' must be an IP address or a full host name with a dot: '"
              + host
              + "'");
    }
    if (port < 0 || port > HIGHEST_PORT) {
      throw new IllegalArgumentException("invalid port: " + port);
    }
  }

  /**
   * Reads {@code Name@Host}, {@code Name@Host:Port} or, for IPv6, {@code Name@[::1]:Port}.
   *
   * @throws IllegalArgumentException saying what is wrong with the text
   */
  public static NodeName parse(String text) {
    int at = text.indexOf('@');
    if (at < 0) {
      throw new IllegalArgumentException("it has no '@': expected Name@Host, got '" + text + "'");
    }
    String name = text.substring(0, at);
    String rest = text.substring(at + 1);
    if (rest.startsWith("[")) {
      int end = rest.indexOf(']');
      if (end < 0) {
        throw new IllegalArgumentException("']' is missing in '" + text + "'");
      }
      String tail = rest.substring(end + 1);
      if (!tail.isEmpty() && !tail.startsWith(":")) {
        throw new IllegalArgumentException("only ':' and a port may follow ']' in '" + text + "'");
      }
      return new NodeName(
          name, rest.substring(1, end), tail.isEmpty() ? 0 : port(tail.substring(1), text));
    }
    int colon = rest.indexOf(':');
    boolean hasPort = colon >= 0 && colon == rest.lastIndexOf(':');
    return hasPort
        ? new NodeName(name, rest.substring(0, colon), port(rest.substring(colon + 1), text))
        : new NodeName(name, rest, 0);
  }

  /** As {@link #parse}; a text without {@code @} is a name on the given host. */
  public static NodeName parse(String text, String hostIfNone) {
    return text.indexOf('@') < 0 ? new NodeName(text, hostIfNone, 0) : parse(text);
  }

  private static int port(String digits, String text) {
    if (!digits.matches("[0-9]{1,5}") || digits.matches("0+")) {
      throw new IllegalArgumentException("'" + digits + "' is not a valid port in '" + text + "'");
    }
    return Integer.parseInt(digits);
  }

  @Override
  public int compareTo(NodeName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    if (port == 0) {
      return name + "@" + host;
    }
    return name + "@" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}
