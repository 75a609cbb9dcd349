package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.ForkLog;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.MasterLineage;
import io.sentinelha.core.engine.SavedRole;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.quorum.standby.Marks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a supervisor keeps only for a lossless group of Redis or Valkey servers. */
public final class StockState {

  private static final String WITNESS = GroupSummary.MARKS + "witness_";

  public Optional<MasterReport> lastReport = Optional.empty();
  public Optional<PendingCommit> pendingCommit = Optional.empty();

  /** When a peer's configuration was last adopted. An earlier INFO may be of another history. */
  public long adoptedAt = EngineTime.NEVER;

  /** When the master was last re-elected. */
  public long reelectedAt = EngineTime.NEVER;

  /**
   * Whether the replicas are known from a file or a master's INFO. Hellos reveal only former
   * masters.
   */
  public boolean hasReplicaList;

  /** See {@link GroupSummary#vouches}. It is saved, so that a loss of the state ends it. */
  public boolean vouches;

  /** Only INFO that was requested since then can make this supervisor vouch again. */
  public long doubtedAt;

  /** Of the latest master that this supervisor or a peer has seen. It is saved. */
  public Optional<MasterLineage> lineage;

  /** The promotions that this supervisor or a peer has seen. They are saved. */
  public ForkLog forks;

  /** See {@link GroupSummary#witnesses}. They are saved. */
  public List<String> witnesses;

  /** Second addresses of known servers, which are not learned from a peer again. */
  public final Set<Endpoint> duplicates = new LinkedHashSet<>();

  StockState(DurableState.Primary saved) {
    hasReplicaList = !saved.replicas().isEmpty();
    vouches = saved.role().marks().get(GroupSummary.VOUCHES).isPresent();
    lineage = MasterLineage.in(saved.role().marks());
    forks = ForkLog.in(saved.role().marks());
    witnesses = saved.role().marks().namesAfter(WITNESS).toList();
  }

  public static boolean canSave(String runId) {
    return !runId.isEmpty() && Marks.isValid(WITNESS + runId, 1);
  }

  SavedRole savedWith(SavedRole role) {
    Marks marks = vouches ? role.marks().with(GroupSummary.VOUCHES, 1) : role.marks();
    for (String runId : witnesses) {
      marks = marks.with(WITNESS + runId, 1);
    }
    return role.with(forks.addTo(lineage.isPresent() ? lineage.get().addTo(marks) : marks));
  }

  /**
   * The leader now attaches the servers. If one ignores that, the next election must wait longer.
   */
  public void reelected(Topology topology, long now) {
    reelectedAt = now;
    topology.replicas().stream()
        .filter(r -> r.isReachable() && !r.isReplicaOfMaster())
        .forEach(r -> r.roleRetry.sent(now));
  }
}
