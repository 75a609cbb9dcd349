package io.sentinelha.quorum.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the leader of a term may conclude from the promises that it has. Failover, switchover, a
 * master's restart and the recovery from a dead leader are all this one procedure.
 */
public final class ViewChange {

  private final Term term;
  private final List<Report> promises;
  private final List<Member> promisers;
  private final Set<Member> known;
  private final View latest;

  /** The view change of a leader that remembers no group. */
  public ViewChange(Term term, Map<String, Report> reports, ReplicaSet initial, Set<Member> known) {
    this(term, reports, Optional.empty(), initial, known);
  }

  /**
   * @param reports by the server's address; those that promise another term are ignored
   * @param remembered the latest view that the leader or one of its voters has saved. Without it,
   *     empty servers of an existing group look like those of a new one
   * @param initial the replica set, should this view change create the group
   * @param known the servers that the leader had seen, or read of in a view, before it asked for
   *     the first promise of this term. If a new server promises at the address of one of these,
   *     the member is gone. For any other member, that promise may be a delayed one of its
   *     predecessor
   */
  public ViewChange(
      Term term,
      Map<String, Report> reports,
      Optional<View> remembered,
      ReplicaSet initial,
      Set<Member> known) {
    this.term = term;
    this.known = Set.copyOf(known);
    this.promises = reports.values().stream().filter(r -> r.promised().equals(term)).toList();
    this.promisers =
        reports.entrySet().stream()
            .filter(entry -> entry.getValue().promised().equals(term))
            .map(entry -> new Member(entry.getValue().id(), entry.getKey()))
            .toList();
    this.latest =
        latestStored()
            .or(() -> remembered.filter(this::mayHaveMembers))
            .orElseGet(() -> new View(firstEra(), Term.NONE, 0, List.of(initial)));
  }

  private ViewChange(ViewChange change, View latest) {
    this.term = change.term;
    this.known = change.known;
    this.promises = change.promises;
    this.promisers = change.promisers;
    this.latest = latest;
  }

  private Optional<View> latestStored() {
    return promises.stream()
        .flatMap(promise -> promise.view().stream())
        .reduce((one, other) -> other.isAfter(one) ? other : one);
  }

  /**
   * A group has ended when a new server runs in the place of each member, as after a restore. They
   * must all have run before the first promise, or one may have joined the group since its own.
   */
  private boolean mayHaveMembers(View view) {
    return !known.containsAll(promisers)
        || view.sets().stream().anyMatch(set -> promisesIn(set) > 0 || !isAccountedFor(set));
  }

  /** Whether this is the first view change of its group, which no earlier view constrains. */
  public boolean createsGroup() {
    return latest.term().equals(Term.NONE);
  }

  /** Ranks from the time before the first view stay valid. */
  private long firstEra() {
    long era = promises.stream().map(Report::rank).max(Rank::compareTo).orElse(Rank.NONE).era();
    return era != 0 ? era : term.nonce();
  }

  /**
   * A replica set in which too few servers have promised; empty when a master may be chosen. Either
   * n−k witnesses among k+1 members suffice, or all n servers, of which at most k have lost data.
   * The witnesses have every confirmed write. Of k+1 members, one remembers its promise even if k
   * lose their disks, so that the old master cannot replace them and continue.
   */
  public Optional<ReplicaSet> setWithoutQuorum() {
    return latest.sets().stream()
        .filter(
            set -> witnessesIn(set) < set.promiseQuorum() || promisesIn(set) < set.writeQuorum())
        .filter(set -> !isAccountedFor(set))
        .findFirst();
  }

  public int witnessesIn(ReplicaSet set) {
    return set.count(id -> promiseOf(id).anyMatch(Report::witness));
  }

  /** How many members of the set have promised, witnesses or not. */
  public int promisesIn(ReplicaSet set) {
    return set.count(this::hasPromised);
  }

  private boolean isAccountedFor(ReplicaSet set) {
    List<Member> evidence = new ArrayList<>(promisers);
    for (Member member : set.members()) {
      if (!known.contains(member)) {
        evidence.removeIf(promiser -> promiser.address().equals(member.address()));
      }
    }
    return set.isAccountedFor(this::hasPromised, evidence);
  }

  private boolean hasPromised(String id) {
    return promiseOf(id).findAny().isPresent();
  }

  private Stream<Report> promiseOf(String id) {
    return promises.stream().filter(promise -> promise.id().equals(id));
  }

  /** The promise of the highest rank. With a quorum, that server has every confirmed write. */
  public Optional<Report> source() {
    return promises.stream()
        .max(Comparator.comparing(this::rankOf).thenComparingLong(p -> p.position().offset()));
  }

  /** Whether a server may become master at all: it has promised, and is a member. */
  public boolean isEligible(Report server) {
    return promises.contains(server) && latest.hasMember(server.id());
  }

  /** Whether a server may become master without copying from the {@link #source} first. */
  public boolean isUpToDate(Report server) {
    Report source = source().orElse(server);
    boolean sameRank = !rankOf(source).equals(Rank.NONE) && rankOf(server).equals(rankOf(source));
    return isEligible(server) && (sameRank || server.position().covers(source.position()));
  }

  private Rank rankOf(Report promise) {
    return promise.rank().era() == latest.era() ? promise.rank() : Rank.NONE;
  }

  /** The view of the new master. An unfinished change of the replica set carries over. */
  public View nextView() {
    return new View(latest.era(), term, 0, latest.sets());
  }

  /**
   * The view change that an operator forces without a quorum: among those that have promised. If
   * none of them has a view, they form a new group, which the absent members will not join.
   */
  public ViewChange forced() {
    ReplicaSet remaining = new ReplicaSet(latest.newestSet().syncReplicas(), promisers);
    long era = latestStored().map(View::era).orElseGet(this::firstEra);
    return new ViewChange(this, new View(era, latest.term(), 0, List.of(remaining)));
  }
}
