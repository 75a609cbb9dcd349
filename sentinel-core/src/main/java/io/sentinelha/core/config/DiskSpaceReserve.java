package io.sentinelha.core.config;

import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves disk space for the next saves of one file, as placeholder files next to it, so that a
 * failover can be saved on a full disk. A failover needs a few saves, and each one frees the space
 * of the file that it replaces.
 */
final class DiskSpaceReserve {

  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceReserve.class);
  private static final int FILES = 4;
  private static final int MIN_SIZE = 4 << 10;

  private final FileOps files;
  private final Path file;
  private final Deque<Path> placeholders = new ArrayDeque<>();
  private int size;

  /** Reserves space for a file that currently has {@code length} bytes. */
  DiskSpaceReserve(FileOps files, Path file, int length) {
    this.files = files;
    this.file = file;
    refill(length);
  }

  boolean isFor(Path other) {
    return file.equals(other);
  }

  /** Tops up the reserve for content of this length plus a margin, as far as the disk allows. */
  void refill(int length) {
    int wanted = Math.max(MIN_SIZE, Integer.highestOneBit(Math.max(1, length)) * 4);
    if (wanted > size) {
      release();
      size = wanted;
    }
    placeholders.removeIf(
        placeholder -> !Files.exists(placeholder)); // A cleanup job may have deleted some.
    while (placeholders.size() < FILES) {
      Path next = null;
      try {
        next = files.createTemporary(file);
        files.write(next, new byte[size]);
        placeholders.add(next);
      } catch (IOException e) {
        LOG.debug("cannot reserve disk space for saving {}: {}", file, e.toString());
        if (next != null) {
          delete(next);
        }
        return;
      }
    }
  }

  /** Writes the content into a placeholder and returns its path, or null if that is impossible. */
  @Nullable Path write(byte[] content) {
    Path placeholder = placeholders.poll();
    if (placeholder == null || content.length > size) {
      return null;
    }
    try {
      files.overwrite(placeholder, content);
      return placeholder;
    } catch (IOException e) {
      delete(placeholder);
      return null;
    }
  }

  void release() {
    placeholders.forEach(this::delete);
    placeholders.clear();
  }

  private void delete(Path placeholder) {
    try {
      files.delete(placeholder);
    } catch (IOException e) {
      LOG.debug("{} cannot be deleted until the next start: {}", placeholder, e.toString());
    }
  }
}
