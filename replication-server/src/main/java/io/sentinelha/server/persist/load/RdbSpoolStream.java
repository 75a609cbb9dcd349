package io.sentinelha.server.persist.load;

import io.sentinelha.server.persist.file.AtomicFileOutput;
import io.sentinelha.server.persist.file.StaleTempFiles;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An input stream that copies a master's RDB to a file while it is being loaded. A disk error loses
 * the file but does not fail the load. A helper thread does all I/O; the engine's thread only polls
 * the state.
 */
public final class RdbSpoolStream extends FilterInputStream {

  private static final Logger log = LoggerFactory.getLogger(RdbSpoolStream.class);

  public enum State {
    WRITING,
    /** Complete and synced. */
    SYNCED,
    /** Deleted, or never written. */
    DELETED
  }

  private final Path path;
  private @Nullable AtomicFileOutput file;
  private boolean begun;
  private long bytesRead;
  private volatile State state = State.WRITING;

  RdbSpoolStream(InputStream in, Path path) {
    super(in);
    this.path = path;
  }

  public Path path() {
    return path;
  }

  public State state() {
    return state;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int from, int length) throws IOException {
    int count = in.read(into, from, length);
    if (count > 0) {
      bytesRead += count;
      copyToFile(into, from, count);
    }
    return count;
  }

  long bytesRead() {
    return bytesRead;
  }

  private void copyToFile(byte[] bytes, int from, int count) {
    try {
      if (!begun) {
        begun = true;
        file = new AtomicFileOutput(path, path, false);
      }
      if (file != null) {
        file.write(bytes, from, count);
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void failed(IOException e) {
    log.error(
        "Cannot write the master's RDB to {}: {}. If the data fits in memory, loading"
            + " continues, and the next save will write it",
        path,
        e.toString());
    delete();
  }

  /** Syncs the file once the whole RDB has been read. */
  void sync() {
    if (file == null) {
      state = state == State.SYNCED ? state : State.DELETED;
      return;
    }
    try {
      file.prepare();
      file = null;
      state = State.SYNCED;
    } catch (IOException e) {
      failed(e);
    }
  }

  void delete() {
    AtomicFileOutput open = file;
    file = null;
    state = State.DELETED;
    if (open == null) {
      StaleTempFiles.discard(path);
    } else {
      open.abort();
    }
  }
}
