package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.context.Times;

/**
 * When a replica last applied a write from its master, as far as successive INFO replies show it.
 * The offset alone does not tell, because replication pings and hellos advance it too; nor does the
 * change counter alone, which includes the local writes of a writable replica.
 *
 * @param changes the change counter in the last reply
 * @param sampledAfter the last reply was produced after this moment
 * @param writtenAfter the last write was applied after this moment; {@link Times#NEVER} if unknown
 * @param writtenBy the last write was applied before this moment
 */
public record WriteProgress(long changes, long sampledAfter, long writtenAfter, long writtenBy) {

  static final WriteProgress NONE = new WriteProgress(0, Times.NEVER, Times.NEVER, Times.NEVER);

  WriteProgress updatedBy(LastInfo before, LastInfo info, long counter, long askedAt) {
    boolean wrote =
        counter > changes
            && info.offset() > before.offset()
            && before.replicationUp()
            && before.follows().equals(info.follows());
    long sampled = Math.max(sampledAfter, askedAt);
    return wrote
        ? new WriteProgress(counter, sampled, sampledAfter, info.receivedAt())
        : new WriteProgress(counter, sampled, writtenAfter, writtenBy);
  }
}
