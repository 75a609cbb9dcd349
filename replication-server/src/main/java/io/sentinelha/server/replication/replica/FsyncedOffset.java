package io.sentinelha.server.replication.replica;

/** Derives the replication offset that a replica has on disk from the progress of its AOF. */
final class FsyncedOffset {

  static final long NONE = -1;

  private long offset = NONE;

  // An earlier offset, and the AOF write that must be synced before it counts.
  private long awaitedOffset = NONE;
  private long awaitedSequence;

  /**
   * Returns the offset that is known to be on disk, or {@link #NONE}.
   *
   * @param appliedOffset the offset up to which the stream has been applied
   * @param appended the sequence number of the last write to the AOF
   * @param synced that of the last synced write; negative if the AOF is disabled or incomplete
   */
  long update(long appliedOffset, long appended, long synced) {
    if (synced >= awaitedSequence) {
      offset = synced >= appended ? appliedOffset : awaitedOffset;
      awaitedOffset = appliedOffset;
      awaitedSequence = appended;
    }
    return synced < 0 ? NONE : offset;
  }
}
