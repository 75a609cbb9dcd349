package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.History.Kinship;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Chooses the replica to promote. A replica must be reachable and lately heard; among those, one
 * that certainly holds this primary's data goes before one that may not, then the operator's
 * priority decides (lower first), then who holds more, then the smaller run id; the operator may
 * want these two the other way round.
 *
 * <p>Offsets say who holds more only within one stream of writes, which is why the lineage is
 * looked at first. A replica that was never synchronised and is of another lineage holds nothing of
 * this primary: promoting it would make everybody else throw their data away, so it is never
 * chosen. One that came back with older data may take over only from a primary that has nothing
 * newer to come back with: whose process is gone, or that has been silent for long.
 *
 * @see "Redis Sentinel's rules: sentinelSelectSlave; the lineage is this engine's addition"
 */
public final class ReplicaSelection {

  private static final long RECENT_PINGS = 5;
  private static final long RECENT_INFOS = 3;
  private static final long PATIENCES_WITHOUT_LINK = 10;

  /** A silent primary is taken for one that hangs, and still has its data, for so long. */
  private static final long PATIENCES_WITH_A_SILENT_PRIMARY = 10;

  /** Why a replica cannot be promoted. */
  enum Exclusion {
    DOWN("subjectively down"),
    DISCONNECTED("no connection to it"),
    SILENT("no valid answer lately"),
    PRIORITY_ZERO("priority 0: never to be promoted"),
    LOADING("reading its data from disk"),
    IN_CLUSTER("in cluster mode, where no server can be told whom to follow"),
    ALIAS("its address leads to the master itself"),
    NO_MEMBER("not yet in the replica set"),
    INFO_TOO_OLD("its last report is too old"),
    LINK_DOWN_TOO_LONG("without its master for too long"),
    FOREIGN_DATA("never synchronised, and its data is not this master's"),
    NO_DATA("came back without data, and the master had some"),
    OLDER_DATA("came back with older data, and the master may still have its own");

    private final String text;

    Exclusion(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }

  /**
   * What the choice depends on, besides the replicas.
   *
   * @param primaryDown whether the primary is subjectively down
   * @param primaryDownMillis for how long; 0 when it is not
   * @param lineage the primary's data as last seen; empty when it was never seen
   * @param primaryHadKeys whether it held anything then
   * @param primaryGone whether its process is known to have ended
   * @param otherwise how far the replica is that would be chosen if none had been restarted lately;
   *     {@link Long#MAX_VALUE} for none
   * @param continued the histories that some replica's own goes on from: who still stands in one of
   *     them has missed what came after
   * @param offsetFirst whether who has more goes before who has the smaller priority
   * @param byRank whether the servers' ranks take the place of their lineage
   * @param members the ids in the replica set; empty if there is none
   */
  public record SelectionContext(
      long now,
      boolean primaryDown,
      long primaryDownMillis,
      long downAfterMillis,
      long pingPeriod,
      long infoPeriod,
      Optional<History> lineage,
      boolean primaryHadKeys,
      boolean primaryGone,
      long otherwise,
      Set<String> continued,
      boolean offsetFirst,
      boolean byRank,
      Set<String> members) {

    /** The same, with a choice among the others in view. */
    SelectionContext with(Optional<DataNode> other) {
      return new SelectionContext(
          now,
          primaryDown,
          primaryDownMillis,
          downAfterMillis,
          pingPeriod,
          infoPeriod,
          lineage,
          primaryHadKeys,
          primaryGone,
          other.map(o -> o.info().offset()).orElse(Long.MAX_VALUE),
          continued,
          offsetFirst,
          byRank,
          members);
    }

    /** Whether the primary may come back with all that it had, because it only hangs. */
    boolean primaryMayHang() {
      return !primaryGone && primaryDownMillis <= PATIENCES_WITH_A_SILENT_PRIMARY * downAfterMillis;
    }
  }

  private ReplicaSelection() {}

  /**
   * What a choice came to.
   *
   * @param best empty when no replica is fit
   * @param verdicts one for each replica, the best ones first
   */
  record Choice(Optional<DataNode> best, List<Verdict> verdicts) {}

  /** The best of those that are fit; empty when none is. */
  public static Optional<DataNode> select(List<DataNode> replicas, SelectionContext c) {
    return replicas.stream().filter(replica -> exclusion(replica, c).isEmpty()).min(order(c));
  }

  /** The best of those that are fit, and for each replica why it is that one or is not. */
  static Choice choose(List<DataNode> replicas, SelectionContext c) {
    return new Choice(select(replicas, c), Verdicts.of(replicas, c));
  }

  public static boolean isFit(DataNode replica, SelectionContext c) {
    return exclusion(replica, c).isEmpty();
  }

