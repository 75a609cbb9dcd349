package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.KeyStats;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.SkipMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Whether a Redis or Valkey server has a gap: it lacks a write, because it could not run a command
 * of its master. An error is a gap unless the master has failed in the same command. A full sync
 * ends a gap, and the server's counter of errors shows neither: it outlives a full sync, and CONFIG
 * RESETSTAT clears it.
 */
public final class SkipCounter {

  /** The cause of an error that no module's command explains. */
  private static final String SKIP = "skip";

  /** The same if a full sync may have followed while this supervisor was not looking. */
  private static final String DOUBT = "doubt";

  private static final long NONE_INHERITED = Long.MIN_VALUE;

  private long count;

  /**
   * The errors that no module's failed call accounts for, when the data was last known to be
   * complete. Harmless errors leave this number as it is, so it still applies after a supervisor's
   * restart. Failed calls of clients make it negative.
   */
  private long settled;

  /** The count up to which the causes are known. */
  private long explained;

  /** The count at the first INFO, if the process is older than this supervisor's knowledge. */
  private long inherited;

  /**
   * Those of them that no module's failed call accounts for; empty until INFO has shown the calls.
   */
  private OptionalLong inheritedWithoutCalls = OptionalLong.empty();

  /** Of the errors since the data was complete. */
  private List<String> causes = List.of();

  private SkipMemory known = SkipMemory.NONE;
  private Map<String, Long> failedCalls = Map.of();
  private OptionalLong backlogStart = OptionalLong.empty();

  /** The server's count of all error replies when {@link #failedCalls} was read. */
  private long repliesRead;

  /** See {@link SkipMemory.Errors#gapEnd}. It outlasts the process, as the file does. */
  private long gapEnd;

  /** Whether this supervisor has ordered a full sync of this process. */
  private boolean wasResynced;

  /** Whether its INFO must have the command statistics. */
  boolean needsFailedCalls;

  /**
   * @param leads whether it is the group's master, whose data is complete by definition
   * @param isLossless at other levels, a reset ends a gap: a standby resets its nodes for a full
   *     sync, which the INFO of a busy replica may not show
   */
  void reported(NodeInfo reply, LastInfo before, boolean leads, boolean isLossless) {
    KeyStats stats = reply.keyStats();
    boolean isNewProcess = !reply.isFrom(before.runId());
    if (isNewProcess || (!isLossless && wasReset(stats))) {
      inherited = before.runId().isEmpty() ? stats.unexpectedErrors() : 0;
      inheritedWithoutCalls = inherited == 0 ? OptionalLong.of(0) : OptionalLong.empty();
      causes = List.of();
      wasResynced = false;
      startCounting();
    } else if (wasReset(stats)) {
      if (count > explained) {
        add(unknownCause());
      }
      inherited = NONE_INHERITED;
      inheritedWithoutCalls = OptionalLong.of(NONE_INHERITED);
      startCounting();
    }
    if (leads) {
      settle(stats.unexpectedErrors());
    } else if (!isNewProcess && hasSynced(reply, before)) {
      if (mayLackWrites()) {
        gapEnd = stats.backlogStart().orElse(reply.upstream().offset().orElse(0) + 1);
      }
      settle(count); // Later errors may have followed the sync.
    }
    count = stats.unexpectedErrors();
    backlogStart = stats.backlogStart();
    if (count > explained && reply.upstream().link().downSeconds() < 0) {
      add(SkipMemory.FILE); // It has had no master.
      explained = count;
    }
    if (stats.modules().failedCalls().isPresent()) {
      explain(stats.modules().failedCalls().get());
      repliesRead = stats.modules().errorReplies();
    }
  }

  boolean hasReadFailedCalls(KeyStats stats) {
    return stats.modules().errorReplies() == repliesRead;
  }

  private boolean wasReset(KeyStats stats) {
    Map<String, Long> now = stats.modules().failedCalls().orElse(failedCalls);
    return stats.unexpectedErrors() < count
        || failedCalls.entrySet().stream()
            .anyMatch(was -> now.getOrDefault(was.getKey(), 0L) < was.getValue());
  }

  private void startCounting() {
    count = 0;
    settled = 0;
    explained = 0;
    failedCalls = Map.of();
    repliesRead = 0;
  }

  private void settle(long errors) {
    settled = withoutCalls(errors, failedCalls);
    explained = errors;
    causes = List.of();
  }

