package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Which of two sites became the primary later. Their clocks may differ, so they count instead: a
 * site that takes over saves a generation above every one that it has seen. A group that has always
 * been a primary has generation 0.
 *
 * @param saved one supervisor's
 * @param role that of its group
 */
public record Generations(Generations.Saved saved, GroupRole role) {

  /** The field of SENTINEL MASTER that has {@link #own}. */
  public static final String PUBLISHED = "primary-generation";

  /** The field in which a link passes on the other site's. */
  public static final String REPORTED = "source-generation";

  /** The site's saved role has no generation, or its supervisor has lost its state since. */
  private static final long UNKNOWN = -1;

  /**
   * @param own empty until the group first stops taking writes
   * @param seen the highest one of the other site
   */
  public record Saved(OptionalLong own, long seen) {

    public static final Saved NONE = new Saved(OptionalLong.empty(), 0);

    public Saved {
      if (own.orElse(0) < 0 || seen < 0) {
        throw new IllegalArgumentException("a generation is negative: " + own + ", " + seen);
      }
    }
  }

  /** The site that became the primary later. */
  public enum Newer {
    THIS_SITE,
    OTHER_SITE,
    /** Neither has ever taken over. */
    NEITHER,
    UNKNOWN
  }

  /** Negative if it is unknown. */
  public long own() {
    return saved.own.orElse(role.since() == 0 ? 0 : UNKNOWN);
  }

  private long seen() {
    return saved.seen;
  }

  /**
   * What to save once the group has this role. Seeding does not count as having stepped down, so
   * that a {@code follow} that is undone leaves the order of the sites as it was.
   */
  public Saved after(GroupRole next) {
    if (hasSteppedDown(role) && !hasSteppedDown(next)) {
      return new Saved(OptionalLong.of(Math.max(own(), seen()) + 1), seen());
    }
    return own() == 0 && !next.kind().takesWrites() ? new Saved(OptionalLong.of(0), seen()) : saved;
  }

  private static boolean hasSteppedDown(GroupRole role) {
    return role.kind() == Kind.STANDBY || role.kind() == Kind.STOPPED;
  }

  /** What to save after a link's report. */
  public Saved seeing(Map<String, String> report) {
    // A site that publishes nothing, and follows this one, can only be the next to take over.
    boolean isNext = role.kind().takesWrites() && SourceFacts.of(report).isReplica();
    long other = number(report, REPORTED).orElse(isNext ? own() + 1 : 0);
    return new Saved(saved.own, Math.max(other, seen()));
  }

  /** Compares this group, as a primary, with the source in a link's report. */
  public Newer newer(Map<String, String> report) {
    boolean mayHaveTakenOver = own() == UNKNOWN || seen() > own();
    long other = number(report, REPORTED).orElse(mayHaveTakenOver ? UNKNOWN : 0);
    if (own() == 0 && other == 0) {
      return Newer.NEITHER;
    }
    if (other == 0) {
      return Newer.THIS_SITE;
    }
    if (own() == UNKNOWN || other == UNKNOWN || own() == other) {
      return Newer.UNKNOWN;
    }
    return own() > other ? Newer.THIS_SITE : Newer.OTHER_SITE;
  }

  /** Whether this site has taken over, and nothing shows that the other one has done so since. */
  public boolean hasLastKnownTakeover(Map<String, String> report) {
    return switch (newer(report)) {
      case THIS_SITE -> true;
      case UNKNOWN -> own() > 0 && own() >= seen();
      case OTHER_SITE, NEITHER -> false;
    };
  }

  /** What a link reports, given the replies of the source's Sentinels to SENTINEL MASTER. */
  public static Map<String, String> report(List<Map<String, String>> published) {
    return published.stream()
        .flatMap(reply -> number(reply, PUBLISHED).stream().boxed())
        .max(Comparator.naturalOrder())
        .map(generation -> Map.of(REPORTED, generation.toString()))
        .orElse(Map.of());
  }

  private static OptionalLong number(Map<String, String> fields, String name) {
    String text = fields.getOrDefault(name, "");
    return text.matches("-1|\\d{1,15}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }
}
