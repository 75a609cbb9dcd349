package io.sentinelha.cli.settings;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeFacts.AppendOnlyFile;
import io.sentinelha.core.engine.NodeFacts.Outcome;
import io.sentinelha.core.engine.NodeFacts.Snapshots;

/** What a node's INFO says about the files that a restart would load. */
record PersistenceState(NodeFacts facts) {

  /** The state of the append-only file. */
  enum Aof {
    COMPLETE,
    PENDING,
    FAILED
  }

  /** A rewrite that replaces a file endangers nothing, unlike the one that creates it. */
  boolean lacksFirstAof() {
    return file().isOn() && file().hasEmptyBase() && aof(this) != Aof.COMPLETE;
  }

  /**
   * Judges a node with {@code appendonly yes}.
   *
   * @param start when the wait began; the error of an earlier rewrite stays until one succeeds
   */
  Aof aof(PersistenceState start) {
    if (!file().isOn()) { // A replica turns the file off during a full sync.
      return facts.upstream().link().isDown() && facts.upstream().sync().isRunning()
          ? Aof.PENDING
          : Aof.FAILED;
    }
    boolean isRunning = file().isRewriting();
    boolean isScheduled = file().isRewriteScheduled();
    if (file().lastRewrite() != Outcome.FAILED) {
      return isRunning || isScheduled ? Aof.PENDING : Aof.COMPLETE;
    }
    boolean isTrying = isRunning || (isScheduled && snapshots().isSaving());
    return isTrying && file().failedRewrites() <= start.file().failedRewrites()
        ? Aof.PENDING
        : Aof.FAILED;
  }

  /** A server runs one snapshot or rewrite at a time. */
  boolean isWriting() {
    return snapshots().isSaving() || file().isRewriting();
  }

  boolean hasSnapshotFailed() {
    return snapshots().lastSave() == Outcome.FAILED;
  }

  /** Whether this process has written a snapshot, and its latest attempt has succeeded. */
  boolean hasSnapshot() {
    return snapshots().saves() > 0 && !isWriting() && !hasSnapshotFailed();
  }

  private AppendOnlyFile file() {
    return facts.persistence().aof();
  }

  private Snapshots snapshots() {
    return facts.persistence().snapshots();
  }
}
