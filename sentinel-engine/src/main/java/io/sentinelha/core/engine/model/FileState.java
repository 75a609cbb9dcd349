package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.AofState;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.FileSettings;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.ServerSetting;
import io.sentinelha.quorum.stock.Server;
import java.util.List;
import java.util.Optional;

/**
 * Whether a stock server's append-only file has all its writes. It does only after a rewrite that
 * began after the last full sync, or attempt at one. Other rewrites do no harm, but INFO reports
 * both alike.
 */
public final class FileState {

  /** What a file lacks, and what ends that. */
  public enum Defect {
    NONE,
    /** A sync has stopped the file, and broken off. It must be turned on again. */
    STOPPED,
    /** It has the data from before a sync, until the server's own rewrite succeeds. */
    OUTDATED,
    /** It may lack the writes during a sync, and the server starts no rewrite. */
    GAP
  }

  /** When the settings were last requested. */
  public long askedAt = EngineTime.NEVER;

  /** Paces the commands that repair the file or its settings. */
  public final RetryBackoff retry = new RetryBackoff();

  private FileSettings settings = FileSettings.NONE;
  private boolean refusesReading;
  private boolean refusesCorrections;
  private boolean refusesRepair;

  private AofState last = AofState.NONE;
  private Optional<AofState.Content> content = Optional.empty();
  private boolean isOn;
  private boolean isSyncing;
  private boolean awaitsOwnRewrite;
  private boolean lacksRewrite;
  private boolean hasBegunRewrite;

  /** It stays set when the setting is turned off, which closes no gap. */
  private boolean hadDualChannel;

  void processSeen() {
    connectionRenewed();
    settings = FileSettings.NONE;
    refusesReading = false;
    refusesCorrections = false;
    refusesRepair = false;
    last = AofState.NONE;
    content = Optional.empty();
    lacksRewrite = false;
    hadDualChannel = false;
  }

  void connectionRenewed() {
    askedAt = EngineTime.NEVER;
    retry.reset();
  }

  void reported(NodeInfo info) {
    AofState aof = info.keyStats().aof();
    if (isSyncing || info.isSyncing() || aof.mayHaveSyncedSince(last)) {
      awaitsOwnRewrite = true;
      lacksRewrite |= aof.mayEverHaveSynced();
      hasBegunRewrite = false;
    } else {
      hasBegunRewrite |= aof.rewrites() > last.rewrites();
    }
    isOn = info.keyStats().isAppendOnly();
    isSyncing = info.isSyncing();
    last = aof;
    if (aof.isRewriting()) {
      hasBegunRewrite = true;
    } else if (isOn) {
      awaitsOwnRewrite = false;
      lacksRewrite &= !hasBegunRewrite || aof.hasFailed();
    }
    content = isOn ? Optional.of(aof.content()) : content;
    hadDualChannel = settings.hasDualChannel() || (hadDualChannel && lacksRewrite);
    refusesRepair &= !aof.isRewriting() && defect() != Defect.NONE;
  }

  /** The server has reported its settings; empty if it has refused. */
  public void settingsRead(Optional<FileSettings> found) {
    boolean wereWrong = !corrections().isEmpty();
    refusesReading = found.isEmpty();
    settings = found.orElse(FileSettings.NONE);
    refusesCorrections = wereWrong && !corrections().isEmpty();
    hadDualChannel |= settings.hasDualChannel();
  }

  public void repairAnswered(boolean isRefused) {
    refusesRepair = isRefused;
  }

  /** {@link Defect#NONE} also if the file is not meant to survive a crash. */
  public Defect defect() {
    if (!settings.syncsEveryWrite()) {
      return Defect.NONE;
    }
    if (!isOn) {
      return Defect.STOPPED;
    }
    if (awaitsOwnRewrite) {
      return Defect.OUTDATED;
    }
    return hadDualChannel && lacksRewrite ? Defect.GAP : Defect.NONE;
  }

  /** Whether it is on, and has replaced the file from before the last full sync. */
  boolean isRewritten() {
    return isOn && !awaitsOwnRewrite;
  }

  public List<ServerSetting> corrections() {
    return settings.corrections();
  }

  /** A file that the supervisors may not repair is neither trusted nor awaited. */
  public Server.File state() {
    if (defect() != Defect.NONE && !refusesRepair) {
      return last.hasFailed() ? Server.File.FAILING : Server.File.REWRITING;
    }
    return settings.syncsEveryWrite() && defect() == Defect.NONE && corrections().isEmpty()
        ? Server.File.COMPLETE
        : Server.File.PARTIAL;
  }

  /** Whether the file is meant to survive a crash, but would not yet. */
  public boolean awaitsRewrite() {
    return state() == Server.File.REWRITING || isFailing();
  }

  public boolean isFailing() {
    return state() == Server.File.FAILING;
  }

  /** What the process has found on its disk. INFO does not show that while the file is stopped. */
  public AofState.Content content() {
    return content.orElse(
        settings.syncsEveryWrite() ? AofState.Content.BASE_ONLY : AofState.Content.NO_FILE);
  }

  /** The command whose refusal keeps the supervisors from trusting the file. */
  public Optional<String> refusedCommand() {
    if (refusesReading && content.isPresent()) {
      return Optional.of("CONFIG GET");
    }
    if (refusesCorrections || (refusesRepair && defect() == Defect.STOPPED)) {
      return Optional.of("CONFIG SET");
    }
    return Optional.of("BGREWRITEAOF").filter(any -> refusesRepair && defect() == Defect.GAP);
  }
}
