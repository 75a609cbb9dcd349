package io.sentinelha.resp.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces a file so that a crash leaves either the complete old or the complete new content: write
 * a temporary file, fsync it, rename it, and fsync the directory.
 *
 * <p>An existing file keeps its mode and, where permitted, its owner and group. A new file gets
 * mode 0600, because it may contain passwords.
 *
 * @param file must not be a symbolic link, or the link itself is replaced
 * @param isPrivate whether the content has data or a secret, so that only the owner and the group
 *     keep their permissions
 */
public record AtomicFile(FileOps files, Path file, boolean isPrivate) {

  public AtomicFile(FileOps files, Path file) {
    this(files, file, false);
  }

  static final String TEMPORARY = ".tmp-";

  /** The steps of a save, in order. */
  public enum Step {
    READ("reading the current file"),
    CHECK("validating the new content"),
    CREATE("creating a temporary file"),
    WRITE("writing the temporary file"),
    MODE("setting the temporary file's mode"),
    SYNC("syncing the temporary file"),
    RENAME("renaming the temporary file"),
    SYNC_DIRECTORY("syncing the directory"),
    DELETE("deleting the file");

    public final String description;

    Step(String description) {
      this.description = description;
    }
  }

  /** Identifies the step and the file of a failed save. The cause is the original exception. */
  public static final class StepFailed extends Exception {
    private static final long serialVersionUID = 1L;

    public final Step step;
    public final transient Path file;
    public final IOException error;

    public StepFailed(Step step, Path file, IOException error) {
      super(error);
      this.step = step;
      this.file = file;
      this.error = error;
    }
  }

  private interface Action {
    void run() throws IOException;
  }

  /** Replaces a file on the real disk. A symbolic link is kept and its target is replaced. */
  public static void save(Path file, byte[] content) throws IOException {
    save(file, content, false);
  }

  /** The same; see {@link #isPrivate}. */
  public static void save(Path file, byte[] content, boolean isPrivate) throws IOException {
    Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    AtomicFile atomic = new AtomicFile(FileOps.DISK, target, isPrivate);
    atomic.deleteLeftovers();
    try {
      atomic.replace(content);
    } catch (StepFailed e) {
      throw e.error;
    }
  }

  /** Durably renames a temporary file that the caller has written and synced. */
  public static void commit(Path temporary, Path target) throws IOException {
    try {
      new AtomicFile(FileOps.DISK, target).rename(temporary);
    } catch (StepFailed e) {
      throw e.error;
    }
  }

  public void replace(byte[] content) throws StepFailed {
    Path temporary;
    try {
      temporary = files.createTemporary(file);
    } catch (IOException e) {
      throw new StepFailed(Step.CREATE, file, e);
    }
    try {
      run(Step.WRITE, () -> files.write(temporary, content));
    } catch (StepFailed e) {
      deleteQuietly(temporary);
      throw e;
    }
    replaceWith(temporary);
  }

  /** Replaces the file with a temporary file that already has the new content. */
  public void replaceWith(Path temporary) throws StepFailed {
    try {
      run(Step.MODE, () -> files.copyAttributes(temporary, file));
      if (isPrivate) {
        run(Step.MODE, () -> files.hideFromOthers(temporary));
      }
      run(Step.SYNC, () -> files.sync(temporary));
      rename(temporary);
    } catch (StepFailed e) {
      deleteQuietly(temporary);
      throw e;
    }
  }

  private void rename(Path temporary) throws StepFailed {
    run(Step.RENAME, () -> files.rename(temporary, file));
    syncDirectory();
  }

  /**
   * Overwrites a text file in place, which is not atomic but is the only way to change a bind
   * mount. Shorter content is padded with empty lines, so that a single write suffices.
   */
  public void overwrite(byte[] content) throws StepFailed {
    int length;
    try {
      length = Math.toIntExact(Files.size(file));
    } catch (IOException e) {
      throw new StepFailed(Step.READ, file, e);
    }
    byte[] padded = Arrays.copyOf(content, Math.max(length, content.length));
    Arrays.fill(padded, content.length, padded.length, (byte) '\n');
    run(Step.WRITE, () -> files.overwrite(file, padded));
    run(Step.SYNC, () -> files.sync(file));
  }

  /** Durably deletes the file if it exists. */
  public void delete() throws StepFailed {
    if (Files.exists(file)) {
      run(Step.DELETE, () -> files.delete(file));
      syncDirectory();
    }
  }

  /**
   * Deletes the temporary files of writers that were killed. Those with this process's own pid
   * count too, because a restarted container reuses the pid.
   */
  public void deleteLeftovers() {
    Pattern name =
        Pattern.compile(Pattern.quote(file.getFileName() + TEMPORARY) + "([0-9]{1,18})-.*");
    try (Stream<Path> siblings = Files.list(file.resolveSibling(""))) {
      for (Path sibling : siblings.toList()) {
        Matcher matcher = name.matcher(sibling.getFileName().toString());
        if (matcher.matches() && !isOtherLiveProcess(Long.parseLong(matcher.group(1)))) {
          deleteQuietly(sibling);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      return; // Leftovers are harmless, and the save itself reports an unusable directory.
    }
  }

  private static boolean isOtherLiveProcess(long pid) {
    return pid != ProcessHandle.current().pid() && ProcessHandle.of(pid).isPresent();
  }

  private void syncDirectory() throws StepFailed {
    run(Step.SYNC_DIRECTORY, () -> files.syncDirectory(file.resolveSibling("")));
  }

  private void run(Step step, Action action) throws StepFailed {
    try {
      action.run();
    } catch (IOException e) {
      throw new StepFailed(step, file, e);
    }
  }

  private void deleteQuietly(Path temporary) {
    try {
      files.delete(temporary);
    } catch (IOException e) {
      return; // A later deleteLeftovers tries again.
    }
  }
}
