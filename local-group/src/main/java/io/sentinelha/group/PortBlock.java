package io.sentinelha.group;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A port range reserved for this process by a file lock, which the OS releases at exit. It keeps
 * parallel test runs of one user from taking the port of each other's stopped servers.
 *
 * @param lowest the first of the block's {@link #SIZE} ports
 * @param lock holds the lock while it is open
 */
record PortBlock(int lowest, FileChannel lock) {

  static final int SIZE = 500;

  private static final int LOWEST = 11_000;
  private static final int BLOCKS = 38;

  /** Claims a free block, or throws IllegalStateException if none is left. */
  static PortBlock claim() {
    return claim(
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "sentinel-ha-ports-" + System.getProperty("user.name")));
  }

  static PortBlock claim(Path directory) {
    int first = (int) (ProcessHandle.current().pid() % BLOCKS);
    try {
      Files.createDirectories(directory);
      for (int i = 0; i < BLOCKS; i++) {
        int lowest = LOWEST + (first + i) % BLOCKS * SIZE;
        FileChannel claim = FileChannel.open(directory.resolve(lowest + ".lock"), CREATE, WRITE);
        if (tryLock(claim)) {
          return new PortBlock(lowest, claim);
        }
        claim.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("no ports can be claimed in " + directory, e);
    }
    throw new IllegalStateException(
        "all " + BLOCKS + " blocks of ports are claimed by other processes, see " + directory);
  }

  private static boolean tryLock(FileChannel claim) throws IOException {
    try {
      return claim.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // This process has it already.
    }
  }
}
