package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.resp.lines.IoReason;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVersion;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An RDB file that is read several times. It stays open, so a new backup that takes its name does
 * not affect a restore. Every failure is a {@link CommandFailedException} that names the file.
 */
final class BackupFile implements AutoCloseable {

  /** Receives a part of the file. */
  @FunctionalInterface
  interface Sink {
    void accept(byte[] bytes, int from, int length) throws IOException;
  }

  static final String BY_FILES = "see \"Restore by files\" in the manual's backup.md";

  private static final int WINDOW = 256 << 10;

  /** What "redis-cli --rdb -" leaves after the checksum. */
  private static final int TRANSFER_MARK = 40;

  private final String name;
  private final FileChannel channel;
  private final long size;
  private final Optional<String> original;
  private final ByteBuffer window = ByteBuffer.allocate(WINDOW).limit(0);
  private long windowStart;
  private long lastRead;

  BackupFile(String name, FileChannel channel) throws IOException {
    this(name, channel, Optional.empty());
  }

  BackupFile(String name, FileChannel channel, Optional<String> original) throws IOException {
    this.original = original;
    this.name = name;
    this.channel = channel;
    this.size = channel.size();
  }

  byte[] header() {
    return read(0, (int) Math.min(size, RdbVersion.HEADER_BYTES));
  }

  String name() {
    return name;
  }

  /** Describes the operator's input, if this is only a snapshot that was made from it. */
  Optional<String> original() {
    return original;
  }

  long size() {
    return size;
  }

  /** Starts a pass over the keys. */
  RdbScanner scan() {
    byte[] header = header();
    if (!RdbVersion.hasSignature(header) || header.length < RdbVersion.HEADER_BYTES) {
      throw new CommandFailedException(
          unknownFormat(name, header) + (size == 0 ? ": it is empty" : ""));
    }
    try {
      return new RdbScanner(RdbInput.of(from(0), size));
    } catch (IOException e) {
      throw damaged("it begins with " + TextValidator.printable(new String(header, ISO_8859_1)));
    }
  }

  static String unknownFormat(String name, byte[] header) {
    return RdbVersion.isCompressedStream(header)
        ? "%s is %s; or %s".formatted(name, RdbVersion.COMPRESSED_STREAM, BY_FILES)
        : name + " is neither an RDB file nor an append-only file";
  }

  /** A scanner that has read only the fields before the first key; empty if those are damaged. */
  Optional<RdbScanner> auxiliaryFields() {
    try {
      RdbScanner scanner = new RdbScanner(RdbInput.of(from(0), size));
      scanner.readHeader();
      return Optional.of(scanner);
    } catch (IOException e) {
      return Optional.empty(); // A pass reports the damage.
    }
  }

  /** Returns the next key of a pass, or null at the end of an intact file. */
  RdbScanner.@Nullable Key next(RdbScanner scanner) {
    try {
      RdbScanner.Key key = scanner.next();
      if (key == null) {
        requireEnd(scanner.offset());
      }
      return key;
    } catch (RdbScanner.UnsupportedContentException e) {
      throw new CommandFailedException(
          "%s contains %s, which this release cannot restore; %s"
              .formatted(name, e.getMessage(), BY_FILES));
    } catch (IOException e) {
      throw damaged(IoReason.of(e));
    }
  }

  private void requireEnd(long offset) {
    long rest = size - offset;
    boolean isMark =
        rest == TRANSFER_MARK
            && new String(read(offset, TRANSFER_MARK), ISO_8859_1).matches("\\p{XDigit}+");
    if (rest > 0 && !isMark) {
      throw new CommandFailedException(
          "%s has %s after the end of its snapshot. It may be damaged, or two files in one"
              .formatted(name, Amounts.bytes(rest)));
    }
  }

  CommandFailedException damaged(String why) {
    return new CommandFailedException(
        name + " is damaged or truncated: " + why + ". Use another copy of the backup");
  }

  byte[] read(long start, int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      int from = moveWindow(start + bytes.position());
      bytes.put(window.array(), from, Math.min(bytes.remaining(), window.limit() - from));
    }
    return bytes.array();
  }

  /** A stream of its own, which other reads do not disturb. */
  InputStream from(long start) {
    return new InputStream() {
      private long offset = start;

      @Override
      public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int from, int length) {
        try {
          int count = channel.read(ByteBuffer.wrap(into, from, length), offset);
          offset += Math.max(0, count);
          lastRead = offset;
          return count;
        } catch (IOException e) {
          throw new CommandFailedException(name + " " + IoReason.unreadable(e));
        }
      }

      /* GZIPInputStream looks for a further member only if this is positive. */
      @Override
      public int available() {
        return (int) Math.min(Integer.MAX_VALUE, size - offset);
      }
    };
  }

  /** Where a stream has last read, as a measure of progress. */
  long lastRead() {
    return lastRead;
  }

  /** Passes on a range in parts, so that a value of any size needs no memory. */
  void copy(long start, long end, Sink sink) throws IOException {
    for (long at = start; at < end; ) {
      int from = moveWindow(at);
      int length = (int) Math.min(end - at, window.limit() - from);
      sink.accept(window.array(), from, length);
      at += length;
    }
  }

  /** Returns the index in the window of the byte at this offset. */
  private int moveWindow(long offset) {
    if (offset < windowStart || offset >= windowStart + window.limit()) {
      try {
        windowStart = offset;
        if (channel.read(window.clear(), offset) <= 0) {
          throw new EOFException("it became shorter");
        }
        window.flip();
      } catch (IOException e) {
        throw new CommandFailedException(name + " " + IoReason.unreadable(e));
      }
    }
    return (int) (offset - windowStart);
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      assert !channel.isOpen(); // Nothing that was written is needed any more.
    }
  }
}
