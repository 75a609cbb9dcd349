package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * The compressed formats that a restore reads. The JDK has gzip; for the others, it runs their own
 * programs as tar does, because only those read every variant.
 */
enum Compression {
  GZIP("\\x1f\\x8b"),
  /** A file of pzstd begins with a skippable frame. */
  ZSTD("\\x28\\xb5\\x2f\\xfd|[\\x50-\\x5f]\\x2a\\x4d\\x18"),
  XZ("\\xfd7zXZ"),
  BZIP2("BZh"),
  LZ4("\\x04\\x22\\x4d\\x18");

  private static final int BUFFER = 64 << 10;

  private final String signature;

  Compression(String signature) {
    this.signature = signature;
  }

  static Optional<Compression> of(byte[] header) {
    String start = new String(header, ISO_8859_1);
    return Arrays.stream(values())
        .filter(format -> start.matches("(?s)(" + format.signature + ").*"))
        .findFirst();
  }

  /** Returns a temporary file with the content. */
  FileChannel decompress(BackupFile file, Consumer<byte[]> check, PrintWriter err) {
    try {
      if (this != GZIP) {
        return runProgram(file, check, err);
      }
      try (InputStream content = new GZIPInputStream(file.from(0), BUFFER)) {
        return TemporarySpace.copyOf(content, "decompressing", check, err);
      }
    } catch (IOException e) {
      throw file.damaged(IoReason.of(e));
    }
  }

  private FileChannel runProgram(BackupFile file, Consumer<byte[]> check, PrintWriter err)
      throws IOException {
    String program = name().toLowerCase(Locale.ROOT);
    Process process;
    try {
      process = new ProcessBuilder(program, "-d", "-c").start();
    } catch (IOException e) {
      throw new CommandFailedException(
          ("%s is compressed with %s, and that program is not installed here. Install it, or run"
                  + " it elsewhere: %s -d -c FILE | sentinel restore NAME -")
              .formatted(file.name(), program, program));
    }
    try {
      Thread feeder = new Thread(() -> feed(file, process), "decompress");
      feeder.setDaemon(true);
      feeder.start();
      FileChannel content =
          TemporarySpace.copyOf(process.getInputStream(), "decompressing", check, err);
      String complaint = new String(process.getErrorStream().readAllBytes(), UTF_8).strip();
      if (process.onExit().join().exitValue() != 0) {
        content.close();
        throw new CommandFailedException(
            "%s cannot be decompressed: %s. Use another copy, or decompress it yourself"
                .formatted(file.name(), TextValidator.visible(complaint)));
      }
      return content;
    } finally {
      process.destroy();
    }
  }

  private static void feed(BackupFile file, Process process) {
    try (OutputStream input = process.getOutputStream()) {
      file.from(0).transferTo(input);
    } catch (IOException | CommandFailedException e) {
      return; // The program has failed, or reports its input as truncated.
    }
  }
}
