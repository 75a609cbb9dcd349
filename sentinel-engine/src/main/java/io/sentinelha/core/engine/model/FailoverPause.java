package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.EngineTime;
import java.util.Optional;

/**
 * The latest command to pause or resume automatic failover of a master.
 *
 * @param stamp the command with the higher stamp wins
 * @param until when the pause ends; after a resume, until when peers are notified of it
 * @param wallUntil the same in milliseconds since 1970, which survives a restart
 * @param lifted whether the pause has ended
 * @param reason the operator's note
 */
public record FailoverPause(long stamp, long until, long wallUntil, boolean lifted, String reason) {

  public static final FailoverPause NONE = new FailoverPause(0, EngineTime.NEVER, 0, true, "");

  public boolean isActive(long now) {
    return !lifted && now < until;
  }

  /** The expired pause. Peers need no notification, because it expires there too. */
  public FailoverPause ended() {
    return new FailoverPause(stamp, until, wallUntil, true, reason);
  }

  Optional<DurableState.Pause> durable() {
    return lifted
        ? Optional.empty()
        : Optional.of(new DurableState.Pause(stamp, wallUntil, reason));
  }
}
