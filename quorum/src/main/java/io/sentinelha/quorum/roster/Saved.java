package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;

/**
 * What a supervisor must not forget about its cluster.
 *
 * @param pledge the cluster that it has said it will be a member of; it may have been let in
 *     already
 * @param away whether it has left and does not look for others until it is told to
 * @param seek where it goes back to by itself
 * @param former what it knows and has promised of clusters that it has left: if it comes back, it
 *     must not be as one who never heard of it
 * @param silence the last epoch in which it may have voted in another cluster; it does not vote in
 *     it again
 */
public record Saved(
    Ledger ledger,
    Optional<Pledge> pledge,
    boolean away,
    List<NodeName> seek,
    List<Ledger> former,
    Epoch silence) {

  /** More clusters than anybody goes back to. */
  static final int MOST_FORMER = 8;

  /**
   * A word that was given.
   *
   * @param members whom to ask what became of it
   */
  public record Pledge(String cluster, List<NodeName> members) {
    public Pledge {
      members = List.copyOf(members);
    }
  }

  public static final Saved NOTHING =
      new Saved(Ledger.EMPTY, Optional.empty(), false, List.of(), List.of(), Epoch.ZERO);

  /** Whether it was in a cluster and is in none: what it watched went with that. */
  public boolean isOut() {
    return !ledger.roster().exists() && !former.isEmpty() && pledge.isEmpty();
  }

  public Saved {
    seek = List.copyOf(seek);
    former = List.copyOf(former);
  }
}
