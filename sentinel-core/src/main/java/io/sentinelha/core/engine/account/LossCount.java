package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account.Loss;
import io.sentinelha.core.engine.Account.Loss.Source;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Estimates how much of the former master's replication stream the new master lacks. The new
 * master's INFO gives the fork offset. The stream's length comes from the former master's last
 * INFO, another replica, or the former master after the failover. It is exact only if the same
 * process reported it after it stopped accepting writes.
 *
 * @param life the former master's last known progress
 * @param kept up to which offset the new master has the stream
 * @param caughtUpAt the new master had all writes before this time, by an earlier INFO
 */
record LossCount(
    Endpoint former,
    Endpoint successor,
    Life life,
    Length length,
    OptionalLong kept,
    long caughtUpAt,
    End end) {

  /** The highest known offset of the former master's stream, with its source and time. */
  record Length(OptionalLong offset, Source source, long knownAt) {

    static Length of(Life life) {
      return new Length(
          life.offset(),
          life.stream().isPresent() ? Source.LAST_REPORT : Source.NOTHING,
          life.at());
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
  static LossCount begin(WatchedPrimary primary, Endpoint successor, Lives lives, long now) {
    DataNode former = primary.node();
    Life life = lives.endedFor(primary, successor);
    boolean isHeld = life.isHeld() && primary.drain() instanceof WriteDrain.Promoting;
    long gone = former.link.isRefused() ? now - former.link.refusedMillis() : Times.NEVER;
    End end = new End(false, isHeld, isHeld ? life.at() : gone);
    return of(former, successor, life, lives.caughtUpAt(successor), end);
  }

  /** The same for a node that was replaced before the failover that promoted it had ended. */
  static LossCount beginBehind(DataNode promoted, Endpoint successor) {
    End end = new End(false, false, Times.NEVER);
    return of(promoted, successor, Life.of(promoted), Times.NEVER, end);
  }

  private static LossCount of(
      DataNode former, Endpoint successor, Life life, long caughtUpAt, End end) {
    LossCount count =
        new LossCount(
            former.address,
            successor,
            life,
            Length.of(life),
            OptionalLong.empty(),
            caughtUpAt,
            end);
    for (DataNode replica : former.primary.nodes()) {
      if (replica != former) {
        count = count.reported(replica);
      }
    }
    return count;
  }

  /** The estimate for a restarted master, which has its former data up to offset {@code kept}. */
  static LossCount afterRestart(DataNode node, Life before, OptionalLong kept) {
    End end = new End(false, false, node.info().receivedAt());
    return new LossCount(
        node.address, node.address, before, Length.of(before), kept, Times.NEVER, end);
  }

  boolean isBack() {
    return end.isBack;
  }

  LossCount reported(DataNode node) {
    if (node.address.equals(successor)) {
      return withFork(node);
    }
    if (!node.address.equals(former)) {
      return atLeast(node, offsetInStream(node), Source.OTHER_REPLICA);
    }
    OptionalLong own = offsetInStream(node);
    OptionalLong offset = own.isPresent() ? own : continuedFrom(node, life.stream());
    boolean isEnd =
        offset.isPresent()
            && node.info().runId().equals(life.runId())
            && (node.role().reported() == Role.REPLICA || node.wasPausedAtLastInfo());
    long endedAt = isEnd && !end.isFinal ? node.info().receivedAt() : end.at;
    End next = new End(true, end.isFinal || isEnd, endedAt);
    return new LossCount(former, successor, life, length, kept, caughtUpAt, next)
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
        .filter(h -> life.stream().equals(Optional.of(h.id())))
        .mapToLong(History::offset)
        .findAny();
  }

  private LossCount atLeast(DataNode node, OptionalLong offset, Source source) {
    if (offset.isEmpty() || offset.getAsLong() <= length.offset.orElse(Long.MIN_VALUE)) {
      return this;
    }
    Length longer = new Length(offset, source, node.info().receivedAt());
    return new LossCount(former, successor, life, longer, kept, caughtUpAt, end);
  }

  private LossCount withFork(DataNode node) {
    OptionalLong fork = kept.isPresent() ? kept : continuedFrom(node, life.stream());
    return new LossCount(former, successor, life, length, fork, caughtUpAt, end);
  }

  Loss loss() {
    OptionalLong offset = length.offset;
    boolean isComparable = offset.isPresent() && kept.isPresent();
    long difference = isComparable ? Math.max(0, offset.getAsLong() - kept.getAsLong()) : 0;
    long lost = difference == HEARTBEAT_BYTES ? 0 : difference;
    boolean isExact = end.isFinal && isComparable;
    if (isExact && lost == 0) {
      OptionalLong none = OptionalLong.of(0);
      return new Loss(
          offset, length.source, length.knownAt, kept, none, true, Times.NEVER, Times.NEVER);
    }
    // A difference of zero proves nothing while the stream may be longer.
    OptionalLong bytes = lost == 0 ? OptionalLong.empty() : OptionalLong.of(lost);
    return new Loss(
        offset, length.source, length.knownAt, kept, bytes, isExact, missingFrom(), end.at);
  }

  private long missingFrom() {
    long offset = life.offset().orElse(0);
    return offset > 0 && kept.orElse(0) >= offset ? life.askedAt() : caughtUpAt;
  }
}
