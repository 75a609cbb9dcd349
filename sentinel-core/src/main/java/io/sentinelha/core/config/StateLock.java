package io.sentinelha.core.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second supervisor from using the same state, and with it the same ID. Where locks are not
 * available, the supervisor runs without one.
 */
final class StateLock {

  static final String SUFFIX = ".lock";

  private static final Logger LOG = LoggerFactory.getLogger(StateLock.class);
  private static final long RETRY_MILLIS = 50;

  /** POSIX locks belong to the process, so they do not exclude embedded supervisors. */
  private static final Map<Path, StateLock> HELD = new ConcurrentHashMap<>();

  private final Path file;
  private final boolean isOwnFile;
  private volatile @Nullable FileChannel channel;

  /**
   * @param isOwnFile whether the file exists only for the lock
   */
  StateLock(Path file, boolean isOwnFile) {
    this.file = file.toAbsolutePath().normalize();
    this.isOwnFile = isOwnFile;
  }

  /** Returns false if another supervisor still has the lock after the wait. */
  boolean acquire(Duration wait) {
    if (HELD.putIfAbsent(file, this) != null) {
      return false;
    }
    long deadline = System.nanoTime() + wait.toNanos();
    try {
      while (!tryLock()) {
        if (System.nanoTime() - deadline >= 0) {
          HELD.remove(file);
          return false;
        }
        Thread.sleep(RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }

  private boolean tryLock() {
    try {
      FileChannel opened =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      channel = opened;
      if (opened.tryLock() == null) {
        close();
        return false;
      }
    } catch (IOException e) {
      LOG.debug("cannot lock {}: {}", file, e.toString());
    }
    return true;
  }

  /** The descriptor through which this process has locked a file. The caller must not close it. */
  static @Nullable FileChannel channelOf(Path file) {
    StateLock lock = HELD.get(file.toAbsolutePath().normalize());
    FileChannel held = lock == null ? null : lock.channel;
    return held != null && held.isOpen() ? held : null;
  }

  void release() {
    try {
      if (isOwnFile) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.debug("cannot delete {}: {}", file, e.toString());
    }
    close();
    HELD.remove(file);
  }

  private void close() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      LOG.debug("cannot close {}: {}", file, e.toString());
    }
    channel = null;
  }
}
