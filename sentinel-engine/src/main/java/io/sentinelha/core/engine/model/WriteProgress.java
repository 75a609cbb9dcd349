package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.LastInfo;

/**
 * When a replica last applied a write from its master, inferred from successive INFO replies. Both
 * the offset and the change counter must advance: pings and hellos move the offset too, and a
 * writable replica's local writes move the counter.
 *
 * @param changes the change counter in the last reply
 * @param sampledAfter the last reply was produced after this moment
 * @param writtenAfter the last write was applied after this moment; {@link EngineTime#NEVER} if
 *     unknown
 * @param writtenBy the last write was applied before this moment
 * @param movedBy the replica has had its offset since this moment
 */
public record WriteProgress(
    long changes, long sampledAfter, long writtenAfter, long writtenBy, long movedBy) {

  static final WriteProgress NONE =
      new WriteProgress(0, EngineTime.NEVER, EngineTime.NEVER, EngineTime.NEVER, EngineTime.NEVER);

  WriteProgress updatedBy(LastInfo before, LastInfo info, long counter, long askedAt) {
    // The master deletes each expired key on its replicas, which counts as a change there.
    long expired = Math.max(0, before.data().stats().expiring() - info.data().stats().expiring());
    boolean wrote =
        counter > changes + expired
            && info.offset() > before.offset()
            && before.status().isUp()
            && before.replicatesFrom().equals(info.replicatesFrom());
    long sampled = Math.max(sampledAfter, askedAt);
    long moved = info.offset() == before.offset() ? movedBy : info.receivedAt();
    return wrote
        ? new WriteProgress(counter, sampled, sampledAfter, info.receivedAt(), moved)
        : new WriteProgress(counter, sampled, writtenAfter, writtenBy, moved);
  }
}
