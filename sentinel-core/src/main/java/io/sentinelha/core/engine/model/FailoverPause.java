package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.context.Times;
import java.util.Optional;

/**
 * The last order that no failover of a primary begins by itself for a while, or that this is over.
 *
 * @param stamp of two orders that supervisors hear of, the one with the higher stamp counts
 * @param until when it ends; for the end of one, how long others that may know of the pause are
 *     told
 * @param wallUntil the same in milliseconds since 1970, to be found again after a restart
 * @param lifted whether failovers may begin
 * @param reason what the operator said
 */
public record FailoverPause(long stamp, long until, long wallUntil, boolean lifted, String reason) {

  public static final FailoverPause NONE = new FailoverPause(0, Times.NEVER, 0, true, "");

  public boolean isActive(long now) {
    return !lifted && now < until;
  }

  /** The same when its time is over. Who has yet to hear of it need not. */
  public FailoverPause ended() {
    return new FailoverPause(stamp, until, wallUntil, true, reason);
  }

  Optional<DurableState.Pause> durable() {
    return lifted
        ? Optional.empty()
        : Optional.of(new DurableState.Pause(stamp, wallUntil, reason));
  }
}
