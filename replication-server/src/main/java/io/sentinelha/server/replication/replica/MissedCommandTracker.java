package io.sentinelha.server.replication.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.server.PubSub;
import io.sentinelha.server.observe.DataStats;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers a replicated command that this replica could not execute. The data lacks its effect
 * until the next full sync, and INFO reports that so that supervisors can take it into account.
 */
final class MissedCommandTracker {

  private static final Logger log = LoggerFactory.getLogger(MissedCommandTracker.class);
  private static final Bytes EVENT = Bytes.of("+refused-master-command".getBytes(UTF_8));

  private final DataStats stats;
  private final PubSub pubSub;
  private @Nullable FailedMasterCommand missed;

  MissedCommandTracker(DataStats stats, PubSub pubSub) {
    this.stats = stats;
    this.pubSub = pubSub;
  }

  /** The name of the command, or null if none is missing. */
  @Nullable String name() {
    return missed == null ? null : missed.command();
  }

  /**
   * Whether the command may be partly applied. The data then does not match the offset, so no
   * partial resync may start from it.
   */
  boolean isPartlyApplied() {
    return missed != null && missed.isPartlyApplied();
  }

  /** Records, logs and publishes the command that stopped the stream. */
  void onFailure(FailedMasterCommand refusal, String master) {
    missed = refusal;
    stats.unexpectedErrors++;
    log.error(
        "+refused-master-command {} {}: {}. Replication has stopped at this command,"
            + " and resumes with a full sync",
        master,
        refusal.command(),
        refusal.reason());
    pubSub.publish(EVENT, (master + " " + refusal.command()).getBytes(UTF_8));
  }

  /** Clears the record after a full sync or a promotion. */
  void clear() {
    missed = null;
  }
}
