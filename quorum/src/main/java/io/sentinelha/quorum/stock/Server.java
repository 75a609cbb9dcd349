package io.sentinelha.quorum.stock;

import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.Optional;

/**
 * A server as it has reported itself after the leader's fence. It confirms no more writes, so its
 * position is final.
 *
 * @param position empty if INFO does not show where its data ends: it is blank, or has loaded an
 *     append-only file, which stores no replication ID
 * @param wasPromoted whether it began its history itself, and has not been a replica in it
 * @param hasSkippedWrites whether it could not apply a command, so that its offset overstates it
 * @param stoppedAt where the master was once this server's previous process had ended, if that was
 *     seen in the leader's configuration. Only a later one can have attached it again
 */
public record Server(
    String address,
    Progress progress,
    Optional<ReplicationPosition> position,
    boolean wasPromoted,
    Content content,
    long keys,
    File file,
    boolean hasSkippedWrites,
    Optional<ReplicationPosition> stoppedAt) {

  /** How far the process has come since its start, which may have lost acknowledged writes. */
  public enum Progress {
    /** It has neither synced nor been promoted since. */
    RESTARTED,
    /** It has synced, but no supervisor has seen it catch up. */
    UNKNOWN,
    /** It has caught up with a master, or a leader has promoted it. */
    CAUGHT_UP
  }

  /** What a server without a position has found on its disk. */
  public enum Content {
    BLANK,
    /** Keys, or writes that deleted them. */
    DATA,
    /** A file with neither: a new disk at its second start, or a rewrite after all were deleted. */
    UNCLEAR
  }

  /** What would survive a crash. */
  public enum File {
    /** Every write, by {@code appendfsync always}. */
    COMPLETE,
    /** The same, but only once the rewrite after its full sync has ended. */
    REWRITING,
    /** The same, but that rewrite has failed, and may never succeed. */
    FAILING,
    /** Perhaps less, as with {@code everysec}, snapshots or no files. */
    PARTIAL
  }

  /** Whether it still has every write that it ever confirmed. */
  public boolean isWitness() {
    return progress == Progress.CAUGHT_UP && position.isPresent();
  }

  boolean hasRestarted() {
    return progress == Progress.RESTARTED;
  }

  boolean hasData() {
    return position.isPresent() || content == Content.DATA;
  }

  boolean isBlank() {
    return position.isEmpty() && content == Content.BLANK;
  }

  static Server blank(String address) {
    return new Server(
        address,
        Progress.RESTARTED,
        Optional.empty(),
        false,
        Content.BLANK,
        0,
        File.PARTIAL,
        false,
        Optional.empty());
  }
}
