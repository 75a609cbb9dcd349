package io.sentinelha.server.persist.file;

import io.sentinelha.resp.file.FileOps;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * A buffered incremental AOF file. If a write fails, the file is truncated to its previous size, so
 * that it always ends with a complete command, and the next write retries the buffered data.
 */
public final class IncrementalAofFile implements Closeable {

  private static final int DIRECT = 256 << 10;

  /** A buffer that has grown beyond this size is released after the write. */
  private static final int RETAINED_BUFFER_BYTES = 1 << 20;

  private static final long MAX_BUFFER_BYTES = Integer.MAX_VALUE - 8L;

  private Path path;
  private final FileChannel channel;
  private final ByteBuffer direct = ByteBuffer.allocateDirect(DIRECT);
  private byte[] buffer = new byte[64 << 10];
  private int pending;
  private long size;
  private volatile long synced;

  /** Opens a file for appending, and creates it if necessary. */
  public IncrementalAofFile(Path path) throws IOException {
    this.path = path;
    channel = FileOps.openUnshared(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    size = channel.size();
    synced = size;
    channel.position(size);
  }

  public Path path() {
    return path;
  }

  public long size() {
    return size;
  }

  /** The number of buffered bytes. */
  public int pending() {
    return pending;
  }

  public boolean isSynced() {
    return synced == size;
  }

  public void append(byte[] bytes, int from, int length) {
    if (buffer.length - pending < length) {
      long wanted =
          Math.max((long) pending + length, Math.min(2L * buffer.length, MAX_BUFFER_BYTES));
      if (wanted > MAX_BUFFER_BYTES) {
        throw new IllegalStateException(path + ": the AOF write buffer would exceed 2 GB");
      }
      buffer = Arrays.copyOf(buffer, (int) wanted);
    }
    System.arraycopy(bytes, from, buffer, pending, length);
    pending += length;
  }

  /** Writes the buffered bytes to the kernel. */
  public void write() throws IOException {
    if (pending == 0) {
      return;
    }
    try {
      for (int at = 0; at < pending; ) {
        int part = Math.min(pending - at, DIRECT);
        direct.clear();
        direct.put(buffer, at, part).flip();
        while (direct.hasRemaining()) {
          channel.write(direct);
        }
        at += part;
      }
    } catch (IOException e) {
      channel.truncate(size);
      channel.position(size);
      throw e;
    }
    size += pending;
    pending = 0;
    if (buffer.length > RETAINED_BUFFER_BYTES) {
      buffer = new byte[RETAINED_BUFFER_BYTES];
    }
  }

  /** Runs fsync, and records that the first {@code upTo} bytes are durable. Thread-safe. */
  public void sync(long upTo) throws IOException {
    channel.force(false);
    synced = upTo;
  }

  /** Empties the file and the buffer. */
  public void truncate() throws IOException {
    channel.truncate(0);
    channel.position(0);
    pending = 0;
    size = 0;
    synced = 0;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /** Records that the file has been renamed. */
  public void moved(Path target) {
    path = target;
  }
}
