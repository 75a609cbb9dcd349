package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source as an operator was shown it by {@code follow --discard}. Only that data, or what has
 * become of it, may replace the standby's.
 *
 * @param givenIn the epoch of the group's role at that time. The consent holds for the next role
 * @param runId that of the source's master
 */
public record DiscardConsent(long givenIn, String runId, Position shown) {

  /** The field in which a link reports the position of the source's master. */
  public static final String REPORTED = "source-position";

  private static final String PREFIX = "consent_";
  private static final Pattern MARK =
      Pattern.compile(PREFIX + "(\\d{1,18})_(\\p{Alnum}*)_(\\p{Alnum}+)");

  /** To the source in a link's report; empty if the report has no position. */
  public static Optional<DiscardConsent> to(Map<String, String> report, long roleEpoch) {
    return parse(
        PREFIX
            + roleEpoch
            + "_"
            + SourceFacts.of(report).runId()
            + "_"
            + report.getOrDefault(REPORTED, ""));
  }

  /** What a link reports about the source's master. */
  public static Map<String, String> report(ReplicationState master) {
    return Map.of(REPORTED, master.id() + ":" + master.offset());
  }

  /** Whether a master with this state and run ID has the data that was shown. */
  boolean covers(ReplicationState master, String masterRunId, Lineage lineage) {
    // A master takes a new ID, and keeps no previous one, when its first replica attaches.
    boolean isRenamed = !runId.isEmpty() && runId.equals(masterRunId) && master.inherited() < 0;
    return isRenamed
        || lineage.shares(master, shown.history()) >= shown.offset()
        || lineage.isHandedOver(master, shown.history());
  }

  public static Optional<DiscardConsent> of(Marks marks) {
    for (Position entry : marks.entries()) {
      Matcher mark = MARK.matcher(entry.history());
      if (mark.matches()) {
        return Optional.of(
            new DiscardConsent(
                Long.parseLong(mark.group(1)),
                mark.group(2),
                new Position(mark.group(3), entry.offset())));
      }
    }
    return Optional.empty();
  }

  /** These marks, with this consent in place of theirs. */
  public Marks in(Marks marks) {
    return marks
        .without(PREFIX)
        .with(PREFIX + givenIn + "_" + runId + "_" + shown.history(), shown.offset());
  }

  /** The marks once a command has replaced this role. */
  public static Marks afterLeaving(GroupRole role, Marks marks) {
    return of(marks).filter(consent -> consent.givenIn < role.since()).isPresent()
        ? marks.without(PREFIX)
        : marks;
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<DiscardConsent> parse(String text) {
    return Marks.parse(text).flatMap(DiscardConsent::of);
  }

  @Override
  public String toString() {
    return in(Marks.NONE).toString();
  }
}
