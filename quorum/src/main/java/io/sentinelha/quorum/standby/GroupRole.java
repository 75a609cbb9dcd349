package io.sentinelha.quorum.standby;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The mode of a group, which the manual calls its role. A later one is greater.
 *
 * @param since the epoch of the operator's command; 0 if there was none
 */
public record GroupRole(long since, Kind kind) implements Comparable<GroupRole> {

  public static final GroupRole NONE = new GroupRole(0, Kind.PRIMARY);

  /** For supervisors that have lost their state, and find the master replicating from the link. */
  public static final GroupRole ASSUMED_STANDBY = new GroupRole(0, Kind.STANDBY);

  private static final Comparator<GroupRole> ORDER =
      Comparator.comparingLong(GroupRole::since).thenComparing(GroupRole::kind);

  /**
   * The modes, and what each means. Rules ask for one of the properties below; only the commands
   * that change the mode name one. Without a new command, a mode can change only to one that is
   * listed after it.
   */
  public enum Kind {
    PRIMARY(Writes.FROM_CLIENTS, Data.KEPT),

    /** A source that refuses writes, because its standby takes over. */
    STOPPED(Writes.STOPPED, Data.KEPT),

    /** A standby before its first sync. */
    SEEDING(Writes.FROM_SOURCE, Data.DISPOSABLE),
    STANDBY(Writes.FROM_SOURCE, Data.KEPT);

    private enum Writes {
      FROM_CLIENTS,
      STOPPED,
      FROM_SOURCE
    }

    private enum Data {
      KEPT,
      DISPOSABLE
    }

    private final Writes writes;
    private final Data data;

    Kind(Writes writes, Data data) {
      this.writes = writes;
      this.data = data;
    }

    /** Whether the group's master is meant to accept its clients' writes. */
    public boolean takesWrites() {
      return writes == Writes.FROM_CLIENTS;
    }

    /** Whether its nodes have a guard that refuses every write. */
    public boolean stopsWrites() {
      return writes == Writes.STOPPED;
    }

    /** Whether its master is a head, which replicates from the link. */
    public boolean followsSource() {
      return writes == Writes.FROM_SOURCE;
    }

    /** Whether a sync may replace whatever data the group has. */
    public boolean mayDiscardData() {
      return data == Data.DISPOSABLE;
    }

    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Kind> named(String name) {
      return Arrays.stream(values()).filter(k -> k.wireName().equalsIgnoreCase(name)).findFirst();
    }
  }

  public boolean isStandby() {
    return kind.followsSource();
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
