package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.InterruptHook;
import io.sentinelha.cli.client.SelfCommandLine;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.server.persist.file.AofManifest;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes a snapshot of an append-only file, by letting a bundled server load a copy. Sending the
 * file's commands to the master would not do: a running server expires keys between them, and a
 * failover would repeat some.
 *
 * @param isForValkey selects the format of hash fields that expire
 * @param awaitsScripts whether a script in the file may run for any time
 */
record AofConversion(
    boolean isForValkey, boolean awaitsScripts, Optional<AofCut> cut, PrintWriter err) {

  /** Copies an append-only file into a server's directory. */
  @FunctionalInterface
  private interface Copy {
    void into(Path directory) throws IOException;
  }

  private static final String DEFAULT_NAME = "appendonly.aof";
  private static final String STEPS =
      "Let the server that wrote it make a snapshot, and restore that; see \"Append-only files\""
          + " in the manual's backup.md";

  private static final String REPAIR =
      "Use another copy if you have one. Otherwise repair a copy, which drops every write after the"
          + " damage, and restore that";

  /** A pipe has no path. */
  BackupFile ofFile(BackupFile file, Optional<Path> path) throws IOException {
    String description = describe(file.name(), "file", file.size(), path.stream().toList());
    FileChannel snapshot =
        convert(
            file.name(), directory -> Files.copy(file.from(0), directory.resolve(DEFAULT_NAME)));
    return new BackupFile(file.name(), snapshot, Optional.of(description));
  }

  BackupFile ofDirectory(String name, Path manifestFile) throws IOException {
    AofManifest manifest;
    try {
      manifest = AofManifest.read(manifestFile).withoutHistory();
    } catch (IOException e) {
      throw new CommandFailedException(
          "%s cannot be restored: %s".formatted(name, TextValidator.visible(IoReason.of(e))));
    }
    for (AofManifest.Part part : manifest.parts()) {
      if (!Files.isReadable(manifestFile.resolveSibling(part.name()))) {
        throw new CommandFailedException(
            "%s is incomplete: its manifest lists %s, which is missing or cannot be read. Use another copy"
                .formatted(name, TextValidator.quoted(part.name())));
      }
    }
    List<Path> files =
        manifest.parts().stream().map(part -> manifestFile.resolveSibling(part.name())).toList();
    String description =
        describe(
            name,
            "directory",
            files.stream().mapToLong(file -> file.toFile().length()).sum(),
            files);
    FileChannel snapshot =
        convert(
            name,
            directory -> {
              Path parts = Files.createDirectory(directory.resolve("appendonlydir"));
              for (AofManifest.Part part : manifest.parts()) {
                try (var in = Files.newInputStream(manifestFile.resolveSibling(part.name()))) {
                  Files.copy(in, parts.resolve(part.name())); // Without a read-only mode.
                }
              }
              Files.write(parts.resolve(DEFAULT_NAME + RestoreSource.MANIFEST), manifest.bytes());
              if (cut.isPresent()) {
                err.println(
                    cut.get()
                        .apply(
                            manifest.increments().stream()
                                .map(part -> parts.resolve(part.name()))
                                .toList()));
              }
            });
    return new BackupFile(name, snapshot, Optional.of(description));
  }

  private static String describe(String name, String kind, long bytes, List<Path> files) {
    String modified =
        files.stream()
            .map(file -> file.toFile().lastModified())
            .max(Long::compare)
            .map(millis -> ", last modified or copied " + Instant.ofEpochSecond(millis / 1_000))
            .orElse("");
    return "%s: %s, append-only %s%s, without a checksum"
        .formatted(name, Amounts.bytes(bytes), kind, modified);
  }

  private FileChannel convert(String name, Copy copy) {
    err.println("loading the append-only file " + name + " into a temporary server");
    err.flush();
    try {
      Path directory = Files.createTempDirectory(TemporarySpace.directory(), TemporarySpace.PREFIX);
      InterruptHook hook = InterruptHook.install(() -> delete(directory.toFile()));
      try {
        copy.into(directory);
        load(name, directory);
        return FileChannel.open(directory.resolve("dump.rdb"));
      } finally {
        hook.remove();
        delete(directory.toFile());
      }
    } catch (IOException e) {
      throw TemporarySpace.unusable(e);
    }
  }

  /** A process of its own gives the memory back, and cannot take this one down. */
  private void load(String name, Path directory) throws IOException {
    List<String> command = new ArrayList<>(SelfCommandLine.command());
    command.set(command.size() - 1, AofConverter.class.getName());
    command.add(isForValkey ? "valkey" : "redis");
    command.add(Boolean.toString(awaitsScripts));
    Process server =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    List<String> log =
        new String(server.getInputStream().readAllBytes(), UTF_8)
            .lines()
            .map(line -> TextValidator.visible(line.replace(directory + File.separator, "")))
            .toList();
    if (server.onExit().join().exitValue() != 0) {
      boolean isDamaged = log.stream().anyMatch(line -> line.contains("redis-check-aof"));
      throw new CommandFailedException(
          "nothing was changed, because the bundled server cannot load %s:\n  %s\n%s"
              .formatted(name, String.join("\n  ", log), isDamaged ? REPAIR : STEPS));
    }
    log.stream().filter(line -> line.startsWith(AofConverter.WARNING)).forEach(err::println);
  }

  private static void delete(File file) {
    File[] children = file.listFiles();
    for (File child : children == null ? new File[0] : children) {
      delete(child);
    }
    file.delete();
  }
}
