package io.sentinelha.quorum.standby;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The role of a group. A later role is greater.
 *
 * @param since the epoch of the operator's command; 0 if there was none
 */
public record GroupRole(long since, Kind kind) implements Comparable<GroupRole> {

  public static final GroupRole NONE = new GroupRole(0, Kind.PRIMARY);

  /** For supervisors that have lost their state, and find the master replicating from the link. */
  public static final GroupRole ASSUMED_STANDBY = new GroupRole(0, Kind.STANDBY);

  private static final Comparator<GroupRole> ORDER =
      Comparator.comparingLong(GroupRole::since).thenComparing(GroupRole::kind);

  /** Without a new command, a role can change only to a kind that is listed after it. */
  public enum Kind {
    PRIMARY,

    /** A source that refuses writes, because its standby takes over. */
    STOPPED,

    /** A standby before its first sync, which may replace whatever data it has. */
    SEEDING,
    STANDBY;

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Kind> named(String name) {
      return Arrays.stream(values()).filter(k -> k.wireName().equalsIgnoreCase(name)).findFirst();
    }

    public boolean isStandby() {
      return this == SEEDING || this == STANDBY;
    }
  }

  public boolean isStandby() {
    return kind.isStandby();
  }

  public GroupRole max(GroupRole other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** The role after a sync has completed. */
  public GroupRole seeded() {
    return kind == Kind.SEEDING ? new GroupRole(since, Kind.STANDBY) : this;
  }

  @Override
  public int compareTo(GroupRole other) {
    return ORDER.compare(this, other);
  }

  static Optional<GroupRole> parse(String text) {
    String[] parts = text.split("@", -1);
    return parts.length == 2 && parts[1].matches("\\d{1,18}")
        ? Kind.named(parts[0]).map(kind -> new GroupRole(Long.parseLong(parts[1]), kind))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return kind.wireName() + "@" + since;
  }
}
