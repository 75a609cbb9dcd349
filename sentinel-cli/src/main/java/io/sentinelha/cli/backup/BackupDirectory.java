package io.sentinelha.cli.backup;

import io.sentinelha.cli.base.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups of one master in a directory, named after their time in UTC. */
record BackupDirectory(Path directory, String master) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

  Path fileFor(Instant time) {
    return directory.resolve(prefix() + TIME.format(time) + ".rdb");
  }

  private String prefix() {
    return URLEncoder.encode(master, StandardCharsets.UTF_8) + "-";
  }

  /** The oldest first. */
  private List<Path> backups() {
    Pattern name = Pattern.compile(Pattern.quote(prefix()) + "\\d{8}-\\d{6}\\.rdb");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> name.matcher("" + file.getFileName()).matches())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new CommandFailedException(
          TextValidator.visible(directory + " " + IoReason.unreadable(e)));
    }
  }

  Optional<Path> newest() {
    return backups().stream().reduce((older, newer) -> newer);
  }

  /** The backup that was just made stays, even if the clock was once ahead. */
  void keep(int count, Path made) {
    List<Path> others = backups().stream().filter(file -> !file.equals(made)).toList();
    for (Path file : others.subList(0, Math.max(0, others.size() - (count - 1)))) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        throw new CommandFailedException(
            TextValidator.visible(
                "the backup is complete, but %s cannot be deleted: %s"
                    .formatted(file, IoReason.of(e))));
      }
    }
  }
}
