package io.sentinelha.core.config;

import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import io.sentinelha.resp.lines.IoReason;
import java.nio.file.Path;

/** The outcome of saving a supervisor's state. */
public sealed interface SaveResult {

  default boolean isSaved() {
    return this instanceof Saved;
  }

  /** The state is durable: it survives a crash of the process or the host. */
  record Saved() implements SaveResult {}

  /**
   * The state may not be durable. No file is left half-written; after {@link Step#SYNC_DIRECTORY}
   * the file has been replaced, but a power failure could undo that.
   */
  record Failed(Step step, Path file, String cause) implements SaveResult {

    Failed(StepFailed failure) {
      this(failure.step, failure.file, IoReason.of(failure.error));
    }

    /** What the operator can do. */
    String remedy() {
      return switch (step) {
        case READ -> "the file must be readable, because it is rewritten line by line";
        case CHECK -> "the old file was kept; set a value that is valid in a configuration file";
        case WRITE, SYNC, SYNC_DIRECTORY -> "check the free space and the health of the disk";
        case CREATE, MODE, RENAME, DELETE ->
            "give the supervisor its own writable directory, or use --state-dir";
      };
    }

    @Override
    public String toString() {
      return "cannot save "
          + file
          + ": "
          + step.description
          + " failed ("
          + cause
          + "); "
          + remedy();
    }
  }
}
