package io.sentinelha.core.config;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.state.StateDelta;
import io.sentinelha.core.state.StateStore;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the engine's state, and settings changed at run time. Votes and addresses go to the {@link
 * VoteFile}, and reach the configuration file by a later {@link #compact}. Anything else rewrites
 * the configuration file at once.
 *
 * <p>A rewrite holds the lock of {@code file}, and takes that of this object only before and after,
 * so that votes do not wait for it.
 */
public final class ConfigFileStateStore implements StateStore {

  private static final Logger LOG = LoggerFactory.getLogger(ConfigFileStateStore.class);

  private final ConfigFile file;
  private final VoteFile votes;
  private final Map<String, List<List<String>>> changed = new ConcurrentHashMap<>();

  /** The last state that was reported as saved. */
  private DurableState saved;

  /** What the configuration file has at least; empty while the vote file must not be written. */
  private Optional<DurableState> base = Optional.empty();

  /** Of the file as it was last written. A replaced one may lack the base, and even the ID. */
  private List<Object> fingerprint;

  /** What the vote file has beyond the base. */
  private StateDelta delta = StateDelta.NONE;

  /** Whether the vote file exists and is known to be empty. */
  private boolean isClear;

  /** Whether the configuration file may lack something that is saved or was changed at run time. */
  private boolean isBehind;

  public ConfigFileStateStore(ConfigFile file) {
    this.file = file;
    this.votes = file.votes();
    this.saved = file.config().state();
    this.isBehind = file.hasRecoveredVotes();
    this.fingerprint = file.fingerprint();
  }

  public ConfigFile file() {
    return file;
  }

  /** Takes effect with the next requested save. */
  public void setLine(String directive, String value) {
    changed.put(directive, List.of(List.of(value)));
  }

  /** Takes effect with the next requested save; each user is a name followed by its ACL rules. */
  public void setUsers(List<List<String>> users) {
    changed.put("user", users);
  }

  @Override
  public void open() {
    synchronized (file) {
      file.keepRoom(true);
      if (!file.hasRecoveredVotes()) {
        rewritten(file.config().state());
      }
    }
  }

  @Override
  public void save(DurableState state, boolean isRequested) throws IOException {
    if (!isRequested && saveVotes(state)) {
      return;
    }
    synchronized (file) {
      if (wouldUndo(state)) {
        compact();
      }
      if (wouldUndo(state)) {
        throw new IOException("cannot empty " + votes + "; check the disk, and the file's mode");
      }
      try {
        rewrite(state);
      } catch (IOException e) {
        rewriteFailed();
        throw e;
      }
      synchronized (this) {
        saved = state;
        rewritten(state);
      }
    }
  }

  private synchronized boolean saveVotes(DurableState state) {
    Optional<StateDelta> next = base.flatMap(earlier -> StateDelta.between(earlier, state));
    if (next.isEmpty() || !file.fingerprint().equals(fingerprint)) {
      return false;
    }
    if (!next.get().equals(delta)) {
      isClear = false;
      try {
        votes.write(state.myId(), next.get());
      } catch (IOException e) {
        LOG.debug("cannot write {}, so the configuration is rewritten: {}", votes, IoReason.of(e));
        base = Optional.empty(); // The slot may hold anything now.
        return false;
      }
      delta = next.get();
      isBehind = true;
    }
    saved = state;
    return true;
  }

  /**
   * Whether a restart could apply the vote file to this state and change it, as it would change a
   * master that was removed and added again.
   */
  private synchronized boolean wouldUndo(DurableState state) {
    return !isClear && votes.exists() && StateDelta.lowersEpoch(saved, state);
  }

  /**
   * The file may have been replaced all the same. Saves now rewrite it until that succeeds, or one
   * without changes would report a broken disk as repaired.
   */
  private synchronized void rewriteFailed() {
    base = Optional.empty();
    isBehind = true;
  }

  @Override
  public synchronized boolean needsCompaction() {
    return isBehind;
  }

  @Override
  public void compact() throws IOException {
    synchronized (file) {
      DurableState state = saved();
      rewrite(state);
      rewritten(state);
    }
  }

  private synchronized DurableState saved() {
    return saved;
  }

  private void rewrite(DurableState state) throws IOException {
    SaveResult result = file.save(state, Map.copyOf(changed));
    if (!result.isSaved()) {
      throw new IOException(result.toString());
    }
  }

  /** The configuration file has this state, so the vote file is emptied unless it has more. */
  private synchronized void rewritten(DurableState state) {
    fingerprint = file.fingerprint();
    isBehind = !state.equals(saved);
    if (isBehind) {
      return;
    }
    base = Optional.empty();
    try {
      if (!file.canUseVoteFile()) {
        votes.delete();
        return;
      }
      if (!isClear) {
        votes.clear();
      }
      isClear = true;
      delta = StateDelta.NONE;
      base = Optional.of(state);
    } catch (IOException e) {
      LOG.debug("cannot empty {}, so votes rewrite the configuration: {}", votes, IoReason.of(e));
    }
  }

  /** Leaves a configuration file with the whole state, as Redis Sentinel would. */
  @Override
  public void close() {
    synchronized (file) {
      try {
        if (needsCompaction() || file.isViewUnsaved()) {
          compact();
        }
        votes.delete();
      } catch (IOException e) {
        LOG.warn(
            "{}. Keep {}: the next start reads the latest votes from it", e.getMessage(), votes);
      }
      file.keepRoom(false);
    }
  }
}
