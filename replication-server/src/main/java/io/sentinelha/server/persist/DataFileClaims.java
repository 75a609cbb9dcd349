package io.sentinelha.server.persist;

import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps two servers from writing the same data file, of which each would load the other's keys at
 * its next start. A claim is a lock on a file beside it, and so ends with the process.
 */
final class DataFileClaims {

  private final PersistenceSettings settings;
  private final Map<Path, FileChannel> held = new HashMap<>();
  private boolean hasBegun;

  DataFileClaims(PersistenceSettings settings) {
    this.settings = settings;
  }

  /** Claims the files that the settings use now. Others are claimed when they are first written. */
  void begin() throws IOException {
    hasBegun = true;
    if (!settings.save.points().isEmpty()) {
      claimSnapshot();
    }
    if (settings.appendOnly.value()) {
      claimAppendOnlyFile();
    }
  }

  void claimSnapshot() throws IOException {
    claim(settings.rdbFileName.value(), settings.rdbFile(), "dbfilename");
  }

  void claimAppendOnlyFile() throws IOException {
    String name = settings.appendDirectory.value() + "." + settings.appendName.value();
    claim(name, settings.appendDirectory(), "appenddirname");
  }

  private void claim(String name, Path file, String directive) throws IOException {
    Path directory = Path.of(settings.dir.value());
    Path lock = directory.resolve("." + name + ".lock");
    if (!hasBegun || held.containsKey(lock) || !Files.isWritable(directory)) {
      return;
    }
    FileChannel channel =
        FileOps.openUnshared(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!FileOps.tryLock(channel)) {
      channel.close();
      throw new IOException(
          file
              + ": another running server writes this file. Give this one its own dir or "
              + directive);
    }
    held.put(lock, channel);
  }

  void release() {
    for (FileChannel channel : held.values()) {
      try {
        channel.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    held.clear();
  }
}
