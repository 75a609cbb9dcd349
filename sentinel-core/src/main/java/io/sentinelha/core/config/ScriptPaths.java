package io.sentinelha.core.config;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Checks the paths of notification and client-reconfig scripts. */
public final class ScriptPaths {

  private ScriptPaths() {}

  /**
   * Whether the path names a file that this process may execute.
   *
   * @param directory the base of a relative path
   */
  public static boolean canRun(Path directory, String path) {
    try {
      Path file = directory.resolve(path);
      return Files.isExecutable(file) && !Files.isDirectory(file);
    } catch (InvalidPathException e) {
      return false; // The path cannot be encoded in this process's locale.
    }
  }
}
