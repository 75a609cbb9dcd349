package io.sentinelha.core.config;

import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.AtomicFile.StepFailed;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.ConfigLint;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes a supervisor's files through {@link AtomicFile}, with two fallbacks: a bind-mounted file
 * is overwritten in place, and a full disk is bridged with reserved space.
 */
final class StateWriter {

  private static final Set<Step> NEED_SPACE = EnumSet.of(Step.CREATE, Step.WRITE, Step.SYNC);

  private final FileOps files;
  private @Nullable DiskSpaceReserve reserve;

  StateWriter(FileOps files) {
    this.files = files;
  }

  /** Releases the current reserve and uses the given one, or none. */
  void reserve(@Nullable DiskSpaceReserve next) {
    if (reserve != null) {
      reserve.release();
    }
    reserve = next;
  }

  void replace(Path file, byte[] content) throws StepFailed {
    AtomicFile target = new AtomicFile(files, file, ConfigLint.hasSecrets(content));
    DiskSpaceReserve space = reserve != null && reserve.isFor(file) ? reserve : null;
    try {
      target.replace(content);
    } catch (StepFailed e) {
      if (files.isMountPoint(file)) {
        target.overwrite(content);
        return;
      }
      Path placeholder =
          space == null || !NEED_SPACE.contains(e.step) ? null : space.write(content);
      if (placeholder == null) {
        throw e;
      }
      target.replaceWith(placeholder);
    }
    if (space != null) {
      space.refill(content.length);
    }
  }
}
