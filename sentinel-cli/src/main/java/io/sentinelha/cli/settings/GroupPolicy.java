package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.engine.AcceptedDifferences;
import java.util.List;
import java.util.Optional;

/**
 * What the supervisors know that bears on a change.
 *
 * @param isGuarded whether they manage the settings of write-safety
 * @param hasFailedOver whether a replica may be a former master
 */
record GroupPolicy(
    boolean isGuarded,
    AcceptedDifferences accepted,
    boolean hasFailedOver,
    boolean isLossless,
    List<GroupStatus.Proxy> proxies) {

  static GroupPolicy of(Optional<GroupStatus> status) {
    return status
        .map(
            group ->
                new GroupPolicy(
                    !group.setting("write-safety").equals("none"),
                    AcceptedDifferences.parse(group.setting(AcceptedDifferences.OPTION)),
                    group.epoch() > 0,
                    group.setting("write-safety").matches("lossless|linearizable"),
                    group.proxies()))
        .orElse(new GroupPolicy(false, AcceptedDifferences.NONE, false, false, List.of()));
  }
}
