package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The supervisors' consent that the link is open.
 *
 * @param reports of those that know the latest role
 * @param memories of every supervisor that answers, even one that knows only an earlier role
 */
public record LinkPermit(GroupRole role, List<StandbyData> reports, List<StandbyMemory> memories) {

  /**
   * Empty unless a majority reports the role standby.
   *
   * @param reports one for each supervisor that answers
   * @param supervisors how many the group has
   */
  public static Optional<LinkPermit> of(
      Collection<RoleReport> reports, List<StandbyMemory> memories, int supervisors) {
    GroupRole latest =
        reports.stream().map(r -> r.role().chosen()).reduce(GroupRole.NONE, GroupRole::max);
    long consenting = reports.stream().filter(r -> r.role().keepsLinkOpen()).count();
    if (!latest.isStandby() || consenting <= supervisors / 2) {
      return Optional.empty();
    }
    return Optional.of(
        new LinkPermit(
            latest,
            reports.stream()
                .filter(r -> r.role().chosen().since() == latest.since())
                .map(RoleReport::data)
                .toList(),
            memories));
  }

  /** Empty if the group had nothing to lose, or its saved role has no consent. */
  Optional<DiscardConsent> consent() {
    return memories.stream()
        .flatMap(each -> each.consent().stream())
        .max(Comparator.comparingLong(DiscardConsent::givenIn));
  }

  List<FailoverBound> bounds() {
    return memories.stream().map(StandbyMemory::bound).toList();
  }

  /** The best-informed report. A supervisor that was away may know only an abandoned history. */
  StandbyData dataFor(Optional<Position> head) {
    Optional<String> id = head.map(Position::history);
    return reports.stream()
        .filter(data -> data.latest().isPresent())
        .max(
            Comparator.<StandbyData, Boolean>comparing(
                    data -> data.latest().map(Position::history).equals(id))
                .thenComparingLong(data -> data.latest().orElseThrow().offset())
                .thenComparing(data -> data.ageMillis().isPresent())
                .thenComparingLong(data -> -data.floor()))
        .orElse(StandbyData.UNKNOWN);
  }
}
