package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.core.engine.context.EngineTime;
import java.util.List;

/** What this supervisor has done about a node's delay of full syncs, on the present connection. */
public final class SyncDelayPoll {
  public long readAt = EngineTime.NEVER;

  /** Whether the node has refused to show its settings. */
  public boolean isRefused;

  /** The changes that it was last asked to save. */
  public List<ServerSetting> tried = List.of();

  /** The node may have restarted, or have written its running settings to its file. */
  public void reset() {
    readAt = EngineTime.NEVER;
    isRefused = false;
    tried = List.of();
  }
}