  private boolean hasSynced(NodeInfo reply, LastInfo before) {
    // A partial sync needs a position, and keeps its replication ID, at least as the previous one.
    boolean hasOtherHistory =
        before.data().history().isEmpty()
            || reply
                .history()
                .filter(own -> own.forkedAt() < 0 && !before.data().hasId(own.id()))
                .isPresent();
    // Only a full sync clears the previous ID.
    boolean hasLostFork =
        before.data().hasForked() && reply.history().filter(own -> own.forkedAt() < 0).isPresent();
    // Only a full sync starts a backlog beyond the position, or at it if there was one before.
    OptionalLong start = reply.keyStats().backlogStart();
    long position = before.offset() + (before.wasNeverSynced() ? 1 : 0);
    return (hasOtherHistory && reply.upstream().link().isUp() && !before.isLinked())
        || (hasLostFork && reply.upstream().link().isUp())
        || (!start.equals(backlogStart) && start.orElse(0) > position);
  }

  /** Clients can cause failed calls too, which only makes the list of causes longer. */
  private void explain(Map<String, Long> now) {
    long unexplained = count - explained;
    for (Map.Entry<String, Long> command : now.entrySet()) {
      long failed = command.getValue() - failedCalls.getOrDefault(command.getKey(), 0L);
      if (count > explained && failed > 0) {
        add(command.getKey());
        unexplained -= failed;
      }
    }
    boolean isFirstReading = inheritedWithoutCalls.isEmpty();
    if (isFirstReading) {
      inheritedWithoutCalls = OptionalLong.of(withoutCalls(count, now));
    }
    if (isFirstReading
        ? count > explained && withoutCalls(count, now) != settled
        : unexplained > 0) {
      add(isFirstReading ? DOUBT : unknownCause());
    }
    explained = count;
    failedCalls = now;
    if (!mayLackWrites()) {
      settled = withoutCalls(count, now);
    }
  }

  private static long withoutCalls(long errors, Map<String, Long> calls) {
    return errors - calls.values().stream().mapToLong(Long::longValue).sum();
  }

  private String unknownCause() {
    return count == inherited ? DOUBT : SKIP;
  }

  private void add(String cause) {
    if (!causes.contains(cause)) {
      List<String> all = new ArrayList<>(causes);
      all.add(cause);
      causes = List.copyOf(all);
    }
  }

  /** Takes over what this supervisor had saved about the same process. */
  void restore(SkipMemory.Errors saved) {
    wasCompleteAt(saved.settled());
    if (inheritedWithoutCalls.isEmpty()) {
      settled = saved.settled();
    }
    saved.causes().forEach(this::add);
  }

  /** Takes over what this supervisor had saved about the server's disk. */
  void restoreGapEnd(long offset) {
    gapEnd = offset;
  }

  long gapEnd() {
    return gapEnd;
  }

  /** The process has the data of one with a gap, or may have. */
  void inheritGap(boolean isCertain) {
    add(isCertain ? SKIP : DOUBT);
  }

  /** A supervisor has seen its data complete, with this value of {@link #settled}. */
  void wasCompleteAt(long errors) {
    if ((errors == inherited || inheritedWithoutCalls.equals(OptionalLong.of(errors)))
        && count >= errors) {
      settled = Math.max(settled, errors);
      explained = Math.max(explained, errors);
      List<String> ended = errors > 0 ? List.of(DOUBT, SkipMemory.FILE) : List.of(DOUBT);
      causes = causes.stream().filter(cause -> !ended.contains(cause)).toList();
    }
  }

  void excuse(List<String> commands) {
    known = new SkipMemory(commands, List.of());
  }

  long settled() {
    return settled;
  }

  List<String> causes() {
    return causes;
  }

  /** Also true while the cause of an error is unknown, or a full sync may have followed it. */
  public boolean mayLackWrites() {
    return count > explained || !causes.stream().allMatch(known::excuses);
  }

  boolean lacksWrites() {
    return causes.stream().anyMatch(cause -> !cause.equals(DOUBT) && !known.excuses(cause));
  }

  /** Whether a full sync would end its only doubt, and this supervisor has not tried that. */
  public boolean needsResync() {
    return !wasResynced && count == explained && causes.contains(DOUBT) && !lacksWrites();
  }

  public void resyncOrdered() {
    wasResynced = true;
  }
}
