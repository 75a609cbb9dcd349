package io.sentinelha.core.engine;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings and users in which the operator lets a group's data nodes differ. The engine only
 * stores them.
 *
 * @param entries each is {@code SETTING} or {@code user:NAME}, and may end with {@code @HOST:PORT}
 */
public record AcceptedDifferences(List<String> entries) {

  public static final String OPTION = "accepted-differences";
  public static final AcceptedDifferences NONE = new AcceptedDifferences(List.of());

  private static final String USER = "user:";

  public AcceptedDifferences {
    entries = List.copyOf(entries);
  }

  /**
   * Reads entries that are separated by commas.
   *
   * @throws IllegalArgumentException if an entry is malformed
   */
  public static AcceptedDifferences parse(String text) {
    return text.isEmpty()
        ? NONE
        : new AcceptedDifferences(
            Stream.of(text.split(",", -1)).map(AcceptedDifferences::canonical).distinct().toList());
  }

  private static String canonical(String entry) {
    int at = entry.lastIndexOf('@');
    Optional<Endpoint> node = at < 0 ? Optional.empty() : Endpoint.parse(entry.substring(at + 1));
    String subject = node.isPresent() ? entry.substring(0, at) : entry;
    String place = node.map(address -> "@" + address).orElse("");
    if (subject.matches(USER + "\\S+")) {
      return subject + place;
    }
    if (subject.matches("[\\w.-]+")) {
      return subject.toLowerCase(Locale.ROOT) + place;
    }
    throw new IllegalArgumentException(
        "must list SETTING or user:NAME, each with an optional @HOST:PORT, separated by commas");
  }

  /** The subject that stands for an ACL user. That of a setting is its name. */
  public static String user(String name) {
    return USER + name;
  }

  /** Whether two nodes may differ. The roles do not matter, because a failover swaps them. */
  public boolean covers(String subject, Endpoint one, Endpoint other) {
    return entries.contains(subject)
        || entries.contains(subject + "@" + one)
        || entries.contains(subject + "@" + other);
  }

  public AcceptedDifferences with(List<String> subjects) {
    return new AcceptedDifferences(
        Stream.concat(entries.stream(), subjects.stream()).distinct().toList());
  }

  /** As {@link #parse} reads it. */
  @Override
  public String toString() {
    return String.join(",", entries);
  }
}
