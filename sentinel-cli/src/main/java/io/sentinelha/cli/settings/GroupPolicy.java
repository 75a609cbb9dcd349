package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.status.FindingCode;
import java.util.List;
import java.util.Optional;

/**
 * What the supervisors know that bears on a change.
 *
 * @param isGuarded whether they manage the settings of write-safety
 * @param hasFailedOver whether a replica may be a former master
 * @param rejectedProxies the addresses of the proxies whose password the master does not accept
 */
record GroupPolicy(
    boolean isGuarded,
    AcceptedDifferences accepted,
    boolean hasFailedOver,
    boolean isLossless,
    List<GroupStatus.Proxy> proxies,
    List<String> rejectedProxies) {

  static GroupPolicy of(Optional<GroupStatus> status) {
    return status
        .map(group ->
            new GroupPolicy(
                !group.setting("write-safety").equals("none"),
                AcceptedDifferences.parse(group.setting(AcceptedDifferences.OPTION)),
                group.epoch() > 0,
                group.setting("write-safety").matches("lossless|linearizable"),
                group.proxies(),
                rejectedProxies(group)))
        .orElse(
            new GroupPolicy(false, AcceptedDifferences.NONE, false, false, List.of(), List.of()));
  }

  private static List<String> rejectedProxies(GroupStatus group) {
    return group.findings().stream()
        .filter(finding -> finding.is(FindingCode.PROXY_REFUSED))
        .filter(finding -> finding.json().path("text").asString("").contains("WRONGPASS"))
        .map(ReportedFinding::subject)
        .toList();
  }
}
