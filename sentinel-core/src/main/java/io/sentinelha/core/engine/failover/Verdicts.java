package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.ReplicaSelection.Exclusion;
import io.sentinelha.core.engine.failover.ReplicaSelection.SelectionContext;
import io.sentinelha.core.engine.model.DataNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says for each replica what its choice came to, with the figures. Judges nothing itself: exclusion
 * and order are those of {@link ReplicaSelection}.
 */
public final class Verdicts {

  private Verdicts() {}

  public static List<Verdict> of(List<DataNode> replicas, SelectionContext c) {
    List<DataNode> fit =
        replicas.stream()
            .filter(r -> ReplicaSelection.exclusion(r, c).isEmpty())
            .sorted(ReplicaSelection.order(c))
            .toList();
    List<Verdict> verdicts = new ArrayList<>();
    for (DataNode replica : fit) {
      boolean best = replica == fit.get(0);
      verdicts.add(
          new Verdict(
              replica.address,
              best ? Judgement.CHOSEN : Judgement.PASSED_OVER,
              best ? merits(replica, c) : inferiority(fit.get(0), replica, c)));
    }
    for (DataNode replica : replicas) {
      Optional<Exclusion> why = ReplicaSelection.exclusion(replica, c);
      why.ifPresent(
          e ->
              verdicts.add(
                  new Verdict(
                      replica.address, Judgement.EXCLUDED, e.text() + figures(e, replica, c))));
    }
    return List.copyOf(verdicts);
  }

  private static String figures(Exclusion why, DataNode replica, SelectionContext c) {
    LinkView link = replica.link.view();
    return switch (why) {
      case DOWN -> ", for " + (c.now() - replica.health().downSince()) + " ms";
      case DISCONNECTED -> ", last valid answer " + ago(c.now(), link.lastValidReply());
      case SILENT ->
          ": "
              + (c.now() - link.lastValidReply())
              + " ms, "
              + ReplicaSelection.longestSilence(c)
              + " allowed";
      case PRIORITY_ZERO, LOADING, IN_CLUSTER, ALIAS, NO_MEMBER, NO_DATA -> "";
      case INFO_TOO_OLD ->
          ": "
              + ago(c.now(), replica.info().receivedAt())
              + ", "
              + ReplicaSelection.oldestInfo(c)
              + " ms allowed";
      case LINK_DOWN_TOO_LONG ->
          ": "
              + replica.info().linkDownMillis() / 1_000
              + " s, "
              + ReplicaSelection.longestWithoutLink(c) / 1_000
              + " s allowed";
      case OLDER_DATA ->
          ": offset "
              + replica.info().offset()
              + "; the master had "
              + c.lineage().map(History::offset).orElse(0L)
              + " and has been silent for "
              + c.primaryDownMillis()
              + " ms";
      case FOREIGN_DATA ->
          ": it has stream "
              + replica.info().history().map(h -> brief(h.id())).orElse("?")
              + ", the master's is "
              + c.lineage().map(h -> brief(h.id())).orElse("?");
    };
  }

  private static String ago(long now, long moment) {
    return moment == Times.NEVER ? "never" : (now - moment) + " ms ago";
  }

  private static String merits(DataNode replica, SelectionContext c) {
    return lineage(replica, c)
        + ", priority "
        + replica.info().priority()
        + ", offset "
        + replica.info().offset()
        + ", report "
        + (c.now() - replica.info().receivedAt())
        + " ms old";
  }

  private static String inferiority(DataNode best, DataNode other, SelectionContext c) {
    return switch (ReplicaSelection.decisive(best, other, c)) {
      case RANK ->
          "rank " + ServerViews.rank(other) + ", the chosen one has " + ServerViews.rank(best);
      case LINEAGE -> lineage(other, c) + "; the chosen one: " + lineage(best, c);
      case REFUSAL -> "it has refused to be promoted";
      case PRIORITY ->
          "priority "
              + other.info().priority()
              + ", the chosen one has "
              + best.info().priority()
              + " (lower first)";
      case OFFSET ->
          "offset "
              + other.info().offset()
              + ", the chosen one has "
              + best.info().offset()
              + ": "
              + (best.info().offset() - other.info().offset())
              + " bytes more";
      case RUN_ID ->
          "equally good (priority "
              + other.info().priority()
              + ", offset "
              + other.info().offset()
              + "); the chosen one's run id "
              + brief(best.info().runId())
              + " comes before "
              + brief(other.info().runId());
      case ADDRESS -> "equally good; the chosen one's address comes first";
    };
  }

  private static String lineage(DataNode replica, SelectionContext c) {
    if (replica.info().isIncomplete()) {
      return "lacks what a command of the master did that it cannot run";
    }
    if (c.byRank()) {
      return "rank " + ServerViews.rank(replica);
    }
    return switch (ReplicaSelection.doubt(replica, c)) {
      case -1 -> "has data that the master came back without";
      case 0 -> "has the master's data";
      case 1 -> "has the master's data, but was not synchronised since it started";
      case 2 -> "has data from before the master's last promotion";
      default -> "not certain that it has the master's data";
    };
  }

  private static String brief(String id) {
    return id.isEmpty() ? "(none)" : id.substring(0, Math.min(8, id.length()));
  }
}
