package io.sentinelha.server.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.server.replication.DiskState.Inode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Runs a server's file operations one at a time, and reports the state before each of them. */
final class DiskRecorder {

  interface FileOperation<T> {
    T run() throws IOException;
  }

  private final Path root;
  private final DiskState state;
  private final BiConsumer<String, DiskState> beforeOperation;
  private volatile CompletableFuture<Boolean> rewriteMayEnd =
      CompletableFuture.completedFuture(true);

  /** Files that the initial state lacks are recorded from their first use on. */
  DiskRecorder(Path root, DiskState initial, BiConsumer<String, DiskState> beforeOperation) {
    this.root = root;
    this.state = initial.copy();
    this.beforeOperation = beforeOperation;
  }

  /** The directory to give to the server. */
  Path directory() {
    return new RecordingFileSystem(this).wrap(root);
  }

  synchronized DiskState state() {
    return state.copy();
  }

  /** Makes an AOF rewrite wait before it syncs its base file. */
  void holdRewrites() {
    rewriteMayEnd = new CompletableFuture<>();
  }

  void releaseRewrites() {
    rewriteMayEnd.complete(true);
  }

  synchronized FileChannel open(Path path, Set<? extends OpenOption> options) throws IOException {
    boolean writes = options.contains(StandardOpenOption.WRITE);
    if (writes) {
      report("open", root.relativize(path));
    }
    FileChannel real = FileChannel.open(path, options);
    Inode inode = state.open(root.relativize(path), Files.isDirectory(path));
    if (writes) {
      readContent(inode);
    }
    return new RecordingChannel(real, inode, this);
  }

  synchronized <T> T write(Inode file, FileOperation<T> operation) throws IOException {
    state.pathOf(file).ifPresent(path -> report("write", path));
    T result = operation.run();
    readContent(file);
    return result;
  }

  private void readContent(Inode file) throws IOException {
    Optional<Path> path = state.pathOf(file);
    if (path.isPresent()) {
      state.write(file, Files.readString(root.resolve(path.get()), ISO_8859_1));
    }
  }

  void sync(Inode inode) {
    if (state().pathOf(inode).filter(p -> p.toString().contains("temp-rewriteaof")).isPresent()) {
      rewriteMayEnd.join();
    }
    synchronized (this) {
      state.pathOf(inode).ifPresent(path -> report("sync", path));
      state.sync(inode);
    }
  }

  synchronized void createDirectory(Path path) throws IOException {
    Files.createDirectory(path);
    report("create", root.relativize(path));
    state.open(root.relativize(path), true);
  }

  synchronized void rename(Path from, Path to, CopyOption... options) throws IOException {
    report("rename to", root.relativize(to));
    Files.move(from, to, options);
    state.rename(root.relativize(from), root.relativize(to));
  }

  synchronized void delete(Path path) throws IOException {
    report("delete", root.relativize(path));
    Files.delete(path);
    state.delete(root.relativize(path));
  }

  private void report(String operation, Path path) {
    beforeOperation.accept(operation + " ./" + path, state.copy());
  }
}
