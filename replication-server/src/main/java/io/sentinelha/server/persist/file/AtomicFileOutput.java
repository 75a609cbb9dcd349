package io.sentinelha.server.persist.file;

import io.sentinelha.resp.file.AtomicFile;
import io.sentinelha.resp.file.FileOps;
import io.sentinelha.server.persist.snapshot.SnapshotOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a snapshot or AOF base to a temporary file and then commits it atomically, so that the
 * target is either complete or unchanged.
 */
public final class AtomicFileOutput implements SnapshotOutput {

  private static final Logger log = LoggerFactory.getLogger(AtomicFileOutput.class);
  private static final int BUFFER = 64 << 10;

  /** Syncing at this interval keeps the final fsync, which the caller waits for, short. */
  private static final long SYNC_EVERY = 4 << 20;

  private final Path temporary;
  private final Path target;
  private final boolean incrementalSync;
  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
  private long unsynced;

  public AtomicFileOutput(Path temporary, Path target, boolean incrementalSync) throws IOException {
    this.temporary = temporary;
    this.target = target;
    this.incrementalSync = incrementalSync;
    this.channel =
        FileOps.openUnshared(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING);
  }

  /** Replaces a small file as a whole; it is on disk when this returns. */
  public static void write(Path target, byte[] content) throws IOException {
    Path temporary = target.resolveSibling("temp-" + target.getFileName());
    AtomicFileOutput file = new AtomicFileOutput(temporary, target, false);
    boolean done = false;
    try {
      file.write(content, 0, content.length);
      file.prepare();
      file.finish();
      done = true;
    } finally {
      if (!done) {
        file.abort();
      }
    }
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    int at = from;
    int end = from + length;
    while (at < end) {
      int part = Math.min(end - at, buffer.remaining());
      buffer.put(bytes, at, part);
      at += part;
      if (!buffer.hasRemaining()) {
        drain();
      }
    }
  }

  private void drain() throws IOException {
    buffer.flip();
    while (buffer.hasRemaining()) {
      unsynced += channel.write(buffer);
    }
    buffer.clear();
    if (incrementalSync && unsynced > SYNC_EVERY) {
      channel.force(false);
      unsynced = 0;
    }
  }

  @Override
  public void prepare() throws IOException {
    drain();
    channel.force(true);
    channel.close();
  }

  /** Closes the file under its temporary name, for content that need not survive a crash. */
  public void closeUnsynced() throws IOException {
    drain();
    channel.close();
  }

  @Override
  public void finish() throws IOException {
    AtomicFile.commit(temporary, target);
  }

  @Override
  public void abort() {
    try {
      channel.close();
      Files.deleteIfExists(temporary);
    } catch (IOException e) {
      log.warn("{} cannot be removed: {}", temporary, e.toString());
    }
  }
}
