package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.failover.ReplicaData.Doubt;
import io.sentinelha.core.engine.failover.ReplicaData.Lineage;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.SelectionContext.Occasion;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Chooses the replica to promote, as a pure function of a {@link SelectionContext}. The failover,
 * what-if and status all take their verdicts and reasons from the table below.
 *
 * <p>In an outage, a doubt about a replica's data only ranks it lower, and may make {@link
 * FailoverDelay} wait.
 *
 * @see "Redis Sentinel's rules: sentinelSelectSlave"
 */
public final class ReplicaSelection {

  /**
   * A rule that makes a replica ineligible.
   *
   * @param isOverridable whether it yields to an operator who ends an outage
   */
  record Exclusion(
      String text,
      BiPredicate<NodeSnapshot, SelectionContext> applies,
      BiFunction<NodeSnapshot, SelectionContext, String> figures,
      boolean isOverridable) {

    Exclusion(
        String text,
        BiPredicate<NodeSnapshot, SelectionContext> applies,
        BiFunction<NodeSnapshot, SelectionContext, String> figures) {
      this(text, applies, figures, false);
    }
  }

  /** Orders eligible replicas by a key, the smaller first. */
  private record Preference<K extends Comparable<K>>(
      BiFunction<NodeSnapshot, SelectionContext, K> key, Reason reason) {

    int compare(NodeSnapshot a, NodeSnapshot b, SelectionContext c) {
      return key.apply(a, c).compareTo(key.apply(b, c));
    }

    /**
     * The replicas with the smallest key. A key can take a pass over all, so each is computed once.
     */
    List<NodeSnapshot> best(List<NodeSnapshot> replicas, SelectionContext c) {
      List<NodeSnapshot> best = new ArrayList<>(replicas.size());
      K smallest = null;
      for (NodeSnapshot replica : replicas) {
        K own = key.apply(replica, c);
        int order = smallest == null ? -1 : own.compareTo(smallest);
        if (order < 0) {
          smallest = own;
          best.clear();
        }
        if (order <= 0) {
          best.add(replica);
        }
      }
      return best;
    }
  }

  /** Explains why a replica ranks below the best one. */
  private interface Reason {
    String of(NodeSnapshot replica, NodeSnapshot best, SelectionContext c);
  }

  /** The table, part one: the first exclusion that applies is the reason. */
  static final List<Exclusion> EXCLUSIONS =
      List.of(
          new Exclusion(
              "subjectively down",
              (r, c) -> r.isDown(),
              (r, c) -> ", for " + (c.now() - r.downSince()) + " ms"),
          new Exclusion(
              "no connection to it",
              (r, c) -> !r.link().connected(),
              (r, c) -> ", last valid reply " + ago(r.link().lastValidReply(), c)),
          new Exclusion(
              "no recent valid reply",
              (r, c) -> silence(r, c) > c.longestSilence(),
              (r, c) -> ": " + silence(r, c) + " ms, " + c.longestSilence() + " allowed"),
          exclusion(
              "priority 0: never to be promoted",
              (r, c) -> r.info().priority() == 0 && !c.isAdopted(r)),
          exclusion("loading its data from disk", (r, c) -> r.info().isLoading()),
          exclusion("its address leads to the master itself", (r, c) -> r.isAlias()),
          exclusion(
              "in cluster mode, which does not allow REPLICAOF",
              (r, c) -> r.info().server().isInCluster()),
          new Exclusion(
              "its last INFO is too old",
              (r, c) -> EngineTime.passed(c.now(), r.info().receivedAt(), c.oldestInfo() + 1),
              (r, c) ->
                  ": " + ago(r.info().receivedAt(), c) + ", " + c.oldestInfo() + " ms allowed"),
          exclusion("no INFO since it was down", (r, c) -> r.info().receivedAt() < r.lastDownAt()),
          exclusion(
              "not yet in the replica set",
              (r, c) ->
                  !c.members().isEmpty()
                      && !c.members().contains(r.info().report().map(Report::id).orElse(""))),
          overridable(
              "disconnected from its master for too long",
              (r, c) ->
                  !c.byRank()
                      && !r.info().masterLostWrites()
                      && r.info().linkDownMillis() > c.longestWithoutLink()
                      && !(r.wasCurrent() && hasRestartedReplica(c)),
              (r, c) ->
                  ": %s s, %s s allowed"
                      .formatted(
                          r.info().linkDownMillis() / 1_000, c.longestWithoutLink() / 1_000)),
          overridable(
              "its address now belongs to another server",
              (r, c) ->
                  !c.byRank() && (r.isReassigned() || (r.isUnrelated() && c.isMasterRefusing())),
              (r, c) -> ""),
          overridable(
              "may lack the master's data",
              ReplicaSelection::isTooDoubtful,
              (r, c) -> ": " + ReplicaData.doubt(r, c).text),
          overridable(
              "zone-policy is require",
              ZoneRules::isOutsideRequiredZone,
              (r, c) -> ": " + ZoneRules.describe(r, c)),
          overridable(
              "a replica in another zone has better data, but zone-policy is require",
              ReplicaSelection::hasWorseDataThanOtherZone,
              (r, c) -> ""));

