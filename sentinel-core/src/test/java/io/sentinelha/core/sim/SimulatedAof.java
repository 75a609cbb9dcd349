package io.sentinelha.core.sim;

import io.sentinelha.core.engine.AofState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A stock server's append-only file. After a full sync, it has the old data until it is rewritten.
 */
final class SimulatedAof {

  /** How long a rewrite takes. */
  long rewriteMillis;

  private long rewriteUntil;
  private long fullSyncs;
  private AofState.Content content = AofState.Content.NO_FILE;
  private Optional<Dataset> outdated = Optional.empty();

  void fullSyncEnded(Dataset before, long now) {
    fullSyncs++;
    rewrite(now);
    outdated = outdated.or(() -> Optional.of(before.copy()));
  }

  /** BGREWRITEAOF, during which the file still gets every write. */
  void rewrite(long now) {
    advanceTo(now);
    rewriteUntil = now + rewriteMillis;
  }

  void advanceTo(long now) {
    outdated = outdated.filter(any -> now < rewriteUntil);
  }

  /** What a restart loads in place of the data that the server had. */
  Optional<Dataset> outdatedContent() {
    return outdated;
  }

  void started(Dataset loaded, boolean isNewDisk) {
    AofState.Content found =
        loaded.writes() > 0 ? AofState.Content.WRITES : AofState.Content.BASE_ONLY;
    content = isNewDisk ? AofState.Content.NO_FILE : found;
    fullSyncs = 0;
    rewriteUntil = 0;
    outdated = Optional.empty();
  }

  AofState state(long now, boolean isReplica) {
    return new AofState(
        content, now < rewriteUntil, isReplica ? OptionalLong.of(fullSyncs) : OptionalLong.empty());
  }
}
