package io.sentinelha.quorum.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the leader of a term may conclude from the promises that it has. Failover, switchover, a
 * master's restart and the recovery from a dead leader are all this one procedure.
 */
public final class ViewChange {

  private final Term term;
  private final List<Report> promises;
  private final List<Member> promisers;
  private final View latest;

  /**
   * @param reports by the server's address; those that promise another term are ignored
   * @param initial the replica set of a group in which no server has stored a view yet
   */
  public ViewChange(Term term, Map<String, Report> reports, ReplicaSet initial) {
    this.term = term;
    this.promises = reports.values().stream().filter(r -> r.promised().equals(term)).toList();
    this.promisers =
        reports.entrySet().stream()
            .filter(entry -> entry.getValue().promised().equals(term))
            .map(entry -> new Member(entry.getValue().id(), entry.getKey()))
            .toList();
    this.latest =
        promises.stream()
            .flatMap(promise -> promise.view().stream())
            .reduce((one, other) -> other.isAfter(one) ? other : one)
            .orElseGet(() -> new View(firstEra(), Term.NONE, 0, List.of(initial)));
  }

  /** Ranks from the time before the first view stay valid. */
  private long firstEra() {
    long era = promises.stream().map(Report::rank).max(Rank::compareTo).orElse(Rank.NONE).era();
    return era != 0 ? era : term.nonce();
  }

  /**
   * A replica set in which too few servers have promised; empty when a master may be chosen. Either
   * n−k witnesses suffice, or all n servers, of which at most k have lost data.
   */
  public Optional<ReplicaSet> setWithoutQuorum() {
    return latest.sets().stream()
        .filter(set -> witnessesIn(set) < set.promiseQuorum())
        .filter(set -> !set.isAccountedFor(id -> promiseOf(id).findAny().isPresent(), promisers))
        .findFirst();
  }

  public int witnessesIn(ReplicaSet set) {
    return set.count(id -> promiseOf(id).anyMatch(Report::witness));
  }

  private Stream<Report> promiseOf(String id) {
    return promises.stream().filter(promise -> promise.id().equals(id));
  }

  /** The promise of the highest rank. With a quorum, that server has every confirmed write. */
  public Optional<Report> source() {
    return promises.stream()
        .max(Comparator.comparing(this::rankOf).thenComparingLong(p -> p.position().offset()));
  }

  /** Whether a server may become master without copying from the {@link #source} first. */
  public boolean isUpToDate(Report server) {
    Report source = source().orElse(server);
    boolean sameRank = !rankOf(source).equals(Rank.NONE) && rankOf(server).equals(rankOf(source));
    return promises.contains(server) && (sameRank || server.position().covers(source.position()));
  }

  private Rank rankOf(Report promise) {
    return promise.rank().era() == latest.era() ? promise.rank() : Rank.NONE;
  }

  /** The view of the new master. An unfinished change of the replica set carries over. */
  public View nextView() {
    return new View(latest.era(), term, 0, latest.sets());
  }

  /** The view of a master that an operator forces without a quorum: only who promised counts. */
  public View forcedView() {
    ReplicaSet remaining = new ReplicaSet(latest.newestSet().syncReplicas(), promisers);
    return new View(latest.era(), term, 0, List.of(remaining));
  }
}
