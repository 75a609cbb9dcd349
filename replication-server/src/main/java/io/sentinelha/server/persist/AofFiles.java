package io.sentinelha.server.persist;

import io.sentinelha.resp.file.FileOps;
import io.sentinelha.server.persist.file.AofManifest;
import io.sentinelha.server.persist.file.AofManifest.Part;
import io.sentinelha.server.persist.file.AtomicFileOutput;
import io.sentinelha.server.persist.file.StaleTempFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the files of a multi-part AOF and their manifest, using Redis's file names. */
final class AofFiles {

  private static final Logger log = LoggerFactory.getLogger(AofFiles.class);

  private final PersistenceSettings settings;
  private final Executor helper;
  private AofManifest manifest = AofManifest.EMPTY;

  AofFiles(PersistenceSettings settings, Executor helper) {
    this.settings = settings;
    this.helper = helper;
  }

  AofManifest manifest() {
    return manifest;
  }

  Path path(String name) {
    return settings.appendDirectory().resolve(name);
  }

  private Path manifestFile() {
    return path(settings.appendName.value() + ".manifest");
  }

  /** Reads the manifest. A single-file AOF from before Redis 7 becomes the base file. */
  void read() throws IOException {
    manifest = AofManifest.read(manifestFile());
    Path old = settings.directory().resolve(settings.appendName.value());
    Path target = path(settings.appendName.value());
    Part base = new Part(settings.appendName.value(), 1, 'b');
    AofManifest upgraded = AofManifest.EMPTY.withBase(base, List.of());
    // Redis writes the manifest first, and may have crashed before moving the file.
    boolean upgradeStarted = manifest.equals(upgraded) && !Files.exists(target);
    if ((manifest.isEmpty() || upgradeStarted) && Files.isRegularFile(old)) {
      log.info("{} is being converted to the base file of a multi-part AOF", old);
      createDirectory();
      if (!Files.exists(target)) {
        Files.createLink(target, old);
      }
      FileOps.DISK.syncDirectory(settings.appendDirectory());
      write(upgraded);
      Files.delete(old);
      FileOps.DISK.syncDirectory(settings.directory());
    }
  }

  void createDirectory() throws IOException {
    if (!Files.isDirectory(settings.appendDirectory())) {
      Files.createDirectory(settings.appendDirectory());
      FileOps.DISK.syncDirectory(settings.directory());
    }
  }

  /** Replaces the manifest atomically. */
  void write(AofManifest next) throws IOException {
    AtomicFileOutput.write(manifestFile(), next.bytes());
    manifest = next;
  }

  /** Names the next incremental file, without adding it to the manifest. */
  Part nextIncrement() {
    long sequence = manifest.incrementSequence() + 1;
    return new Part(settings.appendName.value() + "." + sequence + ".incr.aof", sequence, 'i');
  }

  Part nextBase(boolean isRdb) {
    long sequence = manifest.baseSequence() + 1;
    String ending = isRdb ? ".base.rdb" : ".base.aof";
    return new Part(settings.appendName.value() + "." + sequence + ending, sequence, 'b');
  }

  Path temporaryBase() {
    return path(StaleTempFiles.newName("temp-rewriteaof-", ".aof"));
  }

  Path temporaryIncrement() {
    return path("temp-" + settings.appendName.value() + ".incr");
  }

  /** Deletes the obsolete files, which the manifest marks as history. */
  void deleteHistory() throws IOException {
    if (manifest.history().isEmpty()) {
      return;
    }
    List<Part> history = manifest.history();
    write(manifest.withoutHistory());
    // Deleting large files is slow.
    helper.execute(() -> history.forEach(part -> StaleTempFiles.discard(path(part.name()))));
  }

  /** The size of a file, or 0 if it does not exist. */
  long size(String name) throws IOException {
    Path file = path(name);
    return Files.exists(file) ? Files.size(file) : 0;
  }

  /** The total size of the base and incremental files. */
  long size() throws IOException {
    long size = 0;
    for (Part part : manifest.parts()) {
      size += size(part.name());
    }
    return size;
  }
}
