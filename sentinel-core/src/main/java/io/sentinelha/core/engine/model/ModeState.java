package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.quorum.standby.Marks;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A group's mode, and what the group has received as a standby. */
public final class ModeState {

  public RoleRecord record;

  /** The durable version that contains {@link #record}. */
  public long version;

  /** When this supervisor last learned anything new about the mode. */
  public long changedAt = EngineTime.NEVER;

  /** The last epoch in which this supervisor, as the leader, has had the mode confirmed. */
  public long agreedIn;

  public ReceivedLog received;

  /** Change them through {@code ModeRecords.mark}, which saves them. */
  public Marks marks;

  /** By the proxy's id. They are not saved: each proxy reports every second. */
  public final Map<String, StandbyView.Link> links = new LinkedHashMap<>();

  /** All names and values of those reports. */
  public final Map<String, Map<String, String>> reports = new LinkedHashMap<>();

  /** See {@code LinkBriefing.followed}. It is not saved. */
  public String followedSource = "";

  /** See {@link StandbyView#completeAt}. */
  public Optional<Long> completeAt = Optional.empty();

  ModeState(SavedRole saved) {
    this.record = saved.record();
    this.received = ReceivedLog.restored(saved.received());
    this.marks = saved.marks();
  }

  public boolean takesWrites() {
    return record.chosen().kind().takesWrites();
  }

  public boolean stopsWrites() {
    return record.chosen().kind().stopsWrites();
  }

  public boolean followsSource() {
    return record.chosen().kind().followsSource();
  }

  /** Whether an operator has ever given the group a mode. */
  public boolean wasGiven() {
    return record.chosen().since() > 0;
  }

  SavedRole saved() {
    return new SavedRole(record, received.histories()).with(marks);
  }
}
