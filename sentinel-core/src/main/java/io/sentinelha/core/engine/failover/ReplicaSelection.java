package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineTime;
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
 * @see "Redis Sentinel's rules: sentinelSelectSlave; those about the data are additions"
 */
public final class ReplicaSelection {

  /** A rule that makes a replica ineligible. */
  record Exclusion(
      String text,
      BiPredicate<NodeSnapshot, SelectionContext> applies,
      BiFunction<NodeSnapshot, SelectionContext, String> figures) {}

  /** Orders eligible replicas by a key, the smaller first. */
  private record Preference<K extends Comparable<K>>(
      BiFunction<NodeSnapshot, SelectionContext, K> key, Reason reason) {

    int compare(NodeSnapshot a, NodeSnapshot b, SelectionContext c) {
      return key.apply(a, c).compareTo(key.apply(b, c));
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
              (r, c) -> ", for " + (c.now() - r.health().downSince()) + " ms"),
          new Exclusion(
              "no connection to it",
              (r, c) -> !r.link().connected(),
              (r, c) -> ", last valid reply " + ago(r.link().lastValidReply(), c)),
          new Exclusion(
              "no recent valid reply",
              (r, c) -> silence(r, c) > c.longestSilence(),
              (r, c) -> ": " + silence(r, c) + " ms, " + c.longestSilence() + " allowed"),
          exclusion("priority 0: never to be promoted", (r, c) -> r.info().priority() == 0),
          exclusion("loading its data from disk", (r, c) -> r.info().isLoading()),
          exclusion("its address leads to the master itself", (r, c) -> r.isAlias()),
          exclusion(
              "in cluster mode, which does not allow REPLICAOF", (r, c) -> r.info().isInCluster()),
          new Exclusion(
              "its last INFO is too old",
              (r, c) -> EngineTime.passed(c.now(), r.info().receivedAt(), c.oldestInfo() + 1),
              (r, c) ->
                  ": " + ago(r.info().receivedAt(), c) + ", " + c.oldestInfo() + " ms allowed"),
          exclusion(
              "not yet in the replica set",
              (r, c) ->
                  !c.members().isEmpty()
                      && !c.members().contains(r.info().report().map(Report::id).orElse(""))),
          byData(
              "disconnected from its master for too long",
              (r, c) -> r.info().linkDownMillis() > c.longestWithoutLink(),
              (r, c) ->
                  ": "
                      + r.info().linkDownMillis() / 1_000
                      + " s, "
                      + c.longestWithoutLink() / 1_000
                      + " s allowed"),
          byData(
              "never synchronised, and its data is not this master's",
              ReplicaDataChecks::isForeign,
              (r, c) ->
                  ": its replication ID is "
                      + brief(r.stream().orElse(""))
                      + ", the master's is "
                      + brief(c.lineage().map(History::id).orElse(""))),
          byData(
              "empty: promoting it would erase the master's data",
              ReplicaDataChecks::isWronglyEmpty,
              (r, c) -> ""),
          byData(
              "its full sync is unfinished, and the master may return with newer data",
              ReplicaDataChecks::awaitsFullSync,
              (r, c) ->
                  ": eligible once the master has been down for "
                      + c.masterAwaitedMillis() / 1_000
                      + " s"),
          byData(
              "came back with older data, and the master may still have its own",
              ReplicaDataChecks::isOlder,
              (r, c) ->
                  ": offset %s; the master had %s and has been silent for %s ms"
                      .formatted(r.offset(), c.masterOffset(), c.masterDownMillis())),
          new Exclusion(
              "zone-policy is require",
              ZoneRules::isOutsideRequiredZone,
              (r, c) -> ": " + ZoneRules.describe(r, c)),
          exclusion(
              "a replica in another zone has better data, but zone-policy is require",
              ZoneRules::hasWorseDataThanOtherZone));

