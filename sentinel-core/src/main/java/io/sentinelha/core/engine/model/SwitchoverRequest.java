package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;

/**
 * A switchover in progress: a planned failover that needs a majority and must lose no write.
 *
 * @param requestId the client that waits for the result; 0 if none does
 * @param to the requested replica; empty for the best one
 * @param until when writes must resume, if necessary on the old master
 * @param millis the time limit of each step that cannot be undone
 */
public record SwitchoverRequest(long requestId, Optional<Endpoint> to, long until, long millis) {

  public SwitchoverRequest answered() {
    return new SwitchoverRequest(0, to, until, millis);
  }
}
