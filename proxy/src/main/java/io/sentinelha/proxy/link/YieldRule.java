package io.sentinelha.proxy.link;

import io.sentinelha.quorum.view.Position;
import java.util.Optional;

/** Decides after each survey whether one session must leave its server for the source's sake. */
final class YieldRule {

  /** For the last writes. Docker kills a server that has not saved 10 s after SIGTERM. */
  static final long SHUTDOWN_MILLIS = 1_000;

  /** A snapshot that is nearly complete is worth this wait, since another would cost a fork. */
  static final long BLOCKING_MILLIS = 10_000;

  /** A replica takes over from the master only if its backlog covers this much time. */
  static final long RETURN_MILLIS = 10_000;

  /**
   * How far a session has got.
   *
   * @param acknowledged by the head; empty until its sync is complete
   * @param holdsSnapshot the server can make no other snapshot until the link has read this one
   * @param hasPortZero the server lists the link as it lists a backup
   */
  record Progress(Optional<Position> acknowledged, boolean holdsSnapshot, boolean hasPortZero) {}

  private record Mark(Position position, long at) {}

  private long runningAt;
  private long unneededAt;
  private Optional<Mark> mark = Optional.empty();

  YieldRule(long now) {
    runningAt = now;
    unneededAt = now;
  }

  Optional<String> whyLeave(SourceInfo server, Progress progress, ServerChoice choice, long now) {
    if (delaysShutdown(server, progress, now)) {
      return Optional.of(server.name() + " is shutting down");
    }
    if (blocksSnapshot(server, progress, now)) {
      return Optional.of(
          "the link gave way to a replica or backup that needed a snapshot from %s. With repl-diskless-sync no there, it need not"
              .formatted(server.name()));
    }
    return canSpareMaster(server, progress, choice, now)
        ? Optional.of("the link moves from the source's master to a replica")
        : Optional.empty();
  }

  /** Before it saves, a server waits for an acknowledgement that the link never sends. */
  private boolean delaysShutdown(SourceInfo server, Progress progress, long now) {
    if (!server.isShuttingDown()) {
      runningAt = now;
      return false;
    }
    return now - runningAt >= SHUTDOWN_MILLIS
        || progress.acknowledged.map(at -> at.offset() >= server.position().offset()).orElse(true);
  }

  private boolean blocksSnapshot(SourceInfo server, Progress progress, long now) {
    if (!progress.holdsSnapshot || server.snapshotReceivers() <= (progress.hasPortZero ? 1 : 0)) {
      unneededAt = now;
    }
    return now - unneededAt >= BLOCKING_MILLIS;
  }

  /** A stopped master is in a switchover, which a move would only delay. */
  private boolean canSpareMaster(
      SourceInfo server, Progress progress, ServerChoice choice, long now) {
    if (progress.acknowledged.isEmpty() || !server.isMaster() || server.hasGuard()) {
      return false;
    }
    if (mark.isPresent() && now - mark.get().at < RETURN_MILLIS) {
      return false;
    }
    Position present = progress.acknowledged.get();
    Optional<Mark> earlier = mark;
    mark = Optional.of(new Mark(present, now));
    long reached = Math.min(present.offset(), server.position().offset());
    return earlier.filter(then -> choice.hasReplicaFor(then.position, reached)).isPresent();
  }
}