  /**
   * The table, part two: the first preference that distinguishes two replicas decides. Offsets are
   * comparable only within one replication history, so the certainty of the data comes first.
   */
  private static final List<Preference<?>> PREFERENCES =
      List.of(
          new Preference<>(
              (r, c) -> !ZoneRules.mayCatchUp(r, c),
              (r, best, c) ->
                  ZoneRules.isPreferred(r, c)
                      ? "less suited to catch up than the chosen one"
                      : zones(r, c)),
          new Preference<>(
              (r, c) -> new HigherFirst(c.byRank() ? r.rank() : Rank.NONE),
              (r, best, c) -> "rank " + r.rank() + ", the chosen one has " + best.rank()),
          new Preference<>(
              ReplicaDataChecks::isSuperseded,
              (r, best, c) -> "a replica that was already promoted has all its data"),
          new Preference<>(
              ReplicaDataChecks::certainty,
              (r, best, c) -> data(r, c) + "; the chosen one: " + data(best, c)),
          new Preference<>(
              (r, c) -> r.refusedPromotion(), (r, best, c) -> "it has refused to be promoted"),
          // Zone and priority come after this row, so they decide only among current replicas.
          new Preference<>(
              (r, c) ->
                  c.offsetFirst() || ReplicaDataChecks.isLagging(r, c)
                      ? -r.offset()
                      : Long.MIN_VALUE,
              (r, best, c) ->
                  (c.offsetFirst() ? "" : "not within priority-max-lag: ") + offsets(r, best)),
          new Preference<>((r, c) -> !ZoneRules.isPreferred(r, c), (r, best, c) -> zones(r, c)),
          new Preference<>(
              (r, c) -> r.info().priority(),
              (r, best, c) ->
                  "priority "
                      + r.info().priority()
                      + ", the chosen one has "
                      + best.info().priority()
                      + " (lower first)"),
          new Preference<>((r, c) -> -r.offset(), (r, best, c) -> offsets(r, best)),
          new Preference<>((r, c) -> r.info().runId().isEmpty(), (r, best, c) -> runIds(r, best)),
          new Preference<>(
              (r, c) -> r.info().runId().toLowerCase(Locale.ROOT), (r, best, c) -> runIds(r, best)),
          new Preference<>(
              (r, c) -> r.address().toString(),
              (r, best, c) -> "equally good; the chosen one's address comes first"));

  private record HigherFirst(Rank rank) implements Comparable<HigherFirst> {
    @Override
    public int compareTo(HigherFirst other) {
      return other.rank.compareTo(rank);
    }
  }

  private ReplicaSelection() {}

  /** The replica to promote; empty if none is eligible. */
  static Optional<NodeSnapshot> best(List<NodeSnapshot> replicas, SelectionContext c) {
    return replicas.stream().filter(r -> isEligible(r, c)).min(order(c));
  }

  static boolean isEligible(NodeSnapshot replica, SelectionContext c) {
    return firstExclusion(replica, c).isEmpty();
  }

  /** Why a replica is ineligible, with the figures; empty if it is eligible. */
  static Optional<String> whyIneligible(NodeSnapshot replica, SelectionContext c) {
    return firstExclusion(replica, c).map(e -> e.text + e.figures.apply(replica, c));
  }

  /** The verdict as status shows it. */
  public static Eligibility eligibility(NodeSnapshot replica, SelectionContext c) {
    return new Eligibility(
        whyIneligible(replica, c),
        ReplicaDataChecks.isLagging(replica, c),
        replica.info().inFullSync());
  }

  /** The best replica first. */
  static Comparator<NodeSnapshot> order(SelectionContext c) {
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
    return EXCLUSIONS.stream().filter(e -> e.applies.test(replica, c)).findFirst();
  }

  private static Optional<Preference<?>> decisive(
      NodeSnapshot a, NodeSnapshot b, SelectionContext c) {
    return PREFERENCES.stream().filter(p -> p.compare(a, b, c) != 0).findFirst();
  }

  private static Exclusion exclusion(
      String text, BiPredicate<NodeSnapshot, SelectionContext> applies) {
    return new Exclusion(text, applies, (r, c) -> "");
  }

  /** An exclusion inferred from INFO, skipped where a bundled server vouches for its data. */
  private static Exclusion byData(
      String text,
      BiPredicate<NodeSnapshot, SelectionContext> applies,
      BiFunction<NodeSnapshot, SelectionContext, String> figures) {
    return new Exclusion(
        text, (r, c) -> !c.byRank() && !r.info().masterLostWrites() && applies.test(r, c), figures);
  }

  private static long silence(NodeSnapshot r, SelectionContext c) {
    return c.now() - r.link().lastValidReply();
  }

  private static String merits(NodeSnapshot r, SelectionContext c) {
    return "%s, priority %s, offset %s, INFO %s ms old"
        .formatted(data(r, c), r.info().priority(), r.offset(), c.now() - r.info().receivedAt());
  }

  private static String data(NodeSnapshot r, SelectionContext c) {
    if (r.info().isIncomplete()) {
      return "incomplete: it cannot run a command or function library of the master";
    }
    return c.byRank() ? "rank " + r.rank() : ReplicaDataChecks.certainty(r, c).text;
  }

  private static String zones(NodeSnapshot r, SelectionContext c) {
    return "zone-policy is prefer: " + ZoneRules.describe(r, c);
  }

  private static String offsets(NodeSnapshot r, NodeSnapshot best) {
    return "offset %s, the chosen one has %s: %s bytes more"
        .formatted(r.offset(), best.offset(), best.offset() - r.offset());
  }

  private static String runIds(NodeSnapshot r, NodeSnapshot best) {
    return "equally good (priority %s, offset %s); the chosen one's run id %s comes before %s"
        .formatted(
            r.info().priority(), r.offset(), brief(best.info().runId()), brief(r.info().runId()));
  }

  private static String ago(long moment, SelectionContext c) {
    return moment == EngineTime.NEVER ? "never" : (c.now() - moment) + " ms ago";
  }

  private static String brief(String id) {
    return id.isEmpty() ? "(none)" : id.substring(0, Math.min(8, id.length()));
  }
}
