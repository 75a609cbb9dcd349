package io.sentinelha.it.checker.commands;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.RuleViolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The backups and copies that the operator keeps for a restore, and other input files. */
final class OperatorFiles {

  static final String ZEROS = "zeros.gz";

  private final CheckedGroup group;
  private final Path directory;
  private final Path backups;

  OperatorFiles(CheckedGroup group, Path directory) throws IOException {
    this.group = group;
    this.directory = directory;
    this.backups = Files.createDirectory(directory.resolve(DataCommands.BACKUP_DIRECTORY));
    for (MonitorWithFile command : MonitorWithFile.values()) {
      Files.writeString(directory.resolve(command.file()), command.text(group.shape.logins()));
    }
    try (var zeros = new GZIPOutputStream(Files.newOutputStream(directory.resolve(ZEROS)))) {
      zeros.write(new byte[1 << 20]);
    }
  }

  /** Returns the file that a restore is to be given. */
  Path copy(SourceKind source, CheckedProcess master) throws IOException, InterruptedException {
    return switch (source) {
      case BACKUP -> throw new IllegalArgumentException("a command makes the backup");
      case LIVE_SNAPSHOT -> snapshot(master);
      case SNAPSHOT_COPY -> Files.copy(snapshot(master), directory.resolve("copy of dump.rdb"));
      case GZIP -> compressed(master, "gzip", ".gz");
      case ZSTD -> compressed(master, "zstd", ".zst");
      case AOF_DIRECTORY -> appendOnlyDirectory(master);
      case AOF_FILE -> appendOnlyFile(master);
      case AOF_BASE_FILE -> baseFile(master);
    };
  }

  private static Path snapshot(CheckedProcess master) throws IOException {
    master.call("SAVE");
    return master.directory.resolve("dump.rdb");
  }

  private Path compressed(CheckedProcess master, String program, String suffix) throws IOException {
    Files.copy(snapshot(master), directory.resolve("nightly.rdb"));
    CheckedCommand.run(directory, program, "-1", "nightly.rdb");
    return directory.resolve("nightly.rdb" + suffix);
  }

  private Path appendOnlyFile(CheckedProcess master) throws IOException, InterruptedException {
    master.call(group.shape.configCommand(), "SET", "aof-use-rdb-preamble", "no");
    group.rewriteAppendOnlyFile(master);
    master.call(group.shape.configCommand(), "SET", "aof-use-rdb-preamble", "yes");
    return Files.move(baseFile(master), directory.resolve("appendonly.aof"));
  }

  private Path baseFile(CheckedProcess master) throws IOException {
    return list(appendOnlyDirectory(master)).stream()
        .filter(file -> file.toString().contains(".base."))
        .findFirst()
        .orElseThrow();
  }

  /** Another name of the source, if the output of a restore recommends one. */
  Optional<Path> recommendedCopy(Path source, String output) throws IOException {
    return list(source.resolveSibling("")).stream()
        .filter(
            file -> file.toString().startsWith(source + ".") && output.contains(file.toString()))
        .findFirst();
  }

  private Path appendOnlyDirectory(CheckedProcess master) throws IOException {
    Path copy = Files.createDirectory(directory.resolve("appendonlydir"));
    for (Path file : list(master.directory.resolve("appendonlydir"))) {
      Files.copy(file, copy.resolve(file.getFileName()));
    }
    return copy;
  }

  /** Gives the first backup an earlier date, as if it were that of the night before. */
  Path adoptFirstBackup() throws IOException {
    List<Path> files = list(backups);
    if (files.size() != 1) {
      throw new RuleViolation("after one backup with --keep 1, the directory has " + files);
    }
    return Files.move(files.get(0), backups.resolve(GroupShape.MASTER + "-20200101-000000.rdb"));
  }

  private static List<Path> list(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.sorted().toList();
    }
  }
}
