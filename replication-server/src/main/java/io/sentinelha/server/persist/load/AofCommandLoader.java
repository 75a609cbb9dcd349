package io.sentinelha.server.persist.load;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.KeyPrefetcher;
import io.sentinelha.server.persist.file.AofPositionMarks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the commands of one AOF file. An incomplete final command or transaction, as left by a
 * crash, is truncated if that is allowed. Any other corruption fails the load. {@link AofReplayer}
 * handles commands that return an error.
 */
public final class AofCommandLoader implements IncrementalFileLoader {

  /** The directive that lets a load skip commands that cannot be run. */
  public static final String ALLOW_GAPS = "aof-load-incomplete";

  private static final Logger log = LoggerFactory.getLogger(AofCommandLoader.class);
  private static final int CHUNK = 256 << 10;
  private static final int MAX_ARGUMENT_BYTES = 1 << 30;

  private final CommandServer server;
  private final ServerClient client;
  private final Path path;
  private final boolean mayTruncate;
  private final LoadProgress progress;
  private final AofPositionMarks.Reader marks;
  private final FileChannel channel;
  private final long size;
  private final AofReplayer replay;
  private final RequestReader reader = new RequestReader();
  private final KeyPrefetcher prefetcher = new KeyPrefetcher();
  private long prefetchedUpTo;
  private byte[] buffer = new byte[CHUNK];
  private int at;
  private int end;

  /** The file offset of {@code buffer[0]}. */
  private long offset;

  /** The file offset after the last complete command outside a transaction. */
  private long validUpTo;

  /**
   * Opens an AOF file.
   *
   * @param from the offset of the first command
   * @param mayTruncate whether an incomplete end may be truncated
   */
  public AofCommandLoader(
      DataEngine engine,
      ServerClient client,
      Path path,
      long from,
      boolean mayTruncate,
      LoadProgress progress,
      AofPositionMarks.Reader marks)
      throws IOException {
    this.server = engine;
    this.client = client;
    this.path = path;
    this.replay = new AofReplayer(engine, client, path, marks::gap);
    this.mayTruncate = mayTruncate;
    this.progress = progress;
    this.marks = marks;
    this.channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    this.size = channel.size();
    this.offset = from;
    this.validUpTo = from;
    channel.position(from);
  }

  @Override
  public boolean step(long endNanos) throws IOException {
    do {
      LoadMemory.FILES.require(0);
      if (!runSome()) {
        end();
        channel.close();
        return true;
      }
      progress.read(offset + at);
    } while (server.clock().nanos() < endNanos);
    return false;
  }

  @Override
  public void cancel() {
    try {
      channel.close();
    } catch (IOException e) {
      log.warn("{} cannot be closed: {}", path, e.toString());
    }
  }

  /** Runs buffered commands or reads more. Returns false at the end of the file. */
  private boolean runSome() throws IOException {
    for (int i = 0; i < 64 && at < end; i++) {
      if (offset + at >= prefetchedUpTo && buffer[at] == '*') {
        prefetchedUpTo = offset + prefetcher.prefetch(DataSession.of(client).db(), buffer, at, end);
      }
      int next = buffer[at] == '#' ? comment() : command();
      if (next < 0) {
        return fill();
      }
      at = next;
      if (!client.isInTransaction()) {
        validUpTo = offset + at;
      }
    }
    return at < end || fill();
  }

  private int comment() {
    for (int i = at; i < end; i++) {
      if (buffer[i] == '\n') {
        marks.comment(buffer, at, i);
        return i + 1;
      }
    }
    return -1;
  }

  private int command() throws IOException {
    if (buffer[at] != '*') {
      throw corrupt("expected the start of a command");
    }
    int next;
    try {
      next = reader.read(buffer, at, end, MAX_ARGUMENT_BYTES, true);
    } catch (ProtocolException e) {
      throw corrupt(String.valueOf(e.getMessage()));
    }
    if (next < 0) {
      return next;
    }
    Args args = reader.args();
    if (args.count() == 0 || args.rawStart() < 0) {
      throw corrupt("malformed argument");
    }
    replay.run(args, client.isInTransaction() ? validUpTo : offset + at);
    marks.command(next - (long) at);
    return next;
  }

  private IOException corrupt(String what) {
    return new IOException(
        "%s: bad file format at offset %s: %s. Make a backup, then use redis-check-aof --fix"
            .formatted(path, offset + at, what));
  }

  private boolean fill() throws IOException {
    if (at > 0) {
      System.arraycopy(buffer, at, buffer, 0, end - at);
    }
    offset += at;
    end -= at;
    at = 0;
    long left = size - offset - end;
    if (left <= 0) {
      return false;
    }
    // The rest of a command after a large argument is usually short, so do not double for it.
    long needed = Math.max(reader.expectedBytes(), end + 1L);
    if (needed > buffer.length || (needed < CHUNK && buffer.length > 4 * CHUNK)) {
      int wanted = (int) Math.min(Math.max(needed + CHUNK, end + end / 4L), end + left);
      LoadMemory.FILES.require(wanted);
      buffer = Arrays.copyOf(buffer, wanted);
    }
    int free = (int) Math.min(Math.min(buffer.length - end, CHUNK), left);
    int got = channel.read(ByteBuffer.wrap(buffer, end, free));
    if (got <= 0) {
      throw new IOException(path + ": the file shrank while it was being read");
    }
    end += got;
    return true;
  }

  private void end() throws IOException {
    boolean complete = at == end && !client.isInTransaction();
    replay.end();
    if (complete) {
      return;
    }
    if (commandsFollow()) {
      throw corrupt("a length extends past the end of the file, although more commands follow");
    }
    if (!mayTruncate) {
      throw new IOException(
          path
              + ": unexpected end of file at offset "
              + size
              + ", valid up to "
              + validUpTo
              + ". Use aof-load-truncated yes, or redis-check-aof --fix");
    }
    log.warn(
        "{}: unexpected end of file; truncated at offset {}, {} bytes lost",
        path,
        validUpTo,
        size - validUpTo);
    channel.truncate(validUpTo);
    channel.force(true);
  }

  /**
   * Whether valid commands follow the start of the incomplete one. If so, a length is corrupt, and
   * truncating the file would discard those commands too.
   */
  private boolean commandsFollow() {
    for (int i = at + 1; i + 3 < end; i++) {
      if (buffer[i] == '\r' && buffer[i + 1] == '\n' && buffer[i + 2] == '*' && isCommand(i + 2)) {
        return true;
      }
    }
    return false;
  }

  private boolean isCommand(int from) {
    RequestReader other = new RequestReader();
    try {
      return other.read(buffer, from, end, MAX_ARGUMENT_BYTES, true) > 0
          && other.args().count() > 0
          && other.args().rawStart() >= 0
          && server.commands().findReplicated(other.args()) != null;
    } catch (ProtocolException e) {
      return false;
    }
  }
}
