package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;

/**
 * A planned failover that a majority must agree to, and that takes place without a lost write or
 * not at all.
 *
 * @param requestId who waits for its end; 0 when that was told
 * @param to the replica that was asked for; empty for the best one
 * @param until when writes must go on, be it on the old primary
 * @param millis how long each part may take that cannot be taken back
 */
public record SwitchoverRequest(long requestId, Optional<Endpoint> to, long until, long millis) {

  public SwitchoverRequest answered() {
    return new SwitchoverRequest(0, to, until, millis);
  }
}
