package io.sentinelha.cli.backup;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;

/** The place for inputs that a restore cannot read several times as they are. */
final class TemporarySpace {

  static final String PREFIX = "sentinel-restore";

  private static final int CHUNK = 256 << 10;

  private TemporarySpace() {}

  static Path directory() {
    return Path.of(
        Optional.ofNullable(System.getenv("TMPDIR")).orElse(System.getProperty("java.io.tmpdir")));
  }

  /**
   * Copies to a file without a name, which ends with the process.
   *
   * @param check sees the start of a long input before anything is written, and may throw
   * @throws IOException if the input fails
   */
  static FileChannel copyOf(InputStream in, String label, Consumer<byte[]> check, PrintWriter err)
      throws IOException {
    byte[] chunk = new byte[CHUNK];
    int count = in.readNBytes(chunk, 0, CHUNK);
    if (count == CHUNK) {
      check.accept(chunk);
    }
    FileChannel copy = create();
    try (ProgressBar bar = ProgressBar.of(err, label, ProgressBar.UNKNOWN_TOTAL)) {
      for (long total = 0; count >= 0; count = in.read(chunk)) {
        write(copy, chunk, count);
        total += count;
        bar.update(total);
      }
      return copy;
    } catch (IOException | CommandFailedException e) {
      copy.close();
      throw e;
    }
  }

  private static FileChannel create() {
    try {
      return FileChannel.open(
          FileOps.DISK.createTemporary(directory().resolve(PREFIX)),
          StandardOpenOption.READ,
          StandardOpenOption.WRITE,
          StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private static void write(FileChannel copy, byte[] chunk, int count) {
    try {
      Channels.newOutputStream(copy).write(chunk, 0, count);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  static CommandFailedException unusable(IOException e) {
    return new CommandFailedException(
        "cannot copy the input to %s (%s): set TMPDIR to a directory with enough space"
            .formatted(directory(), IoReason.of(e)));
  }
}
