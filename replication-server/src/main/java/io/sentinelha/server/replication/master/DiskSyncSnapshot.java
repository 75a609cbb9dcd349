package io.sentinelha.server.replication.master;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.server.loop.Transport;
import io.sentinelha.server.persist.file.AtomicFileOutput;
import io.sentinelha.server.persist.file.StaleTempFiles;
import io.sentinelha.server.persist.snapshot.SnapshotOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A full sync snapshot in a temporary file. It serves replicas that need the length in advance, and
 * those that arrive while it is being written. The file is deleted once all transfers have opened
 * it.
 */
final class DiskSyncSnapshot implements SnapshotOutput {

  private static final Logger log = LoggerFactory.getLogger(DiskSyncSnapshot.class);
  private static final int BUFFER = 64 << 10;

  private final Path path;
  private final AtomicFileOutput file;

  DiskSyncSnapshot(Path path) throws IOException {
    this.path = path;
    this.file = new AtomicFileOutput(path, path, false);
  }

  // --- On the encoding thread ---

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    file.write(bytes, from, length);
  }

  @Override
  public void prepare() throws IOException {
    file.closeUnsynced();
  }

  @Override
  public void abort() {
    file.abort();
  }

  // --- On the engine's thread ---

  /** Opens the completed file for one replica. */
  SnapshotTransfer transfer() throws IOException {
    return new Transfer(FileChannel.open(path, StandardOpenOption.READ));
  }

  /** Deletes the file. Open transfers can still read it. */
  void remove() {
    StaleTempFiles.discard(path);
  }

  private static final class Transfer implements SnapshotTransfer {
    private final FileChannel in;
    private final long size;
    private final byte[] part = new byte[BUFFER];
    private long at;
    private boolean begun;

    private Transfer(FileChannel in) throws IOException {
      this.in = in;
      this.size = in.size();
    }

    @Override
    public int send(Transport to, int most) throws IOException {
      if (!begun) {
        begun = true;
        byte[] header = ("$" + size + "\r\n").getBytes(ISO_8859_1);
        to.write(header, 0, header.length);
        return header.length;
      }
      int count = in.read(ByteBuffer.wrap(part, 0, Math.min(most, part.length)), at);
      if (count <= 0) {
        throw new IOException("the file ends after " + at + " of " + size + " bytes");
      }
      to.write(part, 0, count);
      at += count;
      return count;
    }

    @Override
    public boolean isSent() {
      return begun && at == size;
    }

    @Override
    public void close() {
      try {
        in.close();
      } catch (IOException e) {
        log.warn("Cannot close a snapshot file: {}", e.toString());
      }
    }
  }
}