  private static final String INCOMPLETE =
      "incomplete: it cannot run a command or function library of the master";

  private static final Preference<Boolean> IS_COMPLETE =
      new Preference<>((r, c) -> r.info().isIncomplete(), (r, best, c) -> INCOMPLETE);

  private static final Preference<Boolean> FITS_MEMORY =
      new Preference<>(MemoryFit::lacksMemory, (r, best, c) -> MemoryFit.describe(r));

  private static final Preference<Boolean> IS_IN_ZONE =
      new Preference<>((r, c) -> !ZoneRules.isPreferred(r, c), (r, best, c) -> zones(r, c));

  private static final Preference<Integer> HAS_PRIORITY =
      new Preference<>(
          (r, c) -> r.info().priority(),
          (r, best, c) ->
              "priority %s, the best one has %s (lower first)"
                  .formatted(r.info().priority(), best.info().priority()));

  /**
   * The table, part two: the first preference that distinguishes two replicas decides. Offsets are
   * comparable only within one replication history, so the lineage comes first.
   */
  private static final List<Preference<?>> PREFERENCES =
      List.of(
          new Preference<>(
              (r, c) -> !ZoneRules.mayCatchUp(r, c),
              (r, best, c) ->
                  ZoneRules.isPreferred(r, c)
                      ? "less suited to catch up than the best one"
                      : zones(r, c)),
          new Preference<>(
              (r, c) -> new HigherFirst(c.byRank() ? r.rank() : Rank.NONE),
              (r, best, c) -> "rank " + r.rank() + ", the best one has " + best.rank()),
          new Preference<>(
              (r, c) -> !c.isAdopted(r),
              (r, best, c) -> "the other nodes already replicate from the best one"),
          new Preference<>(
              ReplicaData::lineage,
              (r, best, c) -> data(r, c) + "; the best one: " + data(best, c)),
          new Preference<>(
              (r, c) -> r.refusedPromotion(), (r, best, c) -> "it has refused to be promoted"),
          new Preference<>(
              (r, c) -> !isSuccessor(r, c),
              (r, best, c) -> "a replica that was already promoted has all its data"),
          // A working master gives its successor the last writes, but none that it has skipped.
          new Preference<>(
              (r, c) -> c.occasion() == Occasion.PLANNED && r.info().isIncomplete(),
              (r, best, c) -> INCOMPLETE),
          // More data wins. All that follows only orders the replicas that have the same.
          new Preference<>(
              (r, c) -> hasLessData(r, c) ? -ReplicaData.progress(r, c) : Long.MIN_VALUE,
              (r, best, c) -> offsets(ReplicaData.progress(r, c), ReplicaData.progress(best, c))),
          IS_COMPLETE,
          new Preference<>(
              ReplicaData::weightOfDoubts,
              (r, best, c) -> data(r, c) + "; the best one: " + data(best, c)),
          FITS_MEMORY,
          IS_IN_ZONE,
          HAS_PRIORITY,
          new Preference<>(
              (r, c) -> r.wasIsolated(),
              (r, best, c) -> "no replica could reach it when it last was the master"),
          new Preference<>(
              (r, c) -> -r.offset(), (r, best, c) -> offsets(r.offset(), best.offset())),
          new Preference<>((r, c) -> r.info().runId().isEmpty(), (r, best, c) -> runIds(r, best)),
          new Preference<>(
              (r, c) -> r.info().runId().toLowerCase(Locale.ROOT), (r, best, c) -> runIds(r, best)),
          new Preference<>(
              (r, c) -> r.address().toString(),
              (r, best, c) -> "equally good; the best one's address comes first"));

  private record HigherFirst(Rank rank) implements Comparable<HigherFirst> {
    @Override
    public int compareTo(HigherFirst other) {
      return other.rank.compareTo(rank);
    }
  }

  private ReplicaSelection() {}

  /** The replica to promote; empty if none is eligible. */
  public static Optional<NodeSnapshot> best(List<NodeSnapshot> replicas, SelectionContext c) {
    List<NodeSnapshot> best = replicas.stream().filter(r -> isEligible(r, c)).toList();
    for (Preference<?> preference : PREFERENCES) {
      best = best.size() > 1 ? preference.best(best, c) : best;
    }
    return best.stream().findFirst();
  }

