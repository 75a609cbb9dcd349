package io.sentinelha.cli.control;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigTokens;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The files that a Redis or Valkey server would load, according to its configuration. */
record DataFiles(Map<String, String> directives) {

  private static final int MAX_INCLUDE_DEPTH = 8;

  static DataFiles of(Path config) {
    DataFiles files = new DataFiles(new HashMap<>());
    files.read(config, 0);
    return files;
  }

  private void read(Path file, int depth) {
    try {
      for (String line : ConfigLines.read(file)) {
        List<String> tokens =
            ConfigTokens.split(line).orElse(List.of()).stream()
                .map(ConfigTokens::toAnyText)
                .toList();
        if (tokens.size() < 2) {
          continue;
        }
        String name = tokens.get(0).toLowerCase(Locale.ROOT);
        if (name.equals("include") && depth < MAX_INCLUDE_DEPTH) {
          for (Path included : matching(directory().resolve(tokens.get(1)))) {
            read(included, depth + 1);
          }
        }
        directives.put(name, tokens.get(1));
      }
    } catch (IOException e) {
      throw new CommandFailedException(file + " " + IoReason.unreadable(e));
    }
  }

  /** Redis allows wildcards in the name of an included file, and a pattern that matches nothing. */
  private static List<Path> matching(Path pattern) throws IOException {
    List<Path> files = new ArrayList<>();
    Path parent = pattern.toAbsolutePath().getParent();
    if (parent != null && Files.isDirectory(parent)) {
      try (var found = Files.newDirectoryStream(parent, "" + pattern.getFileName())) {
        found.forEach(files::add);
      }
    }
    files.sort(null);
    return files;
  }

  private Path directory() {
    return Path.of(directives.getOrDefault("dir", "."));
  }

  /**
   * With an append-only file, the server ignores a snapshot. Without save points, a snapshot is
   * only what its last full sync has left.
   */
  boolean exist() {
    return directives.getOrDefault("appendonly", "no").equalsIgnoreCase("yes")
        ? has("appenddirname", "appendonlydir") || has("appendfilename", "appendonly.aof")
        : !"".equals(directives.get("save")) && has("dbfilename", "dump.rdb");
  }

  private boolean has(String directive, String standard) {
    return Files.exists(directory().resolve(directives.getOrDefault(directive, standard)));
  }
}
