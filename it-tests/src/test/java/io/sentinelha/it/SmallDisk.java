package io.sentinelha.it;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A tiny tmpfs that a test can fill completely, to simulate a full disk. */
public final class SmallDisk {

  private static final String NEEDS =
      "this test fills a file system of its own: it needs root and the right to mount a tmpfs";
  private static final int PAGE = 4_096;

  private final Path directory;
  private final Path filler;
  private final int pages;
  private boolean isMounted;

  /**
   * @param directory the mount point; created if missing
   */
  public SmallDisk(Path directory) {
    this(directory, 16);
  }

  public SmallDisk(Path directory, int pages) {
    this.pages = pages;
    this.directory = directory;
    this.filler = directory.resolve("filler");
  }

  /**
   * Mounts the file system.
   *
   * @throws AssertionError if the test lacks the right to mount
   */
  public void mount() throws IOException {
    Files.createDirectories(directory);
    try {
      CheckedCommand.run(
          directory,
          "mount",
          "-t",
          "tmpfs",
          "-o",
          "size=" + pages * PAGE,
          "tmpfs",
          directory.toString());
      isMounted = true;
    } catch (IOException e) {
      throw new AssertionError(NEEDS + ": " + e.getMessage(), e);
    }
  }

  public Path directory() {
    return directory;
  }

  /** Like {@link #fill}, but also takes the space that a supervisor reserves for its state. */
  public void fillAll() throws IOException {
    try (DirectoryStream<Path> kept = Files.newDirectoryStream(directory, "*.tmp-*")) {
      for (Path file : kept) {
        Files.deleteIfExists(file);
      }
    }
    fill();
  }

  /** Uses up all free space. */
  public void fill() throws IOException {
    try (OutputStream out = Files.newOutputStream(filler)) {
      while (true) {
        out.write(new byte[PAGE]);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space left")) {
        throw e;
      }
    }
  }

  public void free() throws IOException {
    Files.delete(filler);
  }

  /** Call after every process that uses the file system has exited. */
  public void unmount() throws IOException {
    if (isMounted) {
      CheckedCommand.run(CheckedCommand.ROOT, "umount", directory.toString());
    }
  }
}
