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
 * @param stream the former master's replication ID; empty if it never reported one
 * @param length the highest known offset of that stream
 * @param kept up to which offset the new master has it
 * @param isBack whether the former master has sent INFO again
 * @param life the former master's last known progress
 * @param caughtUpAt the new master had all writes before this time, by an earlier INFO
 * @param isFinal whether {@code length} is the end of the stream
 * @param endedAt when the former master stopped accepting writes; -1 if unknown
 */
record LossCount(
    Endpoint former,
    Endpoint successor,
    Optional<String> stream,
    OptionalLong length,
    Source source,
    long knownAt,
    OptionalLong kept,
    boolean isBack,
    Life life,
    long caughtUpAt,
    boolean isFinal,
    long endedAt) {

  /** The size of a replication PING. No write is this short. */
  private static final long HEARTBEAT_BYTES = 14;

  /** The first estimate, made when the new master becomes known. */
  static LossCount begin(WatchedPrimary primary, Endpoint successor, Lives lives, long now) {
    DataNode former = primary.node();
    Life life = lives.endedFor(primary, successor);
    boolean isHeld = life.isHeld() && primary.drain() instanceof WriteDrain.Promoting;
    long gone = former.link.isRefused() ? now - former.link.refusedMillis() : Times.NEVER;
    return of(former, successor, life)
        .heard(lives.caughtUpAt(successor), isHeld, isHeld ? life.at() : gone);
  }

  /** The same for a node that was replaced before the failover that promoted it had ended. */
  static LossCount beginBehind(DataNode promoted, Endpoint successor) {
    return of(promoted, successor, Life.of(promoted));
  }

  private static LossCount of(DataNode former, Endpoint successor, Life life) {
    LossCount count =
        new LossCount(
            former.address,
            successor,
            life.stream(),
            life.offset(),
            life.stream().isPresent() ? Source.LAST_REPORT : Source.NOTHING,
            life.at(),
            OptionalLong.empty(),
            false,
            life,
            Times.NEVER,
            false,
            Times.NEVER);
    for (DataNode replica : former.primary.nodes()) {
      if (replica == former) {
        continue;
      }
      if (replica.address.equals(successor)) {
        count = count.withFork(replica);
      } else if (count.isOf(replica)) {
        count = count.atLeast(replica, Source.OTHER_REPLICA);
      }
    }
    return count;
  }

  /**
   * The estimate for a master that restarted with less data.
   *
   * @param kept up to which offset it has its former data; empty if unknown
   */
  static LossCount afterRestart(DataNode node, Life before, OptionalLong kept) {
    return new LossCount(
        node.address,
        node.address,
        before.stream(),
        before.offset(),
        before.stream().isPresent() ? Source.LAST_REPORT : Source.NOTHING,
        before.at(),
        kept,
        false,
        before,
        Times.NEVER,
        false,
        node.info().receivedAt());
  }

  LossCount reported(DataNode node) {
    if (node.address.equals(successor)) {
      return withFork(node);
    }
    if (!node.address.equals(former)) {
      return isOf(node) ? atLeast(node, Source.OTHER_REPLICA) : this;
    }
    return formerReported(node);
  }

  private LossCount formerReported(DataNode node) {
    OptionalLong told = toldLength(node);
    LossCount more = told.isPresent() ? atLeast(node, told, Source.REPORT_AFTERWARDS) : this;
    boolean isEnd =
        told.isPresent()
            && node.info().runId().equals(life.runId())
            && (node.role().reported() == Role.REPLICA || node.wasPausedAtLastInfo());
    long end = isEnd && !isFinal ? node.info().receivedAt() : endedAt;
    return more.back().heard(caughtUpAt, isFinal || isEnd, end);
  }

  /** The stream's length according to a node that has it as its current or previous stream. */
  private OptionalLong toldLength(DataNode node) {
    if (isOf(node)) {
      return OptionalLong.of(node.info().history().map(History::offset).orElse(0L));
    }
    return continuedFrom(node, stream);
  }

  /** Up to which offset a node has the given stream as its previous one. */
  static OptionalLong continuedFrom(DataNode node, Optional<String> stream) {
    Optional<History> history =
        node.info().history().filter(h -> stream.filter(s -> s.equals(h.previousId())).isPresent());
    // second_repl_offset is the first byte of the new stream.
    return history.isPresent()
        ? OptionalLong.of(Math.max(0, history.get().forkedAt() - 1))
        : OptionalLong.empty();
  }

  private boolean isOf(DataNode node) {
    return stream.isPresent() && node.info().history().map(History::id).equals(stream);
  }

  private LossCount atLeast(DataNode node, Source from) {
    return atLeast(
        node, OptionalLong.of(node.info().history().map(History::offset).orElse(0L)), from);
  }

  private LossCount atLeast(DataNode node, OptionalLong offset, Source from) {
    return length.isPresent() && offset.orElse(0) <= length.getAsLong()
        ? this
        : new LossCount(
            former,
            successor,
            stream,
            offset,
            from,
            node.info().receivedAt(),
            kept,
            isBack,
            life,
            caughtUpAt,
            isFinal,
            endedAt);
  }

  private LossCount withFork(DataNode node) {
    OptionalLong fork = continuedFrom(node, stream);
    return kept.isPresent() || fork.isEmpty()
        ? this
        : new LossCount(
            former,
            successor,
            stream,
            length,
            source,
            knownAt,
            fork,
            isBack,
            life,
            caughtUpAt,
            isFinal,
            endedAt);
  }

  private LossCount back() {
    return new LossCount(
        former,
        successor,
        stream,
        length,
        source,
        knownAt,
        kept,
        true,
        life,
        caughtUpAt,
        isFinal,
        endedAt);
  }

  private LossCount heard(long hadAllAt, boolean isAll, long end) {
    return new LossCount(
        former, successor, stream, length, source, knownAt, kept, isBack, life, hadAllAt, isAll,
        end);
  }

  Loss loss() {
    OptionalLong difference =
        length.isPresent() && kept.isPresent()
            ? OptionalLong.of(Math.max(0, length.getAsLong() - kept.getAsLong()))
            : OptionalLong.empty();
    long lost = difference.orElse(0) == HEARTBEAT_BYTES ? 0 : difference.orElse(0);
    boolean isExact = isFinal && difference.isPresent();
    if (isExact && lost == 0) {
      OptionalLong nothing = OptionalLong.of(0);
      return new Loss(length, source, knownAt, kept, nothing, true, Times.NEVER, Times.NEVER);
    }
    // A difference of zero proves nothing while the stream may be longer.
    OptionalLong bytes = lost == 0 ? OptionalLong.empty() : OptionalLong.of(lost);
    return new Loss(length, source, knownAt, kept, bytes, isExact, missingFrom(life), endedAt);
  }

  private long missingFrom(Life before) {
    boolean hadAll =
        kept.isPresent()
            && before.offset().orElse(0) > 0
            && kept.getAsLong() >= before.offset().getAsLong();
    return hadAll ? before.askedAt() : caughtUpAt;
  }
}
