package io.sentinelha.it.checker.standby;

import io.sentinelha.it.checker.standby.StandbySchedule.SiteServer;
import io.sentinelha.it.checker.standby.StandbySchedule.SourceTrait;
import io.sentinelha.it.checker.standby.StandbySchedule.Supervision;

/** The processes of one site, and how they are configured. */
record SiteShape(
    SiteServer server,
    int nodes,
    Supervision supervision,
    int supervisors,
    boolean isAppendOnly,
    SourceTrait trait) {

  boolean has(SourceTrait other) {
    return trait == other;
  }

  boolean isAlone() {
    return supervision == Supervision.ALONE;
  }

  boolean isSentinelHa() {
    return supervision == Supervision.SENTINEL_HA;
  }

  String applicationUser() {
    return has(SourceTrait.OTHER_USER) ? "admin" : "app";
  }

  @Override
  public String toString() {
    return "%d %s (%s, %s, %s)"
        .formatted(
            nodes,
            server,
            isAlone() ? supervision : supervisors + " " + supervision,
            isAppendOnly ? "aof" : "rdb",
            trait);
  }
}
