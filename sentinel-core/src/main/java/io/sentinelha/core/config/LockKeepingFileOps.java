package io.sentinelha.core.config;

import io.sentinelha.resp.file.FileOps;
import io.sentinelha.resp.lines.ConfigLines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads and overwrites a locked file through the descriptor of its {@link StateLock}. Closing any
 * other descriptor of the file would end the POSIX lock, and let a waiting supervisor start.
 */
final class LockKeepingFileOps extends FileOps {

  static final FileOps INSTANCE = new LockKeepingFileOps();

  private LockKeepingFileOps() {}

  @Override
  public List<String> readLines(Path file) throws IOException {
    FileChannel locked = StateLock.channelOf(file);
    if (locked == null) {
      return super.readLines(file);
    }
    synchronized (this) { // Readers share the channel's position.
      return ConfigLines.read(Channels.newInputStream(locked.position(0)));
    }
  }

  @Override
  public void overwrite(Path file, byte[] content) throws IOException {
    FileChannel locked = StateLock.channelOf(file);
    if (locked == null) {
      super.overwrite(file, content);
      return;
    }
    ByteBuffer rest = ByteBuffer.wrap(content);
    while (rest.hasRemaining()) {
      locked.write(rest, rest.position());
    }
    locked.truncate(content.length);
  }

  @Override
  public void sync(Path file) throws IOException {
    FileChannel locked = StateLock.channelOf(file);
    if (locked == null) {
      super.sync(file);
    } else {
      locked.force(true);
    }
  }
}
