package io.sentinelha.bench.support;

import io.sentinelha.group.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Temporary directories for the files and logs of benchmarked servers. */
public final class RunDirectories {

  private static final List<Path> CREATED = new CopyOnWriteArrayList<>();

  private RunDirectories() {}

  public static Path create(String name) throws IOException {
    Path directory = Files.createTempDirectory(name);
    CREATED.add(directory);
    return directory;
  }

  /** Splits a command line. A relative program becomes absolute, since it runs elsewhere. */
  public static List<String> command(String line) {
    String[] words = line.split(" ");
    words[0] = program(words[0]);
    return List.of(words);
  }

  /** Makes a relative path absolute, and leaves a bare name to the PATH. */
  public static String program(String name) {
    return name.indexOf('/') > 0 ? Path.of(name).toAbsolutePath().toString() : name;
  }

  /** Deletes the directories after a successful run, and otherwise prints their paths. */
  public static void end(boolean succeeded) {
    for (Path directory : CREATED) {
      if (succeeded) {
        new ScratchDirectory(directory).close();
      } else {
        System.err.println("bench: the logs are in " + directory);
      }
    }
  }
}
