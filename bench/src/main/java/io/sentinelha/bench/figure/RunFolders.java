package io.sentinelha.bench.figure;

import io.sentinelha.group.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Temporary directories for the files and logs of benchmarked servers. */
public final class RunFolders {

  private static final List<Path> MADE = new CopyOnWriteArrayList<>();

  private RunFolders() {}

  public static Path create(String name) throws IOException {
    Path folder = Files.createTempDirectory(name);
    MADE.add(folder);
    return folder;
  }

  /** Splits a command line. A relative program becomes absolute, since it runs elsewhere. */
  public static List<String> command(String line) {
    String[] words = line.split(" ");
    if (words[0].indexOf('/') > 0) {
      words[0] = Path.of(words[0]).toAbsolutePath().toString();
    }
    return List.of(words);
  }

  /** Deletes the directories after a successful run, and otherwise prints their paths. */
  public static void end(boolean wentWell) {
    for (Path folder : MADE) {
      if (wentWell) {
        new Scratch(folder).close();
      } else {
        System.err.println("bench: the logs are in " + folder);
      }
    }
  }
}
