package io.sentinelha.core.sim;

import io.sentinelha.core.engine.ModuleErrors;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The statistics by which a stock server's INFO shows failed commands, and full syncs. */
final class SimulatedStats {

  /** Empty without a module. */
  String moduleVersion = "";

  private long unexpectedErrors;
  private long moduleFailures;
  private long errorReplies;
  private long failuresInFile;
  private long changesAtSave;
  private long backlogStart;

  /** {@code unexpected_error_replies} */
  long unexpectedErrors() {
    return unexpectedErrors;
  }

  /** The model has one module command. */
  ModuleErrors moduleErrors(boolean withFailedCalls) {
    if (moduleVersion.isEmpty()) {
      return ModuleErrors.NO_MODULES;
    }
    Map<String, Long> calls =
        moduleFailures == 0 ? Map.of() : Map.of("bf.add@" + moduleVersion, moduleFailures);
    return new ModuleErrors(
        errorReplies, Optional.of(calls).filter(_ -> withFailedCalls || errorReplies == 0));
  }

  void commandSkipped() {
    unexpectedErrors++;
    errorReplies++;
  }

  void moduleCommandFailed(boolean isFromMaster) {
    moduleFailures++;
    errorReplies++;
    unexpectedErrors += isFromMaster ? 1 : 0;
  }

  /** The module has replicated its failed command, so the append-only file has it too. */
  void failureLogged() {
    failuresInFile++;
  }

  /** CONFIG RESETSTAT */
  void reset() {
    unexpectedErrors = 0;
    moduleFailures = 0;
    errorReplies = 0;
  }

  /** With a save point, FLUSHALL writes a snapshot. */
  void saved(Dataset data) {
    changesAtSave = data.changes();
  }

  long changesSinceSave(Dataset data) {
    return data.changes() - changesAtSave;
  }

  /** Commands from a file count as errors, but not as failed calls. */
  void started(Dataset data, boolean replaysFile) {
    long replayed = replaysFile ? failuresInFile : 0;
    reset();
    loaded(data);
    failuresInFile = replayed;
    unexpectedErrors = replayed;
    errorReplies = replayed;
  }

  void loaded(Dataset data) {
    changesAtSave = 0;
    failuresInFile = 0;
    backlogStart = data.offset() + 1;
  }

  /** A replica creates its backlog with its first link, and again in each full sync. */
  OptionalLong backlogStart(boolean wasLinked) {
    return wasLinked ? OptionalLong.of(backlogStart) : OptionalLong.empty();
  }
}
