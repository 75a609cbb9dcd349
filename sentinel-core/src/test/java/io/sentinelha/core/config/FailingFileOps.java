package io.sentinelha.core.config;

import io.sentinelha.resp.file.AtomicFile.Step;
import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Injects a failure into one step of a save; a failing write leaves half of the content. An
 * observer runs around every step and can inspect what a crash would leave on disk.
 */
final class FailingFileOps extends FileOps {

  static final String REASON = "Input/output error";

  private final Runnable observer;
  private Step failing = Step.CHECK;
  private boolean writable = true;
  private boolean syncs = true;

  FailingFileOps(Runnable observer) {
    this.observer = observer;
  }

  /** Makes this step fail from now on. {@code CHECK} disables failures, as it does no I/O. */
  FailingFileOps failAt(Step step) {
    failing = step;
    return this;
  }

  FailingFileOps readOnly() {
    writable = false;
    return this;
  }

  /** Skips fsync, for speed. */
  FailingFileOps unsynced() {
    syncs = false;
    return this;
  }

  private void at(Step step, Path file) throws IOException {
    observer.run();
    if (step == failing) {
      throw new FileSystemException(file.toString(), null, REASON);
    }
  }

  @Override
  public byte[] read(Path file) throws IOException {
    at(Step.READ, file);
    return DISK.read(file);
  }

  @Override
  public List<String> readLines(Path file) throws IOException {
    at(Step.READ, file);
    return DISK.readLines(file);
  }

  @Override
  public void overwrite(Path file, byte[] content) throws IOException {
    at(Step.WRITE, file);
    DISK.overwrite(file, content);
  }

  /** A kill can leave any prefix, and a power loss the end without the start. */
  @Override
  public void writeDurably(Path file, long position, byte[] content) throws IOException {
    int half = content.length / 2;
    at(Step.SYNC, file);
    DISK.writeDurably(file, position + half, Arrays.copyOfRange(content, half, content.length));
    observer.run();
    DISK.writeDurably(file, position, Arrays.copyOf(content, Math.min(half, Long.BYTES)));
    observer.run();
    DISK.writeDurably(file, position, content);
    observer.run();
  }

  @Override
  public boolean isWritable(Path path) {
    return writable && DISK.isWritable(path);
  }

  @Override
  public Path createTemporary(Path file) throws IOException {
    at(Step.CREATE, file);
    return DISK.createTemporary(file);
  }

  @Override
  public void write(Path file, byte[] content) throws IOException {
    Files.write(file, Arrays.copyOf(content, content.length / 2));
    at(Step.WRITE, file);
    DISK.write(file, content);
    observer.run();
  }

  @Override
  public void copyAttributes(Path file, Path original) throws IOException {
    at(Step.MODE, file);
    DISK.copyAttributes(file, original);
  }

  @Override
  public void sync(Path file) throws IOException {
    at(Step.SYNC, file);
    if (syncs) {
      DISK.sync(file);
    }
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    at(Step.RENAME, to);
    DISK.rename(from, to);
    observer.run();
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    at(Step.SYNC_DIRECTORY, directory);
    if (syncs) {
      DISK.syncDirectory(directory);
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    at(Step.DELETE, file);
    DISK.delete(file);
  }
}