  /**
   * The replica that would be a better master than the chosen one, once it has the same data. With
   * {@code promotion-order offset}, the place of the master is not worth a switchover.
   */
  static Optional<NodeSnapshot> preferredTo(NodeSnapshot chosen, SelectionContext c) {
    List<Preference<?>> preferences =
        c.offsetFirst()
            ? List.of(IS_COMPLETE, FITS_MEMORY)
            : List.of(IS_COMPLETE, FITS_MEMORY, IS_IN_ZONE, HAS_PRIORITY);
    List<NodeSnapshot> best =
        c.replicas().stream()
            .filter(r ->
                r.equals(chosen) || (isEligible(r, c) && !r.isUnrelated() && !r.refusedPromotion()))
            .toList();
    for (Preference<?> preference : preferences) {
      best = preference.best(best, c);
    }
    return best.contains(chosen) ? Optional.empty() : best.stream().min(order(c));
  }

  public static boolean isEligible(NodeSnapshot replica, SelectionContext c) {
    return firstExclusion(replica, c).isEmpty();
  }

  /** Why a replica is ineligible, with the figures; empty if it is eligible. */
  static Optional<String> whyIneligible(NodeSnapshot replica, SelectionContext c) {
    return firstExclusion(replica, c).map(e -> e.text + e.figures.apply(replica, c));
  }

  /** The exclusion that an operator overrides by promoting this replica, if any. */
  public static Optional<String> overridden(NodeSnapshot replica, SelectionContext c) {
    return EXCLUSIONS.stream()
        .filter(e -> e.applies.test(replica, c))
        .findFirst()
        .map(e -> e.text + e.figures.apply(replica, c));
  }

  /** The verdict as status shows it. */
  public static Eligibility eligibility(NodeSnapshot replica, SelectionContext c) {
    Doubt doubt = ReplicaData.doubt(replica, c);
    Optional<String> obstacle = whyIneligible(replica, c);
    return new Eligibility(
        obstacle,
        ReplicaData.isLagging(replica, c)
            || (replica.data().history().isEmpty()
                && replica.data().hasKeys()
                && !replica.wasCurrent()
                && !c.settings().isLossless()),
        replica.info().inFullSync(),
        doubt == Doubt.NONE ? Optional.empty() : Optional.of(doubt.text),
        obstacle.isEmpty() || isEligible(replica, c.on(Occasion.FORCED)));
  }

  /** The best replica first. */
  public static Comparator<NodeSnapshot> order(SelectionContext c) {
    return (a, b) -> decisive(a, b, c).map(p -> p.compare(a, b, c)).orElse(0);
  }

  /** For each replica, why it is chosen or is not; the best first. */
  public static List<Verdict> verdicts(List<NodeSnapshot> replicas, SelectionContext c) {
    List<NodeSnapshot> eligible =
        replicas.stream().filter(r -> isEligible(r, c)).sorted(order(c)).toList();
    List<Verdict> verdicts = new ArrayList<>();
    for (NodeSnapshot r : eligible) {
      NodeSnapshot best = eligible.get(0);
      verdicts.add(
          decisive(r, best, c)
              .map(p -> new Verdict(r.address(), Judgement.PASSED_OVER, p.reason.of(r, best, c)))
              .orElseGet(() -> new Verdict(r.address(), Judgement.CHOSEN, merits(r, c))));
    }
    for (NodeSnapshot r : replicas) {
      whyIneligible(r, c)
          .ifPresent(why -> verdicts.add(new Verdict(r.address(), Judgement.EXCLUDED, why)));
    }
    return List.copyOf(verdicts);
  }

  private static Optional<Exclusion> firstExclusion(NodeSnapshot replica, SelectionContext c) {
    for (Exclusion e : EXCLUSIONS) {
      if (!(e.isOverridable && c.occasion() == Occasion.FORCED) && e.applies.test(replica, c)) {
        return Optional.of(e);
      }
    }
    return Optional.empty();
  }

  private static Optional<Preference<?>> decisive(
      NodeSnapshot a, NodeSnapshot b, SelectionContext c) {
    return PREFERENCES.stream().filter(p -> p.compare(a, b, c) != 0).findFirst();
  }

  private static Exclusion exclusion(
      String text, BiPredicate<NodeSnapshot, SelectionContext> applies) {
    return new Exclusion(text, applies, (r, c) -> "");
  }

