package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.cli.client.Amounts;
import io.sentinelha.cli.client.Connection;
import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.ProgressBar;
import io.sentinelha.resp.RespValue;
import io.sentinelha.server.rdb.RdbInput;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.server.rdb.RdbVersion;
import io.sentinelha.server.rdb.coding.Crc64;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Receives the snapshot that follows SYNC, and copies it while it verifies it. The last bytes are
 * written only after the verification, so the output of a failed download is a truncated file that
 * no server loads.
 */
final class SnapshotDownload extends InputStream {

  /**
   * A verified snapshot.
   *
   * @param keys empty if the checksum is right, but this release cannot read the content
   */
  record Result(long bytes, Optional<Long> keys, Optional<RdbVersion> version) {}

  /** A server that prepares a snapshot sends a line break every second. */
  private static final int SILENCE_MILLIS = 120_000;

  private static final String MARK_PREFIX = "$EOF:";
  private static final int MAX_HEADER = 1_024;

  /** The end opcode and the checksum. */
  private static final int TRAILER = 1 + Long.BYTES;

  private final InputStream in;
  private final byte[] mark;
  private final long size;
  private final byte[] buffer = new byte[256 << 10];

  private OutputStream copy = OutputStream.nullOutputStream();
  private LongConsumer progress = bytes -> {};

  /** The buffer holds bytes for the reader from here to {@link #readable}. */
  private int position;

  private int readable;
  private int filled;
  private long received;
  private long checksum;
  private boolean isComplete;
  private Optional<RdbVersion> version = Optional.empty();

  private SnapshotDownload(InputStream in, byte[] mark, long size) {
    this.in = in;
    this.mark = mark;
    this.size = size;
  }

  /** Asks a node for a snapshot, and waits until it begins to arrive. */
  static SnapshotDownload request(NodeConnection node, Runnable onWait) throws IOException {
    node.call("REPLCONF", "capa", "eof"); // The node then needs no disk space.
    node.attempt("REPLCONF", "rdb-only", "1");
    Optional<String> valkey = node.info().server().valkeyVersion();
    if (valkey.isPresent()) { // Otherwise Valkey 9 uses a format without expiring hash fields.
      node.attempt("REPLCONF", "version", valkey.get());
    }
    node.output().write(Connection.encode(List.of("SYNC")));
    return begin(node.input(SILENCE_MILLIS), onWait);
  }

  static SnapshotDownload begin(InputStream in, Runnable onWait) throws IOException {
    String header = line(in);
    while (header.isEmpty()) {
      onWait.run();
      header = line(in);
    }
    if (header.startsWith("-")) {
      throw new ErrorReplyException(new RespValue.ErrorReply(header.substring(1)));
    }
    if (header.startsWith(MARK_PREFIX)) {
      byte[] mark = header.substring(MARK_PREFIX.length()).getBytes(ISO_8859_1);
      return new SnapshotDownload(in, mark, ProgressBar.UNKNOWN_TOTAL);
    }
    if (!header.matches("\\$\\d{1,18}")) {
      throw new IOException("unexpected reply to SYNC");
    }
    return new SnapshotDownload(in, new byte[0], Long.parseLong(header.substring(1)));
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n' && line.length() < MAX_HEADER; c = in.read()) {
      if (c < 0) {
        throw new EOFException("it closed the connection before the snapshot; see its log");
      }
      line.append((char) c);
    }
    return line.toString().strip();
  }

  /** The announced size, or {@link ProgressBar#UNKNOWN_TOTAL}. */
  long size() {
    return size;
  }

  /**
   * Copies and verifies the snapshot.
   *
   * @throws IOException if the transfer failed or the snapshot is damaged
   * @throws UncheckedIOException if the output failed
   */
  Result copyTo(OutputStream out, LongConsumer onProgress) throws IOException {
    copy = out;
    progress = onProgress;
    Optional<Long> keys = countKeys();
    while (!isComplete) {
      fill();
    }
    int trailer = readable - TRAILER;
    if (trailer < 0 || buffer[trailer] != (byte) 0xff) {
      throw new IOException("the snapshot has no end marker");
    }
    long stored = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN).getLong(trailer + 1);
    // With "rdbchecksum no" the sum is 0, and only the structure can show damage.
    if (stored == 0 ? keys.isEmpty() : stored != Crc64.update(checksum, buffer, trailer, 1)) {
      throw new IOException(
          stored == 0
              ? "the snapshot cannot be read, and has no checksum"
              : "the snapshot has a wrong checksum");
    }
    write(trailer, TRAILER);
    return new Result(received - mark.length, keys, version);
  }

  private Optional<Long> countKeys() {
    try {
      RdbScanner scanner = new RdbScanner(RdbInput.of(this, Long.MAX_VALUE));
      version = Optional.of(scanner.version());
      long keys = 0;
      while (scanner.next() != null) {
        keys++;
      }
      return Optional.of(keys);
    } catch (IOException e) {
      // The caller meets a broken transfer again, and the checksum tells damage from a new format.
      return Optional.empty();
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    while (position == readable) {
      if (isComplete) {
        return -1;
      }
      fill();
    }
    int count = Math.min(length, readable - position);
    System.arraycopy(buffer, position, into, from, count);
    position += count;
    return count;
  }

  /** Receives more, and copies all that cannot belong to the trailer or the mark. */
  private void fill() throws IOException {
    System.arraycopy(buffer, readable, buffer, 0, filled - readable);
    filled -= readable;
    position = 0;
    readable = 0;
    long wanted = mark.length > 0 ? Long.MAX_VALUE : size - received;
    int count = in.read(buffer, filled, (int) Math.min(wanted, buffer.length - filled));
    if (count < 0) {
      throw new EOFException("the connection closed after " + Amounts.bytes(received));
    }
    filled += count;
    received += count;
    int end = filled - mark.length;
    isComplete =
        mark.length == 0
            ? received == size
            : end >= 0 && Arrays.equals(buffer, end, filled, mark, 0, mark.length);
    int body = Math.max(0, end - TRAILER);
    checksum = Crc64.update(checksum, buffer, 0, body);
    write(0, body);
    readable = isComplete ? end : body;
    progress.accept(received);
  }

  private void write(int from, int length) {
    try {
      copy.write(buffer, from, length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
