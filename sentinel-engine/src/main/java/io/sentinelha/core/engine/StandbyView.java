package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.RoleReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group's role, and for a standby how it follows its source. Times are on the engine's clock.
 *
 * @param record as it is saved
 * @param version what a command to change the role must name
 * @param feed empty unless the head replicates from the link
 * @param links the last report of each proxy that has a link
 * @param completeAt when the source last had no more than the head has; empty if unknown. It may be
 *     from before this supervisor's start, and so negative
 * @param isMarked whether the master had a {@link Guard#isStopped stop} when its guard was last
 *     read
 */
public record StandbyView(
    RoleRecord record,
    long version,
    ReceivedLog received,
    Optional<Feed> feed,
    List<Link> links,
    Optional<Long> completeAt,
    boolean isMarked) {

  public static final StandbyView NONE =
      new StandbyView(
          RoleRecord.NONE,
          0,
          ReceivedLog.EMPTY,
          Optional.empty(),
          List.of(),
          Optional.empty(),
          false);

  /**
   * A node's replication from the link, as its INFO shows it.
   *
   * @param downSeconds as in {@link NodeInfo#linkDownSeconds}
   */
  public record Feed(boolean isUp, boolean isSyncing, long downSeconds) {}

  /** What a proxy has reported, and when. */
  public record Link(String proxyId, LinkStatus status, long reportedAt) {}

  public GroupRole.Kind kind() {
    return record.chosen().kind();
  }

  public boolean isStandby() {
    return kind().followsSource();
  }

  /** How long ago a standby last had all of the source's data; empty if unknown. */
  public Optional<Long> lagMillis(long now) {
    return completeAt
        .filter(any -> kind().followsSource() && !kind().mayDiscardData())
        .map(at -> Math.max(0, now - at));
  }

  /** Whether the head receives the source's writes. */
  public boolean isLinked() {
    return feed.filter(Feed::isUp).isPresent();
  }

  /** How far a standby's head is behind the source's master; empty if unknown. */
  public Optional<Long> lagBytes() {
    return link().map(LinkStatus::lagBytes).filter(bytes -> isStandby() && bytes >= 0);
  }

  /** The link that speaks for the group: the one that the head uses, or else the best informed. */
  public Optional<LinkStatus> link() {
    return links.stream()
        .map(Link::status)
        .max(
            Comparator.comparing(LinkStatus::state)
                .thenComparing(status -> status.source().problem().isEmpty()));
  }

  public RoleReport reportAt(long now) {
    return new RoleReport(record, received.at(now));
  }
}
