package io.sentinelha.resp.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.lines.ConfigLines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The file system calls behind {@link AtomicFile}. Tests override them to inject failures. */
public class FileOps {

  public static final FileOps DISK = new FileOps();

  private static final int MAX_LINKS = 40;
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
  private static final int MOUNT_POINT_FIELD = 4;
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  private static final Set<PosixFilePermission> OWNER_AND_GROUP =
      PosixFilePermissions.fromString("rw-r-----");

  /** Parsed JSON takes several times the size of its text. */
  private static final int STATE_HEAP_DIVISOR = 16;

  /** Reads a file with saved state. */
  public byte[] read(Path file) throws IOException {
    return BoundedFiles.withinHeap(file, STATE_HEAP_DIVISOR);
  }

  /** Reads a configuration file; see {@link ConfigLines#read}. */
  public List<String> readLines(Path file) throws IOException {
    return ConfigLines.read(file);
  }

  public boolean isWritable(Path path) {
    return Files.isWritable(path);
  }

  /** Whether the file itself is a bind mount, which a rename cannot replace. Linux only. */
  public boolean isMountPoint(Path file) {
    try {
      String name = file.toRealPath().toString().replace("\\", "\\134").replace(" ", "\\040");
      return new String(Files.readAllBytes(MOUNTS), UTF_8)
          .lines()
          .anyMatch(line -> line.split(" ", -1)[MOUNT_POINT_FIELD].equals(name));
    } catch (IOException e) {
      return false; // The file does not exist, or this is not Linux.
    }
  }

  public boolean isReadableByAll(Path path) {
    try {
      return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // Only used for a warning; reading the file reports the error.
    }
  }

  /** Follows a chain of symbolic links, whose final target need not exist. */
  public Path followLinks(Path path) throws IOException {
    Path at = path;
    for (int links = 0; Files.isSymbolicLink(at); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemLoopException(path.toString());
      }
      at = at.resolveSibling(Files.readSymbolicLink(at));
    }
    return at;
  }

  /** Creates an empty {@code <file>.tmp-<pid>-<random>} with mode 0600. */
  public Path createTemporary(Path file) throws IOException {
    String suffix =
        ProcessHandle.current().pid()
            + "-"
            + Long.toHexString(ThreadLocalRandom.current().nextLong());
    Path temporary = file.resolveSibling(file.getFileName() + AtomicFile.TEMPORARY + suffix);
    return isPosix(file)
        ? Files.createFile(temporary, PosixFilePermissions.asFileAttribute(OWNER_ONLY))
        : Files.createFile(temporary);
  }

  /** Opens a file. If that creates it, only its owner and its group may read it. */
  public static FileChannel openUnshared(Path file, OpenOption... options) throws IOException {
    return isPosix(file)
        ? FileChannel.open(
            file, Set.of(options), PosixFilePermissions.asFileAttribute(OWNER_AND_GROUP))
        : FileChannel.open(file, options);
  }

  /** Whether the lock on the whole file was free. It lasts until the channel is closed. */
  public static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /** Takes away the permissions of everyone but the owner and the group. */
  public void hideFromOthers(Path file) throws IOException {
    if (isReadableByAll(file)) {
      Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(file));
      mode.removeAll(PosixFilePermissions.fromString("------rwx"));
      Files.setPosixFilePermissions(file, mode);
    }
  }

  public void write(Path file, byte[] content) throws IOException {
    Files.write(file, content, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
  }

  /** Writes in place without truncating first, so that no new disk space is needed. */
  public void overwrite(Path file, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer rest = ByteBuffer.wrap(content);
      while (rest.hasRemaining()) {
        channel.write(rest);
      }
      channel.truncate(content.length);
    }
  }

  /** Overwrites a part of an existing file, and returns when the data are on the disk. */
  public void writeDurably(Path file, long position, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer rest = ByteBuffer.wrap(content);
      while (rest.hasRemaining()) {
        channel.write(rest, position + rest.position());
      }
      channel.force(false);
    }
  }

  /** Copies the mode of the original and, where permitted, its owner and group. */
  public void copyAttributes(Path file, Path original) throws IOException {
    if (!isPosix(file) || !Files.exists(original)) {
      return;
    }
    copyOwner(file, original);
    Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(original));
  }

  /** Uses numeric IDs: looking up names could wait for a directory service, and delay a vote. */
  private static void copyOwner(Path file, Path original) {
    try {
      for (String id : List.of("unix:gid", "unix:uid")) {
        Object wanted = Files.getAttribute(original, id);
        if (!wanted.equals(Files.getAttribute(file, id))) {
          Files.setAttribute(file, id, wanted, LinkOption.NOFOLLOW_LINKS);
        }
      }
    } catch (IOException e) {
      return; // Only root may change the owner. Content and mode are what matters.
    }
  }

  public void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Makes the renames and new files in a directory durable. */
  public void syncDirectory(Path directory) throws IOException {
    sync(directory);
  }

  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
