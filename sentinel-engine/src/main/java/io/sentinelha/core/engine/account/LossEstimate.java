package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Loss.Source;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Estimates how much of the former master's replication stream the new master lacks. The new
 * master's INFO gives the fork offset. The stream's length comes from the former master's last
 * INFO, another replica, or the former master after the failover. It is exact only if the same
 * process reported it after it stopped accepting writes.
 *
 * @param progress the former master's last known progress
 * @param kept up to which offset the new master has the stream
 * @param caughtUpAt the new master had all writes before this time, by an earlier INFO
 */
record LossEstimate(
    Endpoint former,
    Endpoint successor,
    MasterProgress progress,
    Length length,
    OptionalLong kept,
    long caughtUpAt,
    End end) {

  /** The highest known offset of the former master's stream, with its source and time. */
  record Length(OptionalLong offset, Source source, long knownAt) {

    static Length of(MasterProgress progress) {
      return new Length(
          progress.offset(),
          progress.stream().isPresent() ? Source.LAST_REPORT : Source.NOTHING,
          progress.at());
    }
  }

  /**
   * What is known about the end of the stream.
   *
   * @param isBack whether the former master has sent INFO again
   * @param isFinal whether the known length is the whole stream
   * @param at when the former master stopped accepting writes; -1 if unknown
   */
  record End(boolean isBack, boolean isFinal, long at) {}

  /** The size of a replication PING. No write is this short. */
  private static final long HEARTBEAT_BYTES = 14;

  /** The first estimate, made when the new master becomes known. */
  static LossEstimate begin(
      MonitoredMaster master, Endpoint successor, MasterProgressTracker tracker, long now) {
    DataNode former = master.node();
    MasterProgress progress = tracker.endedFor(master, successor);
    boolean isHeld = progress.isPaused() && master.hasDrained();
    long gone = former.link.isRefused() ? now - former.link.refusedMillis() : EngineTime.NEVER;
    End end = new End(false, isHeld, isHeld ? progress.at() : gone);
    return of(master, former, successor, progress, tracker.caughtUpAt(successor), end);
  }

  /** The same for a node that was replaced before the failover that promoted it had ended. */
  static LossEstimate beginAfterReplacement(
      MonitoredMaster master, DataNode promoted, Endpoint successor) {
    End end = new End(false, false, EngineTime.NEVER);
    return of(
        master, promoted, successor, MasterProgress.of(master, promoted), EngineTime.NEVER, end);
  }

  private static LossEstimate of(
      MonitoredMaster master,
      DataNode former,
      Endpoint successor,
      MasterProgress progress,
      long caughtUpAt,
      End end) {
    LossEstimate count =
        new LossEstimate(
            former.address,
            successor,
            progress,
            Length.of(progress),
            OptionalLong.empty(),
            caughtUpAt,
            end);
    for (DataNode replica : master.nodes()) {
      if (replica != former) {
        count = count.infoReceived(replica);
      }
    }
    return count;
  }

  /** The estimate for a restarted master, which has its former data up to offset {@code kept}. */
  static LossEstimate afterRestart(DataNode node, MasterProgress before, OptionalLong kept) {
    End end = new End(false, false, node.info().receivedAt());
    return new LossEstimate(
        node.address, node.address, before, Length.of(before), kept, EngineTime.NEVER, end);
  }

  boolean isBack() {
    return end.isBack;
  }

  LossEstimate infoReceived(DataNode node) {
    if (node.address.equals(successor)) {
      return withFork(node);
    }
    if (!node.address.equals(former)) {
      return atLeast(node, offsetInStream(node), Source.OTHER_REPLICA);
    }
    OptionalLong own = offsetInStream(node);
    OptionalLong offset = own.isPresent() ? own : continuedFrom(node, progress.stream());
    boolean isEnd =
        offset.isPresent()
            && node.info().runId().equals(progress.runId())
            && (node.role.reported == Role.REPLICA || node.wasPausedAtLastInfo());
    long endedAt = isEnd && !end.isFinal ? node.info().receivedAt() : end.at;
    End next = new End(true, end.isFinal || isEnd, endedAt);
    return new LossEstimate(former, successor, progress, length, kept, caughtUpAt, next)
        .atLeast(node, offset, Source.REPORT_AFTERWARDS);
  }

  /** Up to which offset a node has the given stream as its previous one. */
  static OptionalLong continuedFrom(DataNode node, Optional<String> stream) {
    // second_repl_offset is the first byte of the new stream.
    return node.info().history().stream()
        .filter(h -> stream.equals(Optional.of(h.previousId())))
        .mapToLong(h -> Math.max(0, h.forkedAt() - 1))
        .findAny();
  }

  /** The node's offset, if its current stream is the former master's. */
  private OptionalLong offsetInStream(DataNode node) {
    return node.info().history().stream()
        .filter(h -> progress.stream().equals(Optional.of(h.id())))
        .mapToLong(History::offset)
        .findAny();
  }

  private LossEstimate atLeast(DataNode node, OptionalLong offset, Source source) {
    if (offset.isEmpty() || offset.getAsLong() <= length.offset.orElse(Long.MIN_VALUE)) {
      return this;
    }
    Length longer = new Length(offset, source, node.info().receivedAt());
    return new LossEstimate(former, successor, progress, longer, kept, caughtUpAt, end);
  }

  private LossEstimate withFork(DataNode node) {
    OptionalLong fork = kept.isPresent() ? kept : continuedFrom(node, progress.stream());
    return new LossEstimate(former, successor, progress, length, fork, caughtUpAt, end);
  }

  Loss loss() {
    OptionalLong offset = length.offset;
    boolean isComparable = offset.isPresent() && kept.isPresent();
    long difference = isComparable ? Math.max(0, offset.getAsLong() - kept.getAsLong()) : 0;
    long lost = difference == HEARTBEAT_BYTES ? 0 : difference;
    boolean isExact = end.isFinal && isComparable;
    if (isExact && lost == 0) {
      OptionalLong none = OptionalLong.of(0);
      long never = EngineTime.NEVER;
      return new Loss(offset, length.source, length.knownAt, kept, none, true, never, never);
    }
    // A difference of zero proves nothing while the stream may be longer.
    OptionalLong bytes = lost == 0 ? OptionalLong.empty() : OptionalLong.of(lost);
    return new Loss(
        offset, length.source, length.knownAt, kept, bytes, isExact, missingFrom(), end.at);
  }

  private long missingFrom() {
    long offset = progress.offset().orElse(0);
    return offset > 0 && kept.orElse(0) >= offset ? progress.askedAt() : caughtUpAt;
  }
}
