package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A group's role, and what the group has received as a standby. */
public final class RoleState {

  public RoleRecord record;

  /** The durable version that contains {@link #record}. */
  public long version;

  /** When this supervisor last learned anything new about the role. */
  public long changedAt = EngineTime.NEVER;

  /** The last epoch in which this supervisor, as the leader, has had the role confirmed. */
  public long agreedIn;

  public ReceivedLog received;

  /** By the proxy's id. They are not saved: each proxy reports every second. */
  public final Map<String, StandbyView.Link> links = new LinkedHashMap<>();

  /** See {@link StandbyView#completeAt}. */
  public Optional<Long> completeAt = Optional.empty();

  RoleState(SavedRole saved) {
    this.record = saved.record();
    this.received = ReceivedLog.restored(saved.histories());
  }

  public boolean isStandby() {
    return record.chosen().isStandby();
  }

  public boolean isStopped() {
    return record.chosen().kind() == GroupRole.Kind.STOPPED;
  }

  /** Whether an operator has ever given the group a role. */
  public boolean wasGiven() {
    return record.chosen().since() > 0;
  }

  SavedRole saved() {
    return new SavedRole(record, received.histories());
  }
}
