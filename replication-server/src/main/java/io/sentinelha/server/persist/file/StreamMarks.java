package io.sentinelha.server.persist.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Comments in the append-only file that say how far the commands before them go in the stream of
 * replication: {@code #REPL:offset}, and {@code #REPL:offset:database:id} where the other two are
 * new. Redis passes over them.
 *
 * <p>They stand behind the commands of a turn. If others follow the last one, the end of the file
 * was lost, and how far the data go is known only roughly.
 */
public final class StreamMarks {

  private static final String BEGINNING = "#REPL:";

  private StreamMarks() {}

  /** Writes them. */
  public static final class Writer {
    private Supplier<@Nullable StreamPosition> source = () -> null;
    private @Nullable StreamPosition last;

    /** Says where the data are at the end of a turn; null if no stream is counted. */
    public void source(Supplier<@Nullable StreamPosition> other) {
      source = other;
    }

    /** What follows goes into another file, or other data have come. */
    public void beginAgain() {
      last = null;
    }

    /** The offset of the last mark; -1 if there is none. */
    public long offset() {
      return last == null ? -1 : last.offset();
    }

    /** Marks the end of what waits to be written, if it has moved. */
    public void mark(AppendFile file) {
      StreamPosition now = source.get();
      StreamPosition before = last;
      if (now == null || now.equals(before)) {
        return;
      }
      StringBuilder line = new StringBuilder(BEGINNING).append(now.offset());
      if (before == null || before.database() != now.database() || !before.id().equals(now.id())) {
        line.append(':').append(now.database()).append(':').append(now.id());
      }
      byte[] bytes = line.append("\r\n").toString().getBytes(ISO_8859_1);
      file.append(bytes, 0, bytes.length);
      last = now;
    }
  }

  /** Follows them while the files are read. */
  public static final class Reader {
    private @Nullable StreamPosition last;

    /** Bytes of commands since. */
    private long since;

    /** The position of the base, if it has one. */
    public void base(@Nullable StreamPosition position) {
      last = position;
      since = 0;
    }

    public void command(long bytes) {
      since += bytes;
    }

    public void comment(byte[] bytes, int from, int to) {
      String line = new String(bytes, from, to - from, ISO_8859_1).strip();
      if (!line.startsWith(BEGINNING)) {
        return;
      }
      String[] parts = line.substring(BEGINNING.length()).split(":", -1);
      StreamPosition before = last;
      if (parts.length == 3) {
        base(StreamPosition.of(parts[2], parts[0], parts[1]));
      } else if (before != null) {
        base(StreamPosition.of(before.id(), parts[0], Integer.toString(before.database())));
      }
    }

    /** Where the data are after all of it; null if no history is known. */
    public @Nullable StreamPosition end() {
      StreamPosition known = last;
      return known == null ? null : known.after(since);
    }
  }
}
