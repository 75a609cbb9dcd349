package io.sentinelha.cli.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Chooses where Netty unpacks its native libraries, which systemd notification, syslog, TCP
 * keepalive settings and fast TLS need. A library cannot be loaded from a file system mounted
 * noexec.
 */
public final class NativeLibraryDirectory {

  private static final String PROPERTY = "io.netty.native.workdir";

  private NativeLibraryDirectory() {}

  /** Call before Netty is used. Netty deletes the file as soon as it is loaded. */
  public static void choose() {
    if (System.getProperty(PROPERTY) != null) {
      return;
    }
    Stream.of(
            System.getProperty("java.io.tmpdir"),
            System.getenv("RUNTIME_DIRECTORY"),
            System.getenv("STATE_DIRECTORY"),
            System.getProperty("user.dir"))
        .filter(Objects::nonNull)
        .filter(NativeLibraryDirectory::allowsExecution)
        .findFirst()
        .ifPresent(directory -> System.setProperty(PROPERTY, directory));
  }

  private static boolean allowsExecution(String directory) {
    try {
      // Not createTempFile, whose SecureRandom would slow down the start.
      Path probe = Files.createFile(Path.of(directory, ".sentinel-probe-" + System.nanoTime()));
      try {
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }
}
