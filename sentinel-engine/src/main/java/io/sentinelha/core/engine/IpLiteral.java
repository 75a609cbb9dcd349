package io.sentinelha.core.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses and normalizes literal IP addresses, without DNS.
 *
 * <p>Short and octal IPv4 forms ({@code 127.1}, {@code 010.0.0.1}), which Redis accepts, are
 * rejected because they are easily misread. So are IPv6 zones, which Redis silently drops.
 */
public final class IpLiteral {

  private static final Pattern GROUPS =
      Pattern.compile("(?:\\p{XDigit}{1,4}(?::\\p{XDigit}{1,4}){0,7})?");
  private static final Pattern ZEROS = Pattern.compile("(?:^|:)0(?::0)+(?::|$)");

  /** Matches the hosts that mean another machine on each machine. */
  public static final String LOOPBACK = "(?:127(?:\\.\\d+){3}|::1|localhost)";

  private static final Pattern LOOPBACK_HOST = Pattern.compile(LOOPBACK, Pattern.CASE_INSENSITIVE);

  private IpLiteral() {}

  public static boolean isLoopback(String host) {
    return LOOPBACK_HOST.matcher(host).matches();
  }

  /**
   * Returns the canonical form, or empty if the text is not an address. IPv6 is written as by
   * {@code inet_ntop} and Redis: in lower case, with the longest run of zeros omitted.
   */
  public static Optional<String> canonical(String text) {
    int last = text.lastIndexOf(':') + 1;
    if (!isIpv4(text.substring(last))) {
      return ipv6(text);
    }
    if (last == 0) {
      return Optional.of(text);
    }
    List<Integer> b = numbers(text.substring(last), "\\.", 10);
    String tail = hex(List.of(b.get(0) << 8 | b.get(1), b.get(2) << 8 | b.get(3)));
    return ipv6(text.substring(0, last) + tail);
  }

  /** Every hello has two addresses, and a pattern would take most of the time to parse it. */
  static boolean isIpv4(String text) {
    int dots = 0;
    int number = -1;
    for (int i = 0; i < text.length() && number <= 255; i++) {
      char c = text.charAt(i);
      if (c == '.' && number >= 0) {
        dots++;
        number = -1;
      } else if (c >= '0' && c <= '9' && number != 0) {
        number = 10 * Math.max(0, number) + c - '0';
      } else {
        return false;
      }
    }
    return dots == 3 && number >= 0 && number <= 255;
  }

  private static Optional<String> ipv6(String text) {
    List<String> halves = List.of(text.split("::", 2));
    if (!halves.stream().allMatch(half -> GROUPS.matcher(half).matches())) {
      return Optional.empty();
    }
    List<Integer> groups = new ArrayList<>(numbers(halves.get(0), ":", 16));
    if (halves.size() == 2) {
      List<Integer> tail = numbers(halves.get(1), ":", 16);
      groups.addAll(Collections.nCopies(Math.max(1, 8 - groups.size() - tail.size()), 0));
      groups.addAll(tail);
    }
    return Optional.of(groups).filter(all -> all.size() == 8).map(IpLiteral::print);
  }

  private static String print(List<Integer> groups) {
    String full = hex(groups);
    boolean isMapped = full.startsWith("0:0:0:0:0:ffff:");
    if (isMapped || (full.startsWith("0:0:0:0:0:0:") && groups.get(6) != 0)) {
      int high = groups.get(6);
      int low = groups.get(7);
      String prefix = isMapped ? "::ffff:" : "::";
      return prefix + (high >> 8) + "." + (high & 255) + "." + (low >> 8) + "." + (low & 255);
    }
    return ZEROS
        .matcher(full)
        .results()
        .max(Comparator.comparingInt(run -> run.group().replace(":", "").length()))
        .map(run -> full.substring(0, run.start()) + "::" + full.substring(run.end()))
        .orElse(full);
  }

  private static List<Integer> numbers(String text, String separator, int radix) {
    Stream<String> parts = text.isEmpty() ? Stream.empty() : Stream.of(text.split(separator));
    return parts.map(part -> Integer.parseInt(part, radix)).toList();
  }

  private static String hex(List<Integer> groups) {
    return groups.stream().map(Integer::toHexString).collect(Collectors.joining(":"));
  }
}