  /** Why a replica is out of the question; empty when it is fit. */
  static Optional<Exclusion> exclusion(DataNode replica, SelectionContext c) {
    if (replica.isDown()) {
      return Optional.of(Exclusion.DOWN);
    }
    LinkView link = replica.link.view();
    if (!link.connected()) {
      return Optional.of(Exclusion.DISCONNECTED);
    }
    if (c.now - link.lastValidReply() > longestSilence(c)) {
      return Optional.of(Exclusion.SILENT);
    }
    if (replica.info().priority() == 0) {
      return Optional.of(Exclusion.PRIORITY_ZERO);
    }
    if (replica.info().isLoading()) {
      return Optional.of(Exclusion.LOADING);
    }
    if (replica.isAliasOf(replica.primary.node())) {
      return Optional.of(Exclusion.ALIAS);
    }
    if (replica.info().isInCluster()) {
      return Optional.of(Exclusion.IN_CLUSTER);
    }
    if (!replica.hasInfoSince(c.now, oldestInfo(c))) {
      return Optional.of(Exclusion.INFO_TOO_OLD);
    }
    if (!c.members.isEmpty()
        && !c.members.contains(replica.info().report().map(Report::id).orElse(""))) {
      return Optional.of(Exclusion.NO_MEMBER);
    }
    if (c.byRank || replica.info().keepsMore()) {
      return Optional.empty();
    }
    return replica.info().linkDownMillis() > longestWithoutLink(c)
        ? Optional.of(Exclusion.LINK_DOWN_TOO_LONG)
        : unfitData(replica, c);
  }

  private static Optional<Exclusion> unfitData(DataNode replica, SelectionContext c) {
    Optional<Kinship> kinship = kinship(replica, c);
    boolean foreign = kinship.equals(Optional.of(Kinship.FOREIGN));
    boolean empty = replica.info().keys().equals(OptionalLong.of(0));
    if (foreign && wasNeverSynced(replica) && !mayHaveForgotten(replica)) {
      return Optional.of(Exclusion.FOREIGN_DATA);
    }
    if (foreign && empty && c.primaryHadKeys && !isLinkedLately(replica)) {
      return Optional.of(Exclusion.NO_DATA);
    }
    return c.primaryMayHang() && isOlder(replica, kinship, c)
        ? Optional.of(Exclusion.OLDER_DATA)
        : Optional.empty();
  }

  /** Whether a replica has data of the time before the primary's, or before its own restart. */
  private static boolean isOlder(DataNode replica, Optional<Kinship> kinship, SelectionContext c) {
    if (kinship.isEmpty()) {
      return false;
    }
    if (!replica.recovery.isOver() && replica.info().offset() < c.otherwise) {
      return true;
    }
    return switch (kinship.get()) {
      case SAME ->
          wasNeverSynced(replica)
              && replica.info().offset() < c.lineage.map(History::offset).orElse(0L);
      case PRIOR -> true;
      case FOREIGN ->
          (!hasAllOfALinkedOne(replica) && !continues(replica, c)) || isOutdated(replica, c);
    };
  }

  /** A replica that has lost this primary, but not since its own start. */
  static boolean isLinkedLately(DataNode replica) {
    return replica.role().reported() == Role.REPLICA
        && !wasNeverSynced(replica)
        && replica.info().follows().equals(Optional.of(replica.primary.node().address));
  }

  /** Whether it was linked lately, or is as far in the same stream as one that was. */
  private static boolean hasAllOfALinkedOne(DataNode replica) {
    Optional<String> stream = replica.info().history().map(History::id);
    return isLinkedLately(replica)
        || (stream.isPresent()
            && replica.primary.replicas().stream()
                .filter(
                    other ->
                        !other.isDown()
                            && isLinkedLately(other)
                            && other.info().offset() <= replica.info().offset())
                .anyMatch(other -> other.info().history().map(History::id).equals(stream)));
  }

  /** Whether another replica has followed further from where this one stopped. */
  private static boolean isOutdated(DataNode replica, SelectionContext c) {
    return replica.info().history().map(h -> c.continued.contains(h.id())).orElse(false);
  }

  /** Whether somebody has made it a primary in this one's place already. */
  private static boolean continues(DataNode replica, SelectionContext c) {
    return c.lineage
        .flatMap(l -> replica.info().history().map(h -> h.previousId().equals(l.id())))
        .orElse(false);
  }

  /**
   * Whether a replica that used to follow this primary has started from a file that does not say
   * whose data are in it, as the append-only file of redis-server.
   */
  private static boolean mayHaveForgotten(DataNode replica) {
    boolean unnamed =
        replica.info().history().map(h -> h.offset() == 0 && h.forkedAt() < 0).orElse(false);
    return replica.role().hasFollowed() && unnamed && replica.info().keys().orElse(0) > 0;
  }