  private static Exclusion overridable(
      String text,
      BiPredicate<NodeSnapshot, SelectionContext> applies,
      BiFunction<NodeSnapshot, SelectionContext, String> figures) {
    return new Exclusion(text, applies, figures, true);
  }

  /** Such a replica does not show for how long it has been disconnected, and so would win. */
  private static boolean hasRestartedReplica(SelectionContext c) {
    return c.replicas().stream()
        .anyMatch(r -> r.info().wasNeverSynced() && !r.isDown() && r.info().priority() != 0);
  }

  /** In a planned failover, a replica that is only slightly behind gets the rest. */
  private static boolean mayCatchUp(SelectionContext c) {
    return c.occasion() == Occasion.PLANNED && !c.offsetFirst();
  }

  private static boolean hasLessData(NodeSnapshot r, SelectionContext c) {
    return c.offsetFirst()
        || (mayCatchUp(c) ? ReplicaData.isLagging(r, c) : ReplicaData.isBehind(r, c));
  }

  /** A lossless group stays unavailable instead of promoting a replica without its history. */
  private static boolean isTooDoubtful(NodeSnapshot r, SelectionContext c) {
    if (c.occasion() == Occasion.PLANNED) {
      return ReplicaData.doubt(r, c) != Doubt.NONE;
    }
    if (!c.settings().isLossless()) {
      return false;
    }
    Lineage lineage = ReplicaData.lineage(r, c);
    return lineage.compareTo(Lineage.EMPTY) >= 0
        || (lineage == Lineage.UNKNOWN
            && r.info().wasNeverSynced()
            && r.data().history().isPresent());
  }

  /** Whether it was promoted already, and has all the data of the eligible replicas. */
  private static boolean isSuccessor(NodeSnapshot r, SelectionContext c) {
    return ReplicaData.continuesGroup(r, c)
        && c.replicas().stream().noneMatch(o -> ReplicaData.hasMoreThan(o, r) && isEligible(o, c));
  }

  /** The policy must not make a failover discard better data that is in another zone. */
  private static boolean hasWorseDataThanOtherZone(NodeSnapshot r, SelectionContext c) {
    return ZoneRules.isRequired(r, c)
        && !c.byRank()
        && c.replicas().stream()
            .filter(other -> !ZoneRules.isPreferred(other, c) && hasBetterData(other, r, c))
            .anyMatch(other -> isEligible(other.asRequested(), c));
  }

  private static boolean hasBetterData(NodeSnapshot other, NodeSnapshot r, SelectionContext c) {
    int order = ReplicaData.lineage(other, c).compareTo(ReplicaData.lineage(r, c));
    return order < 0
        || (order == 0
            && ReplicaData.isLagging(r, c)
            && ReplicaData.progress(other, c) > ReplicaData.progress(r, c));
  }

  private static long silence(NodeSnapshot r, SelectionContext c) {
    return c.now() - r.link().lastValidReply();
  }

  private static String merits(NodeSnapshot r, SelectionContext c) {
    return "%s, priority %s, offset %s, INFO %s ms old"
        .formatted(data(r, c), r.info().priority(), r.offset(), c.now() - r.info().receivedAt());
  }

  private static String data(NodeSnapshot r, SelectionContext c) {
    Lineage lineage = ReplicaData.lineage(r, c);
    if (lineage == Lineage.SHARED && c.byRank()) {
      return "rank " + r.rank();
    }
    Doubt doubt = ReplicaData.doubt(r, c);
    if (doubt != Doubt.NONE && lineage != Lineage.RELOADED) {
      return doubt.text;
    }
    return r.info().isIncomplete() ? INCOMPLETE : lineage.text;
  }

  private static String zones(NodeSnapshot r, SelectionContext c) {
    return "zone-policy is prefer: " + ZoneRules.describe(r, c);
  }

  private static String offsets(long offset, long best) {
    return "offset %s, the best one has %s: %s bytes more".formatted(offset, best, best - offset);
  }

  private static String runIds(NodeSnapshot r, NodeSnapshot best) {
    boolean isUnknown = r.data().hasKeys() && r.info().wasNeverSynced() && r.offset() <= 1;
    String tie =
        isUnknown
            ? "its data cannot be compared, as after loading an append-only file"
            : "equally good (priority %s, offset %s)".formatted(r.info().priority(), r.offset());
    return "%s; the best one's run id %s comes before %s"
        .formatted(tie, brief(best.info().runId()), brief(r.info().runId()));
  }

  private static String ago(long moment, SelectionContext c) {
    return moment == EngineTime.NEVER ? "never" : (c.now() - moment) + " ms ago";
  }

  private static String brief(String id) {
    return id.isEmpty() ? "(none)" : id.substring(0, Math.min(8, id.length()));
  }
}
