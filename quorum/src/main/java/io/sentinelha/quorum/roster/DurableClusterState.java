package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * The membership state that a supervisor keeps on disk. The component names are part of the cluster
 * file.
 *
 * @param pledge the cluster that it has committed to join; it may already have been added
 * @param away whether discovery is disabled, as it is after leaving a cluster
 * @param seek the nodes that it rejoins automatically
 * @param former its acceptor state in clusters that it has left; those promises still hold if it
 *     returns
 * @param silence the last epoch in which it may have voted in another cluster; it does not vote in
 *     that epoch again
 */
public record DurableClusterState(
    AcceptorState ledger,
    Optional<Pledge> pledge,
    boolean away,
    List<NodeName> seek,
    List<AcceptorState> former,
    Epoch silence) {

  static final int MAX_FORMER = 8;

  /** A commitment to join a cluster, whose members are asked until the join completes. */
  public record Pledge(String cluster, List<NodeName> members) {
    public Pledge {
      members = List.copyOf(members);
    }
  }

  public static final DurableClusterState EMPTY =
      new DurableClusterState(
          AcceptorState.EMPTY, Optional.empty(), false, List.of(), List.of(), Epoch.ZERO);

  /** Whether it has left a cluster without joining another, and so monitors no masters. */
  public boolean isOut() {
    return !ledger.roster().exists() && !former.isEmpty() && pledge.isEmpty();
  }

  public DurableClusterState {
    seek = List.copyOf(seek);
    former = List.copyOf(former);
  }
}
