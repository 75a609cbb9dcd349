package io.sentinelha.core.sim;

import java.util.OptionalLong;

/** The statistics by which a stock server's INFO shows failed commands, and full syncs. */
final class SimulatedStats {

  private long unexpectedErrors;
  private long moduleFailures;
  private long changesAtSave;
  private long backlogStart;

  /** {@code unexpected_error_replies} */
  long unexpectedErrors() {
    return unexpectedErrors;
  }

  /** The {@code failed_calls} of the one module command in the model. */
  long moduleFailures() {
    return moduleFailures;
  }

  void commandSkipped() {
    unexpectedErrors++;
  }

  void moduleCommandFailed(boolean isFromMaster) {
    moduleFailures++;
    unexpectedErrors += isFromMaster ? 1 : 0;
  }

  /** CONFIG RESETSTAT */
  void reset() {
    unexpectedErrors = 0;
    moduleFailures = 0;
  }

  /** With a save point, FLUSHALL writes a snapshot. */
  void saved(Dataset data) {
    changesAtSave = data.changes();
  }

  long changesSinceSave(Dataset data) {
    return data.changes() - changesAtSave;
  }

  void started(Dataset data) {
    reset();
    loaded(data);
  }

  void loaded(Dataset data) {
    changesAtSave = 0;
    backlogStart = data.offset() + 1;
  }

  /** A replica creates its backlog with its first link, and again in each full sync. */
  OptionalLong backlogStart(boolean wasLinked) {
    return wasLinked ? OptionalLong.of(backlogStart) : OptionalLong.empty();
  }
}
