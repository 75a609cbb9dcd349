package io.sentinelha.core.recorder;

import io.sentinelha.resp.file.FileOps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of numbered segment files. Before it starts a segment, it deletes enough of the
 * oldest ones to stay within the size limit.
 */
final class SegmentDirectory implements AutoCloseable {

  private static final Pattern NAME = Pattern.compile("segment-\\d{8,18}\\.rec");
  private static final String LOCK = "recorder.lock";

  private record Segment(Path file, long size) {}

  private final Path directory;
  private final long bound;
  private final long segmentBound;
  private final FileChannel lockFile;
  private final Deque<Segment> closed = new ArrayDeque<>();
  private long next = 1;
  private @Nullable FileChannel current;
  private Path currentFile;

  private SegmentDirectory(Path directory, long bound, long segmentBound, FileChannel lockFile) {
    this.directory = directory;
    this.currentFile = directory;
    this.bound = bound;
    this.segmentBound = segmentBound;
    this.lockFile = lockFile;
  }

  /** Creates the directory if necessary, and locks it. */
  static SegmentDirectory open(Path directory, long bound, long segmentBound) throws IOException {
    try {
      create(directory);
      FileChannel lockFile = lock(directory.resolve(LOCK));
      SegmentDirectory made = new SegmentDirectory(directory, bound, segmentBound, lockFile);
      for (Path file : list(directory)) {
        made.closed.add(new Segment(file, Files.size(file)));
        made.next = number(file) + 1;
      }
      return made;
    } catch (FileSystemException e) {
      throw new IOException(
          "%s: cannot record there (%s); --record needs a directory that this user can write or create"
              .formatted(directory, reason(e)),
          e);
    }
  }

  private static void create(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      try {
        Files.createDirectories(directory, mode(directory, "rwx------"));
      } catch (FileAlreadyExistsException e) {
        throw new FileSystemException(directory.toString(), null, "is not a directory");
      }
    }
  }

  private static FileChannel lock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            mode(file, "rw-------"));
    if (!FileOps.tryLock(channel)) {
      channel.close();
      throw new IOException(
          file.getParent() + ": another supervisor records into it; give each its own directory");
    }
    return channel;
  }

  private static FileAttribute<?>[] mode(Path near, String permissions) {
    return near.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  static String reason(FileSystemException e) {
    return Optional.ofNullable(e.getReason())
        .orElseGet(() -> e.getClass().getSimpleName().replace("Exception", ""));
  }

  /** The segment files, oldest first. */
  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
          .sorted((a, b) -> Long.compare(number(a), number(b)))
          .toList();
    }
  }

  static long number(Path file) {
    return Long.parseLong(file.getFileName().toString().replaceAll("\\D", ""));
  }

  /** Starts a new segment file. */
  void begin() throws IOException {
    closeCurrent();
    long total = closed.stream().mapToLong(Segment::size).sum();
    while (!closed.isEmpty() && total + segmentBound > bound) {
      Segment oldest = closed.remove();
      Files.deleteIfExists(oldest.file);
      total -= oldest.size;
    }
    currentFile = directory.resolve(String.format("segment-%08d.rec", next));
    next++;
    current =
        FileChannel.open(
            currentFile,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            mode(currentFile, "rw-------"));
  }

  /** Appends without fsync, so the data survive a crash of the process but not of the machine. */
  void write(byte[] bytes) throws IOException {
    if (current == null) {
      throw new IllegalStateException("no segment was begun");
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      current.write(buffer);
    }
  }

  /** The current segment file, or the directory if there is none. */
  Path file() {
    return currentFile;
  }

  private void closeCurrent() throws IOException {
    if (current != null) {
      closed.add(new Segment(currentFile, current.size()));
      current.close();
      current = null;
    }
  }

  @Override
  public void close() throws IOException {
    closeCurrent();
    lockFile.close();
  }
}
