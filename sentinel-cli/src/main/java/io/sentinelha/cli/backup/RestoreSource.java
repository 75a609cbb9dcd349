package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns what the operator names into an RDB file: a file or a pipe, compressed or not, or an
 * append-only file or directory.
 *
 * @param acceptsPart whether one file of an append-only directory may stand for the whole
 */
record RestoreSource(String argument, AofConversion aof, boolean acceptsPart, PrintWriter err) {

  static final String MANIFEST = ".manifest";

  private static final String TAR_SIGNATURE = "ustar";
  private static final int TAR_SIGNATURE_AT = 257;

  BackupFile open() {
    try {
      Optional<Path> manifest = manifest();
      if (manifest.isPresent()) {
        return aof.ofDirectory(name(), manifest.get());
      }
      if (aof.cut().isPresent()) {
        throw new CommandFailedException(
            "nothing was changed: --before needs an append-only directory, as Redis 7.0 and later"
                + " write it, and "
                + name()
                + " is none");
      }
      BackupFile file = new BackupFile(name(), channel());
      Optional<Compression> compression = Compression.of(file.header());
      if (compression.isPresent()) {
        try (BackupFile compressed = file) {
          file =
              new BackupFile(
                  name(), compression.get().decompress(compressed, this::requireKnownStart, err));
        }
      }
      return asSnapshot(file);
    } catch (IOException e) {
      throw new CommandFailedException(name() + " " + IoReason.unreadable(e));
    }
  }

  private String name() {
    return argument.equals("-") ? "standard input" : TextValidator.visible(argument);
  }

  /** Present if the operator named an append-only directory, or its manifest. */
  private Optional<Path> manifest() throws IOException {
    Path path = Path.of(argument);
    if (argument.equals("-") || !Files.isDirectory(path)) {
      return Optional.of(path).filter(file -> argument.endsWith(MANIFEST) && Files.exists(file));
    }
    try (Stream<Path> files = Files.list(path)) {
      // A server writes the next manifest under the prefix temp-.
      List<Path> manifests =
          files
              .filter(file -> ("" + file.getFileName()).matches("(?!temp-).*\\" + MANIFEST))
              .toList();
      if (manifests.size() != 1) {
        throw new CommandFailedException(
            "%s is a directory with %s. Name an RDB file, an append-only directory, or its manifest"
                .formatted(name(), manifests.isEmpty() ? "no manifest" : "several manifests"));
      }
      return Optional.of(manifests.get(0));
    }
  }

  private FileChannel channel() throws IOException {
    if (argument.equals("-")) {
      return TemporarySpace.copyOf(System.in, "reading", this::requireKnownStart, err);
    }
    Path path = Path.of(argument);
    if (Files.isRegularFile(path)) {
      return FileChannel.open(path);
    }
    try (InputStream pipe = Files.newInputStream(path)) {
      return TemporarySpace.copyOf(pipe, "reading", this::requireKnownStart, err);
    }
  }

  private BackupFile asSnapshot(BackupFile file) throws IOException {
    boolean isReturned = false;
    try {
      requireWhole(file);
      if (isAppendOnlyFile(file)) {
        return aof.ofFile(
            file,
            Optional.of(Path.of(argument))
                .filter(path -> !argument.equals("-") && Files.isRegularFile(path)));
      }
      isReturned = true;
      return file;
    } finally {
      if (!isReturned) {
        file.close();
      }
    }
  }

  /** A wrong input must not fill the temporary directory first. */
  private void requireKnownStart(byte[] start) {
    byte[] header = Arrays.copyOf(start, RdbVersion.HEADER_BYTES);
    if (!RdbVersion.hasSignature(header)
        && !hasCommands(header)
        && Compression.of(header).isEmpty()) {
      requireNoArchive(new String(start, ISO_8859_1), false);
      throw new CommandFailedException(BackupFile.unknownFormat(name(), header));
    }
  }

  private void requireNoArchive(String start, boolean isSnapshot) {
    if (start.startsWith("PK")
        || (!isSnapshot && start.startsWith(TAR_SIGNATURE, TAR_SIGNATURE_AT))) {
      throw new CommandFailedException(
          name() + " is an archive. Unpack it, and name the RDB file or the append-only directory");
    }
  }

  private void requireWhole(BackupFile file) {
    String start = new String(file.read(0, (int) Math.min(file.size(), 512)), ISO_8859_1);
    boolean isSnapshot = RdbVersion.hasSignature(file.header());
    requireNoArchive(start, isSnapshot);
    // A replica may turn the file of a full sync into its base, so the mark alone is not enough.
    boolean isPart =
        start.startsWith("file ")
            || argument.matches(".*\\.\\d+\\.(base\\.(rdb|aof)|incr\\.aof)(\\.\\w+)?")
            || (isSnapshot && file.auxiliaryFields().filter(RdbScanner::isAofBase).isPresent());
    if (isPart && !acceptsPart) {
      throw new CommandFailedException(
          ("nothing was changed: %s is only one part of an append-only directory, and lacks the"
                  + " writes in the others. Name the whole directory instead. If the other files"
                  + " are lost, add --force")
              .formatted(name()));
    }
  }

  /** Before Redis 7.0, that is one file of commands, which may follow a snapshot. */
  private static boolean isAppendOnlyFile(BackupFile file) {
    if (RdbVersion.hasSignature(file.header())) {
      return file.auxiliaryFields().filter(RdbScanner::isAofPreamble).isPresent();
    }
    return hasCommands(file.header());
  }

  private static boolean hasCommands(byte[] header) {
    return new String(header, ISO_8859_1).matches("(?s)(\\*\\d|#TS:|#REPL).*");
  }
}
