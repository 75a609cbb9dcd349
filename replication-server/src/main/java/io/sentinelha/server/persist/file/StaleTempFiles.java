package io.sentinelha.server.persist.file;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names temporary RDB and AOF files, and deletes those that a killed server left behind. */
public final class StaleTempFiles {

  private static final Logger log = LoggerFactory.getLogger(StaleTempFiles.class);
  private static final Pattern NAME =
      Pattern.compile("temp-(?:rewriteaof-|master-|repl-)?(\\d{1,10})-\\d+\\.(?:rdb|aof)");

  private static final AtomicLong SEQUENCE = new AtomicLong();

  private StaleTempFiles() {}

  /** A unique name, because the file of a cancelled snapshot may not be deleted yet. */
  public static String newName(String prefix, String extension) {
    return prefix + ProcessHandle.current().pid() + "-" + SEQUENCE.incrementAndGet() + extension;
  }

  /** Deletes the files whose PID is no longer running, or has been reused by this process. */
  public static void delete(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "temp-*")) {
      for (Path file : files) {
        Matcher matcher = NAME.matcher(String.valueOf(file.getFileName()));
        if (matcher.matches() && isDead(Long.parseLong(matcher.group(1)))) {
          log.info("Deleting incomplete temporary file {}", file);
          Files.deleteIfExists(file);
        }
      }
    }
  }

  private static boolean isDead(long pid) {
    return pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty();
  }

  /** Deletes a file that is no longer needed, if it exists. A failure is only logged. */
  public static void discard(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.warn("{} cannot be removed: {}", file, e.toString());
    }
  }
}
