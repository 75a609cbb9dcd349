package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.ServerSetting;
import java.util.List;

/** What this supervisor has done about a node's delay of full syncs, on the present connection. */
public final class SyncDelayPoll {
  /** Whether it has looked at the node as the master. */
  public boolean isChecked;

  /** The changes that the node's file needs. */
  public List<ServerSetting> changes = List.of();

  /** The node may have restarted, or have written its running settings to its file. */
  public void reset() {
    isChecked = false;
  }
}
