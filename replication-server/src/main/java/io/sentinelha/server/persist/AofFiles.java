package io.sentinelha.server.persist;

import io.sentinelha.server.persist.file.Manifest;
import io.sentinelha.server.persist.file.NewFile;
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
  private Manifest manifest = Manifest.EMPTY;
  private long temporaries;

  AofFiles(PersistenceSettings settings, Executor helper) {
    this.settings = settings;
    this.helper = helper;
  }

  Manifest manifest() {
    return manifest;
  }

  Path path(String name) {
    return settings.appendFolder().resolve(name);
  }

  private Path manifestFile() {
    return path(settings.appendName.value() + ".manifest");
  }

  /** Reads the manifest. A single-file AOF from before Redis 7 becomes the base file. */
  void read() throws IOException {
    manifest = Manifest.read(manifestFile());
    Path old = settings.folder().resolve(settings.appendName.value());
    Path target = path(settings.appendName.value());
    Manifest.Part base = new Manifest.Part(settings.appendName.value(), 1, 'b');
    Manifest upgraded = Manifest.EMPTY.withBase(base, List.of());
    // Redis writes the manifest first, and may have crashed before moving the file.
    boolean isBegun = manifest.equals(upgraded) && !Files.exists(target);
    if ((manifest.isEmpty() || isBegun) && Files.isRegularFile(old)) {
      log.info("{} is being converted to the base file of a multi-part AOF", old);
      makeFolder();
      if (!Files.exists(target)) {
        Files.createLink(target, old);
      }
      NewFile.syncFolder(settings.appendFolder());
      write(upgraded);
      Files.delete(old);
      NewFile.syncFolder(settings.folder());
    }
  }

  void makeFolder() throws IOException {
    if (!Files.isDirectory(settings.appendFolder())) {
      Files.createDirectory(settings.appendFolder());
      NewFile.syncFolder(settings.folder());
    }
  }

  /** Replaces the manifest atomically. */
  void write(Manifest next) throws IOException {
    String name = settings.appendName.value() + ".manifest";
    NewFile.write(path("temp-" + name), manifestFile(), next.bytes());
    manifest = next;
  }

  /** Names the next incremental file, without adding it to the manifest. */
  Manifest.Part nextIncrement() {
    long sequence = manifest.incrementSequence() + 1;
    return new Manifest.Part(
        settings.appendName.value() + "." + sequence + ".incr.aof", sequence, 'i');
  }

  Manifest.Part nextBase(boolean isDump) {
    long sequence = manifest.baseSequence() + 1;
    String ending = isDump ? ".base.rdb" : ".base.aof";
    return new Manifest.Part(settings.appendName.value() + "." + sequence + ending, sequence, 'b');
  }

  Path temporaryBase() {
    // Use a unique name: the file of a cancelled rewrite may not be deleted yet.
    return path("temp-rewriteaof-" + ProcessHandle.current().pid() + "-" + ++temporaries + ".aof");
  }

  Path temporaryIncrement() {
    return path("temp-" + settings.appendName.value() + ".incr");
  }

  /** Deletes the obsolete files, which the manifest marks as history. */
  void deleteHistory() throws IOException {
    if (manifest.history().isEmpty()) {
      return;
    }
    List<Manifest.Part> history = manifest.history();
    write(manifest.withoutHistory());
    helper.execute(() -> history.forEach(this::delete)); // Deleting large files is slow.
  }

  private void delete(Manifest.Part part) {
    try {
      Files.deleteIfExists(path(part.name()));
    } catch (IOException e) {
      log.warn("{} cannot be deleted: {}", path(part.name()), e.toString());
    }
  }

  /** The size of a file, or 0 if it does not exist. */
  long size(String name) throws IOException {
    Path file = path(name);
    return Files.exists(file) ? Files.size(file) : 0;
  }

  /** The total size of the base and incremental files. */
  long size() throws IOException {
    long size = 0;
    if (manifest.base() != null) {
      size += size(manifest.base().name());
    }
    for (Manifest.Part part : manifest.increments()) {
      size += size(part.name());
    }
    return size;
  }
}
