package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.Lineage;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.RoleReport;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.StandbyText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * @param followedSource see {@code LinkBriefing.followed}
 * @param promotion what a promotion would erase now
 * @param promoted what a promotion would keep now
 */
public record StandbyView(
    RoleRecord record,
    long version,
    ReceivedLog received,
    Optional<Feed> feed,
    List<Link> links,
    Optional<Long> completeAt,
    boolean isMarked,
    StandbyMemory memory,
    String followedSource,
    PromotionRisk promotion,
    PromotedData promoted) {

  public static final StandbyView NONE =
      new StandbyView(
          RoleRecord.NONE,
          0,
          ReceivedLog.EMPTY,
          Optional.empty(),
          List.of(),
          Optional.empty(),
          false,
          StandbyMemory.NONE,
          "",
          PromotionRisk.NONE,
          PromotedData.UNKNOWN);

  /**
   * A node's replication from the link, as its INFO shows it.
   *
   * @param downSeconds as in {@link NodeFacts.Link#downSeconds}
   */
  public record Feed(boolean isUp, boolean isSyncing, long downSeconds) {}

  /**
   * What a proxy has reported, and when.
   *
   * @param fields all names and values in the report
   */
  public record Link(
      String proxyId, LinkStatus status, Map<String, String> fields, long reportedAt) {}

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
    return speaker().map(Link::status);
  }

  /** The whole report of that link; empty without one. */
  public Map<String, String> report() {
    return speaker().map(Link::fields).orElse(Map.of());
  }

  private Optional<Link> speaker() {
    return links.stream()
        .max(
            Comparator.comparing((Link link) -> link.status().state())
                .thenComparing(link -> link.status().source().problem().isEmpty()));
  }

  public Generations generations() {
    return new Generations(memory.generations(), record.chosen());
  }

  /** The fields of SENTINEL MASTER for the other site's link. */
  public Map<String, String> published() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put(Generations.PUBLISHED, Long.toString(generations().own()));
    fields.put(Lineage.PUBLISHED, StandbyText.format(memory.lineage()));
    return fields;
  }

  public RoleReport reportAt(long now) {
    return new RoleReport(record, received.at(now));
  }
}
