package io.sentinelha.server.replication.view;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.file.BoundedFiles;
import io.sentinelha.resp.lines.IoReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code replication.acked}: the rank of the data that a member may have acknowledged. An
 * append-only file that has lost its end looks complete, and only this record shows otherwise.
 *
 * <p>The record is overwritten in place before each acknowledgement, and lies within one sector. It
 * is synced in the background, so that it does not double the cost of {@code appendfsync always}.
 */
final class AcknowledgedFile {

  private static final Logger log = LoggerFactory.getLogger(AcknowledgedFile.class);

  private static final String NAME = "replication.acked";
  private static final int BYTES = 160;
  private static final Pattern FORMAT_1 =
      Pattern.compile("format 1\\s+id (\\w+)\\s+rank (\\S+)\\s*");

  private final byte[] record = new byte[BYTES];
  private @Nullable FileChannel channel;
  private boolean writeFails;
  private boolean isUnsynced;
  private volatile boolean isSyncing;

  /** The rank that this member has recorded; none if the file is missing or another member's. */
  static Rank read(Path directory, String id) {
    Path path = directory.resolve(NAME);
    try {
      Matcher lines = FORMAT_1.matcher(BoundedFiles.latin1(path));
      return lines.matches() && lines.group(1).equals(id)
          ? ViewText.rank(lines.group(2)).orElse(Rank.NONE)
          : Rank.NONE;
    } catch (NoSuchFileException e) {
      return Rank.NONE;
    } catch (IOException e) {
      throw new IllegalArgumentException(path + " " + IoReason.unreadable(e), e);
    }
  }

  /** Passes the record to the kernel. Returns false if that fails. */
  boolean write(Path directory, String id, Rank rank) {
    byte[] text = ("format 1\nid " + id + "\nrank " + rank).getBytes(ISO_8859_1);
    Arrays.fill(record, (byte) ' ');
    System.arraycopy(text, 0, record, 0, text.length);
    record[BYTES - 1] = '\n';
    try {
      if (channel == null) {
        channel =
            FileChannel.open(
                directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      }
      for (ByteBuffer bytes = ByteBuffer.wrap(record); bytes.hasRemaining(); ) {
        channel.write(bytes, bytes.position());
      }
      writeFails = false;
      isUnsynced = true;
    } catch (IOException e) {
      if (!writeFails) {
        log.error(
            "{} cannot be written: {}. Until it can, this server confirms no write",
            directory.resolve(NAME),
            e.toString());
      }
      writeFails = true;
    }
    return !writeFails;
  }

  /** Starts an fsync if the record has changed, unless one is running. */
  void sync(Executor helper) {
    FileChannel open = channel;
    if (open == null || !isUnsynced || isSyncing) {
      return;
    }
    isUnsynced = false;
    isSyncing = true;
    helper.execute(() -> {
      try {
        open.force(false);
      } catch (ClosedChannelException e) {
        log.debug("{} was closed before its sync", NAME);
      } catch (IOException e) {
        log.error("syncing {} failed: {}. Check the disk", NAME, e.toString());
      } finally {
        isSyncing = false;
      }
    });
  }

  /** The next write opens the file again. */
  void close() {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      log.warn("{} cannot be closed: {}", NAME, e.toString());
    }
    channel = null;
  }
}
