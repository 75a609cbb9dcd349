package io.sentinelha.core.sim;

import io.sentinelha.core.engine.AofState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A stock server's append-only file. After a full sync, it has the old data until it is rewritten.
 */
final class SimulatedAof {

  private static final long RETRY_MILLIS = 1_000;

  /** How long a rewrite takes. */
  long rewriteMillis;

  /** A rewrite that ends before this time fails, as on a full disk. */
  long failsUntil;

  /** With {@code repl-diskless-load swapdb}, the file stops as soon as a snapshot arrives. */
  boolean loadsWithoutDisk;

  /**
   * Valkey's dual channel makes the snapshot the file's base, and starts no rewrite. The model
   * leaves all later writes out of that file, and not only those that arrived during the sync.
   */
  boolean hasDualChannel;

  /** Whether the supervisors' user may not run BGREWRITEAOF. */
  boolean refusesRewrite;

  private enum State {
    ON,
    /** It takes no writes until a rewrite has succeeded, which the server repeats by itself. */
    STARTING,
    /** A sync has stopped it. Only the end of a sync or a promotion starts it again. */
    STOPPED,
    DEAD
  }

  private State state = State.ON;
  private boolean isRewriting;
  private long rewriteUntil;
  private long fullSyncs;
  private long rewrites;
  private boolean hasFailed;
  private AofState.Content content = AofState.Content.NO_FILE;
  private Optional<Dataset> outdated = Optional.empty();

  void snapshotArrives(Dataset present, long now) {
    if (loadsWithoutDisk) {
      fullSyncs++;
      stop(present, now);
    }
  }

  void fullSyncEnded(Dataset before, Dataset snapshot, long now) {
    fullSyncs++;
    stop(before, now);
    if (hasDualChannel && !loadsWithoutDisk) {
      outdated = Optional.of(snapshot.copy());
      state = State.ON;
    } else {
      resume(now);
    }
  }

  private void stop(Dataset present, long now) {
    advanceTo(now);
    outdated = outdated.or(() -> Optional.of(present.copy()));
    state = State.STOPPED;
    isRewriting = false;
  }

  /** Starts a file that a sync has stopped. */
  void resume(long now) {
    if (isStopped()) {
      state = State.STARTING;
      rewrite(now);
    }
  }

  /** Turns the file off and on, whatever its state. */
  void restart(Dataset present, long now) {
    stop(present, now);
    resume(now);
  }

  boolean isStopped() {
    return state == State.STOPPED;
  }

  /** BGREWRITEAOF, during which the file still gets every write. */
  void rewrite(long now) {
    advanceTo(now);
    if (!isRewriting && (state == State.ON || state == State.STARTING)) {
      isRewriting = true;
      rewrites++;
      rewriteUntil = now + rewriteMillis;
    }
  }

  void advanceTo(long now) {
    while (isRewriting && now >= rewriteUntil) {
      hasFailed = rewriteUntil < failsUntil;
      if (!hasFailed) {
        outdated = Optional.empty();
        state = State.ON;
      }
      isRewriting = state == State.STARTING;
      rewriteUntil += RETRY_MILLIS + rewriteMillis;
    }
  }

  void died(long now) {
    advanceTo(now);
    state = State.DEAD;
    isRewriting = false;
  }

  /** What a restart loads in place of the data that the server had. */
  Optional<Dataset> outdatedContent() {
    return outdated;
  }

  void started(Dataset loaded, boolean isNewDisk) {
    AofState.Content found =
        loaded.writes() > 0 ? AofState.Content.WRITES : AofState.Content.BASE_ONLY;
    content = isNewDisk ? AofState.Content.NO_FILE : found;
    state = State.ON;
    fullSyncs = 0;
    rewrites = 0;
    hasFailed = false;
    isRewriting = false;
    outdated = Optional.empty();
  }

  AofState state(long now) {
    advanceTo(now);
    return isStopped()
        ? AofState.NONE
        : new AofState(
            content, isRewriting, rewrites, hasFailed, OptionalLong.of(fullSyncs), fullSyncs);
  }
}
