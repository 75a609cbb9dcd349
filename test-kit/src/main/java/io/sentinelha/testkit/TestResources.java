package io.sentinelha.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Directories of test resources, such as the files that an earlier release has written. */
public final class TestResources {

  private TestResources() {}

  /**
   * Copies a directory, so that a test can change its files.
   *
   * @param target must not exist
   * @return the original
   */
  public static Path copy(String directory, Path target) throws IOException {
    Path source = Path.of("src/test/resources", directory);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return source;
  }
}
