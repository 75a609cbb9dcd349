package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import java.util.Optional;

/** The CLIENT PAUSE of a node whose writes would be discarded. */
public final class StaleMasterPause {
  public long until = EngineTime.NEVER;
  long confirmedAt = EngineTime.NEVER;

  public void answered(Optional<String> error, long now) {
    if (error.isPresent() || until <= now) {
      confirmedAt = EngineTime.NEVER;
    } else if (confirmedAt == EngineTime.NEVER) {
      confirmedAt = now;
    }
  }
}
