package io.sentinelha.core.lifecycle.volume;

import java.util.List;
import java.util.Optional;

/**
 * Tells a group's volumes from those that another installation has left under the same names.
 * Epochs cannot, because each new group begins at 0.
 *
 * <p>A pod with an empty volume proposes a random ID. If all volumes are empty, the master's
 * proposal becomes the group's ID, and each pod stores it. Groups of earlier charts have the ID 0.
 *
 * @param master the report of the master's pod, or of the one that the operator has chosen
 * @param isRunning whether any server runs
 */
record GroupIdentity(List<VolumeReport> reports, Optional<VolumeReport> master, boolean isRunning) {

  private static final String OF_EARLIER_CHARTS = "0";

  /** The group's ID after these reports. */
  Optional<String> update(Optional<String> before) {
    Optional<String> shown = master.flatMap(this::shownBy);
    return shown.filter(id -> !id.isEmpty()).or(() -> before).or(() -> shown);
  }

  private Optional<String> shownBy(VolumeReport report) {
    if (isRunning) {
      return report.isWaiting() ? Optional.empty() : Optional.of(report.groupId());
    }
    boolean isNewGroup =
        reports.stream().noneMatch(VolumeReport::hasData)
            && (report.isChosen() || reports.size() >= report.needed());
    if (isNewGroup || (report.hasData() && !report.groupId().isEmpty())) {
      return Optional.of(report.groupId());
    }
    return storedIds().stream().findFirst();
  }

  /** Whether the volumes are of several groups, of which none runs or was chosen. */
  boolean isDisputed() {
    return !isDecided() && storedIds().size() > 1;
  }

  /** Whether a start of this pod would erase the data of another group than the given one. */
  boolean isForeign(VolumeReport report, Optional<String> groupId) {
    return isDecided()
        && report.isWaiting()
        && hasStoredId(report)
        && groupId.filter(id -> !id.isEmpty() && !id.equals(report.groupId())).isPresent();
  }

  /** The master of an earlier chart's volume may be too old to report. */
  static boolean expectsReportOfMaster(VolumeReport report) {
    return report.isWaiting() && hasStoredId(report) && !report.groupId().equals(OF_EARLIER_CHARTS);
  }

  private boolean isDecided() {
    return isRunning || master.filter(VolumeReport::isChosen).isPresent();
  }

  private List<String> storedIds() {
    return reports.stream()
        .filter(GroupIdentity::hasStoredId)
        .map(VolumeReport::groupId)
        .distinct()
        .toList();
  }

  private static boolean hasStoredId(VolumeReport report) {
    return report.hasData() && !report.groupId().isEmpty();
  }
}
