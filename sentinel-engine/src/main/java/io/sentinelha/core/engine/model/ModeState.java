package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyMemory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group's mode, and what the group has received as a standby. */
public final class ModeState {

  /** A head's data when it had everything that the standby had received. */
  public record FedCopy(Endpoint node, NodeData data) {}

  public RoleRecord record;

  /** The durable version that contains {@link #record}. */
  public long version;

  /** When this supervisor last learned anything new about the mode. */
  public long changedAt = EngineTime.NEVER;

  /** The last epoch in which this supervisor, as the leader, has had the mode confirmed. */
  public long agreedIn;

  public ReceivedLog received;

  /** Change it through {@code ModeRecords.remember}, which saves it. */
  public StandbyMemory memory;

  /** By the proxy's id. They are not saved: each proxy reports every second. */
  public final Map<String, StandbyView.Link> links = new LinkedHashMap<>();

  /** See {@code LinkBriefing.followed}. It is not saved. */
  public String followedSource = "";

  /** See {@link StandbyView#completeAt}. */
  public Optional<Long> completeAt = Optional.empty();

  /** Whether this process has seen a link stream. If not, {@link #received} may be far behind. */
  public boolean hasSeenStream;

  /** See {@code PromotedData.mostKeys}. It is not saved. */
  public long mostKeys;

  /** It outlasts the node's restart, in which an append-only file loses the offset. */
  public Optional<FedCopy> lastFed = Optional.empty();

  ModeState(SavedRole saved) {
    this.record = saved.record();
    this.received = ReceivedLog.restored(saved.received());
    this.memory = saved.memory();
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

  /**
   * Whether one supervisor can tell without its peers that the group is a primary. Its record is
   * not enough, since it may have lost its state or missed a change. A standby's nodes have the
   * source's replication ID, and those of a stopped group have its guard.
   */
  boolean isEvidentlyPrimary(List<DataNode> nodes) {
    List<String> ids =
        nodes.stream()
            .filter(DataNode::isReachable)
            .flatMap(node -> node.data().history().stream())
            .map(History::id)
            .toList();
    return takesWrites()
        && record.isSettled()
        && nodes.stream()
            .filter(DataNode::isReachable)
            .noneMatch(node -> node.feed.isPresent() || node.guardPoll.found.isStopped())
        && memory.ownHistory().filter(own -> ids.isEmpty() || ids.contains(own)).isPresent();
  }

  SavedRole saved() {
    return new SavedRole(record, received.histories(), memory);
  }
}
