package io.sentinelha.core.engine;

import io.sentinelha.core.engine.Notice.Level;

/** The events that the engine publishes. docs/events.md describes each. */
public enum EventName {
  ABORT_MASTER_TIMEOUT("-failover-abort-master-timeout"),
  ABORT_NOT_ELECTED("-failover-abort-not-elected"),
  ABORT_NO_GOOD_SLAVE("-failover-abort-no-good-slave"),
  ABORT_PENDING_FAILOVER("+abort-pending-failover"),
  ABORT_SLAVE_BEHIND("-failover-abort-slave-behind"),
  ABORT_SLAVE_TIMEOUT("-failover-abort-slave-timeout"),
  ABORT_UNSAFE("-failover-abort-unsafe"),
  AFFIRM_MASTER("+affirm-master"),
  CONFIG_FROM_VOLUMES("+config-from-volumes"),
  CONFIG_UPDATE_FROM("+config-update-from"),
  CONVERT_TO_SLAVE("+convert-to-slave", Level.NOTICE),
  DUPLICATE_SLAVE("-duplicate-slave", Level.NOTICE),
  ELECTED_LEADER("+elected-leader"),
  EVICTION_RESUMED("-eviction-suspended"),
  EVICTION_SUSPENDED("+eviction-suspended"),
  FAILOVER_END("+failover-end"),
  FAILOVER_END_FOR_TIMEOUT("+failover-end-for-timeout"),
  FAILOVER_END_UNDONE("+failover-end-undone"),
  FAILOVER_HELD_BACK("+failover-held-back"),
  FAILOVER_OVERRIDES("+failover-overrides"),
  FAILOVER_PAUSED("+failover-paused"),
  FAILOVER_RESUMED("-failover-paused"),
  FAILOVER_UNSAFE("+failover-unsafe"),
  FENCE("+fence"),
  FIX_SLAVE_CONFIG("+fix-slave-config", Level.NOTICE),
  GROUP_ROLE("+group-role"),
  GUARD_FIX("+guard-fix"),
  ANNOUNCE_PROXY("+announce-proxy"),
  AOF_FIX("+aof-fix"),
  GUARD_SATISFIED("-guard-unsatisfied"),
  GUARD_UNSATISFIED("+guard-unsatisfied"),
  HELLO_IGNORED("-hello-ignored"),
  LOSS("+loss"),
  MASTER_AFFIRMED("+master-affirmed"),
  MASTER_ISOLATED("+master-isolated"),
  MONITOR("+monitor"),
  MONITOR_LINE_FOLLOWED("+monitor-line-followed"),
  MONITOR_LINE_OVERRULED("+monitor-line-overruled", Level.NOTICE),
  MONITORS_SLAVE("+monitors-slave"),
  NEW_EPOCH("+new-epoch"),
  ODOWN("+odown"),
  ODOWN_CLEARED("-odown"),
  PARTITION_GUARD("+partition-guard"),
  PARTITION_GUARD_LIFTED("-partition-guard"),
  PROMOTED_SLAVE("+promoted-slave"),
  PROXY("+proxy", Level.NOTICE),
  PROXY_HOLD("+proxy-hold", Level.NOTICE),
  PROXY_LEFT("-proxy", Level.NOTICE),
  PROXY_MOVE("+proxy-move", Level.NOTICE),
  PROXY_PREPARE("+proxy-prepare", Level.NOTICE),
  PROXY_RELEASE("-proxy-hold", Level.NOTICE),
  PROXY_RESUME("+proxy-resume", Level.NOTICE),
  PROXY_TIMEOUT("-proxy-timeout"),
  REBOOT("+reboot", Level.NOTICE),
  RESET_MASTER("+reset-master"),
  RESTORE_MASTER("+restore-master"),
  RESYNC("+resync"),
  ROLE_CHANGE("+role-change", Level.VERBOSE),
  SDOWN("+sdown"),
  SDOWN_CLEARED("-sdown"),
  SELECTED_SLAVE("+selected-slave"),
  SENTINEL("+sentinel", Level.NOTICE),
  SENTINEL_ADDRESS_SWITCH("+sentinel-address-switch", Level.NOTICE),
  SENTINEL_ADDRESS_UPDATE("+sentinel-address-update", Level.NOTICE),
  SENTINEL_INVALID_ADDR("+sentinel-invalid-addr", Level.NOTICE),
  SENTINEL_REMOVED("-sentinel-removed"),
  SENTINEL_SAME_ID("+sentinel-same-id"),
  SET("+set"),
  SLAVE("+slave", Level.NOTICE),
  SLAVE_CATCH_UP("+slave-catch-up"),
  SLAVE_DATA_DISCARDED("+slave-data-discarded"),
  REPLICA_SET("+replica-set", Level.NOTICE),
  SLAVE_COPIES("+slave-copies", Level.NOTICE),
  SLAVE_DETACHED("+slave-detached", Level.NOTICE),
  SLAVE_LEFT_ALONE("+slave-left-alone"),
  SLAVE_RECONF_DONE("+slave-reconf-done", Level.NOTICE),
  SLAVE_RECONF_INPROG("+slave-reconf-inprog", Level.NOTICE),
  SLAVE_RECONF_SENT("+slave-reconf-sent", Level.NOTICE),
  SLAVE_RECONF_SENT_BE("+slave-reconf-sent-be", Level.NOTICE),
  SLAVE_RECONF_SENT_TIMEOUT("-slave-reconf-sent-timeout", Level.NOTICE),
  SLAVE_REMOVED("-slave-removed"),
  STATE_RECONF_SLAVES("+failover-state-reconf-slaves"),
  STATE_SAVED("+state-saved", Level.NOTICE),
  STATE_SAVE_FAILED("-state-save-failed"),
  STATE_SELECT_SLAVE("+failover-state-select-slave"),
  STATE_SEND_SLAVEOF_NOONE("+failover-state-send-slaveof-noone", Level.NOTICE),
  STATE_WAIT_PROMOTION("+failover-state-wait-promotion", Level.NOTICE),
  SWITCHOVER("+switchover"),
  SWITCHOVER_ABORT("-switchover-abort"),
  SWITCH_MASTER("+switch-master"),
  SYNC_DELAY_SAVED("+sync-delay-saved"),
  TILT("+tilt"),
  TILT_CLEARED("-tilt"),
  TRY_FAILOVER("+try-failover"),
  UNEXPECTED_ROLE_CHANGE("-role-change", Level.VERBOSE),
  UNMONITOR("-monitor"),
  VOTE_FOR_LEADER("+vote-for-leader");

  public final String wireName;
  public final Level level;

  EventName(String wireName) {
    this(wireName, Level.WARNING);
  }

  EventName(String wireName, Level level) {
    this.wireName = wireName;
    this.level = level;
  }

  /** The event with a payload, for one that concerns no master. */
  public Notice with(String details) {
    return new Notice(level, wireName, details);
  }
}