  static long longestSilence(SelectionContext c) {
    return RECENT_PINGS * c.pingPeriod;
  }

  static long oldestInfo(SelectionContext c) {
    return c.primaryDown ? RECENT_PINGS * c.pingPeriod : RECENT_INFOS * c.infoPeriod;
  }

  static long longestWithoutLink(SelectionContext c) {
    return c.primaryDownMillis + PATIENCES_WITHOUT_LINK * c.downAfterMillis;
  }

  /** What one replica may be better in than another, the weightiest first. */
  enum Criterion {
    RANK,
    LINEAGE,
    REFUSAL,
    PRIORITY,
    OFFSET,
    RUN_ID,
    ADDRESS;

    private Comparator<DataNode> comparator(SelectionContext c) {
      return switch (this) {
        case RANK ->
            Comparator.<DataNode, Rank>comparing(
                    replica -> c.byRank ? ServerViews.rank(replica) : Rank.NONE)
                .reversed();
        case LINEAGE -> Comparator.comparingInt(replica -> doubt(replica, c));
        case REFUSAL -> Comparator.comparing(replica -> replica.task().refusedPromotion());
        case PRIORITY -> Comparator.comparingInt(replica -> replica.info().priority());
        case OFFSET ->
            Comparator.<DataNode>comparingLong(replica -> replica.info().offset()).reversed();
        case RUN_ID ->
            Comparator.<DataNode, Boolean>comparing(replica -> replica.info().runId().isEmpty())
                .thenComparing(replica -> replica.info().runId().toLowerCase(Locale.ROOT));
        case ADDRESS -> Comparator.comparing(replica -> replica.address.toString());
      };
    }
  }

  private static List<Criterion> criteria(SelectionContext c) {
    List<Criterion> all = new ArrayList<>(List.of(Criterion.values()));
    if (c.offsetFirst) {
      Collections.swap(all, all.indexOf(Criterion.PRIORITY), all.indexOf(Criterion.OFFSET));
    }
    return all;
  }

  static Comparator<DataNode> order(SelectionContext c) {
    return criteria(c).stream()
        .map(criterion -> criterion.comparator(c))
        .reduce(Comparator::thenComparing)
        .orElseThrow();
  }

  /** What decides between two fit replicas. */
  static Criterion decisive(DataNode better, DataNode other, SelectionContext c) {
    return criteria(c).stream()
        .filter(criterion -> criterion.comparator(c).compare(better, other) != 0)
        .findFirst()
        .orElse(Criterion.ADDRESS);
  }

  /**
   * How doubtful it is that the replica holds the primary's data; 0 is certain, and below that is
   * one which holds data that the primary itself has lost.
   */
  static int doubt(DataNode replica, SelectionContext c) {
    if (!c.byRank && replica.info().keepsMore()) {
      return -1;
    }
    int doubt = c.byRank ? 0 : doubtOfLineage(replica, c);
    return replica.info().isIncomplete() ? Math.max(2, doubt) : doubt;
  }

  private static int doubtOfLineage(DataNode replica, SelectionContext c) {
    Optional<Kinship> kinship = kinship(replica, c);
    if (kinship.isEmpty()) {
      if (isLeftBehind(replica)) {
        return 4;
      }
      // Nothing to compare with: only the links speak.
      return wasNeverSynced(replica) && !(c.offsetFirst && hasAllOfALinkedOne(replica)) ? 3 : 0;
    }
    return switch (kinship.get()) {
      case SAME -> wasNeverSynced(replica) && !c.offsetFirst ? 1 : 0; // Its offset tells.
      case PRIOR -> 2;
      case FOREIGN -> 3;
    };
  }

  /**
   * Whether it is a primary of earlier days: a replica that could take over has more, and did not
   * lead to it.
   */
  private static boolean isLeftBehind(DataNode node) {
    Optional<String> before = node.info().history().map(History::previousId);
    return node.role().reported() == Role.PRIMARY
        && node.primary.replicas().stream()
            .filter(
                r ->
                    !r.isDown()
                        && r.role().reported() == Role.REPLICA
                        && r.info().keys().orElse(0) > 0)
            .filter(
                r -> r.info().priority() > 0 && !r.info().history().map(History::id).equals(before))
            .anyMatch(
                r ->
                    r.info().offset() > node.info().offset()
                        || node.info().keys().equals(OptionalLong.of(0)));
  }

  static Optional<Kinship> kinship(DataNode replica, SelectionContext c) {
    return c.lineage.flatMap(l -> replica.info().history().map(l::kinshipOf));
  }

  /** A replica reports -1 seconds without its primary when it had none since it started. */
  static boolean wasNeverSynced(DataNode replica) {
    return replica.info().linkDownMillis() < 0;
  }
}
