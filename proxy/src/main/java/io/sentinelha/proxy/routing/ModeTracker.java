package io.sentinelha.proxy.routing;

import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkPermit;
import io.sentinelha.quorum.standby.RoleReport;
import io.sentinelha.quorum.standby.StandbyMemory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a group's role through its supervisors' reports. */
final class ModeTracker {

  private record Received(RoleReport report, StandbyMemory memory, long at) {}

  private final Map<HostPort, Received> reports = new HashMap<>();
  private GroupRole role = GroupRole.NONE;

  /**
   * @param isMajority whether a majority of the supervisors answers. Only then is an earlier role
   *     believed, as after they have all lost their state
   */
  void onReport(
      HostPort from, RoleReport report, StandbyMemory memory, boolean isMajority, long now) {
    reports.put(from, new Received(report, memory, now));
    role =
        reports.values().stream()
            .map(received -> received.report.role().chosen())
            .reduce(isMajority ? GroupRole.NONE : role, GroupRole::max);
  }

  void onLost(HostPort supervisor) {
    reports.remove(supervisor);
  }

  /** Whether a supervisor has saved a later role than the one in force. */
  boolean isChanging() {
    return reports.values().stream().anyMatch(r -> r.report.role().proposed().compareTo(role) > 0);
  }

  long since() {
    return role.since();
  }

  boolean isStandby() {
    return role.isStandby();
  }

  /**
   * @param ids of the supervisors, because one can be known under two addresses
   */
  Optional<LinkPermit> permit(Map<HostPort, String> ids, int supervisors, long now) {
    Map<String, RoleReport> distinct = new HashMap<>();
    reports.forEach((at, received) ->
        distinct.put(
            ids.getOrDefault(at, at.toString()), received.report.agedBy(now - received.at)));
    List<StandbyMemory> memories = reports.values().stream().map(Received::memory).toList();
    return LinkPermit.of(distinct.values(), memories, supervisors);
  }
}
