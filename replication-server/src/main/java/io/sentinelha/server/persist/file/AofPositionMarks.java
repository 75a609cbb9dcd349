package io.sentinelha.server.persist.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the AOF comments that record the replication position of the preceding commands:
 * {@code #REPL:offset}, or {@code #REPL:offset:database:id} when the database or replication ID has
 * changed. Redis ignores them.
 *
 * <p>A mark follows the commands of each event loop iteration. If commands follow the last mark,
 * the end of the file was lost and the position is only an estimate.
 */
public final class AofPositionMarks {

  private static final String PREFIX = "#REPL:";

  private AofPositionMarks() {}

  public static final class Writer {
    private Supplier<@Nullable SavedReplicationPosition> source = () -> null;
    private @Nullable SavedReplicationPosition last;

    /** Sets the source of the replication position, which supplies null if there is none. */
    public void source(Supplier<@Nullable SavedReplicationPosition> other) {
      source = other;
    }

    /** Makes the next mark a full one, as a new file requires. */
    public void reset() {
      last = null;
    }

    public @Nullable SavedReplicationPosition last() {
      return last;
    }

    /** The offset of the last mark; -1 if there is none. */
    public long offset() {
      return last == null ? -1 : last.offset();
    }

    /** Appends a mark if the position has changed. */
    public void mark(IncrementalAofFile file) {
      SavedReplicationPosition now = source.get();
      if (now == null || now.equals(last)) {
        return;
      }
      StringBuilder line = new StringBuilder(PREFIX).append(now.offset());
      if (last == null || last.database() != now.database() || !last.id().equals(now.id())) {
        line.append(':').append(now.database()).append(':').append(now.id());
      }
      byte[] bytes = line.append("\r\n").toString().getBytes(ISO_8859_1);
      file.append(bytes, 0, bytes.length);
      last = now;
    }
  }

  /** Tracks the position while an AOF is loaded. */
  public static final class Reader {
    private @Nullable SavedReplicationPosition last;

    /** The bytes of commands since the last mark. */
    private long since;

    private boolean hasGap;

    /** Records that a command was skipped, so that the data matches no position any more. */
    public void gap() {
      hasGap = true;
    }

    /** Sets the position, as given by the base file or a mark. */
    public void base(@Nullable SavedReplicationPosition position) {
      last = position;
      since = 0;
    }

    public void command(long bytes) {
      since += bytes;
    }

    public void comment(byte[] bytes, int from, int to) {
      String line = new String(bytes, from, to - from, ISO_8859_1).strip();
      if (!line.startsWith(PREFIX)) {
        return;
      }
      String[] parts = line.substring(PREFIX.length()).split(":", -1);
      if (parts.length == 3) {
        base(SavedReplicationPosition.of(parts[2], parts[0], parts[1]));
      } else if (last != null) {
        base(SavedReplicationPosition.of(last.id(), parts[0], Integer.toString(last.database())));
      }
    }

    /** The position at the end of the AOF, or null if it has none. */
    public @Nullable SavedReplicationPosition end() {
      return last == null || hasGap ? null : last.after(since);
    }
  }
}
