package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.AofState;
import java.util.OptionalLong;

/**
 * Whether a stock server's append-only file has all its writes. After a full sync, the file keeps
 * the old data until a rewrite ends. Other rewrites do no harm, but INFO reports both alike.
 */
public final class FileState {

  /** Whether it has {@code appendfsync always}; assumed until it answers otherwise. */
  public boolean syncsEveryWrite = true;

  /** The {@link AofState#syncMark} when the file was last seen to be complete. */
  private OptionalLong completeAt = OptionalLong.empty();

  private boolean mayBeOutdated;

  void processSeen() {
    syncsEveryWrite = true;
    completeAt = OptionalLong.empty();
  }

  void reported(AofState aof) {
    completeAt = aof.isRewriting() ? completeAt : aof.syncMark();
    mayBeOutdated =
        aof.isRewriting() && (completeAt.isEmpty() || !completeAt.equals(aof.syncMark()));
  }

  /** Whether the file is meant to survive a crash, but would not yet. */
  public boolean awaitsRewrite() {
    return syncsEveryWrite && mayBeOutdated;
  }
}
