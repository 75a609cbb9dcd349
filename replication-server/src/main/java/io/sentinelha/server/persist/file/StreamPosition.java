package io.sentinelha.server.persist.file;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which history of replication the data belong to, and how far they have come in it. Dumps say so
 * in their notes, append-only files in their comments.
 *
 * @param id of the history, 40 digits
 * @param offset bytes of its stream that the data have
 * @param database that the stream is in there
 * @param certainOffset less than {@code offset} if that is an estimate, as for a truncated file
 */
public record StreamPosition(String id, long offset, int database, long certainOffset) {

  private static final int ID_LENGTH = 40;
  private static final String ID = "repl-id";
  private static final String OFFSET = "repl-offset";
  private static final String DATABASE = "repl-stream-db";

  /** Whether the data have these bytes and no more, so that a partial resync is possible. */
  public boolean isExact() {
    return offset == certainOffset;
  }

  /** What a dump says; Redis' names. */
  public Map<String, String> notes() {
    Map<String, String> notes = new LinkedHashMap<>();
    notes.put(DATABASE, Integer.toString(database));
    notes.put(ID, id);
    notes.put(OFFSET, Long.toString(offset));
    return notes;
  }

  /** What a dump said; null if it belongs to no history. */
  public static @Nullable StreamPosition of(Map<String, String> notes) {
    return of(
        notes.getOrDefault(ID, ""),
        notes.getOrDefault(OFFSET, ""),
        notes.getOrDefault(DATABASE, ""));
  }

  /** Null if there is no such position. */
  public static @Nullable StreamPosition of(String id, String offset, String database) {
    long bytes = number(offset);
    return id.length() != ID_LENGTH || bytes < 0
        ? null
        : new StreamPosition(id, bytes, (int) Math.max(0, number(database)), bytes);
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** After so many bytes of commands more: about there, because the stream has others between. */
  StreamPosition after(long bytes) {
    return bytes == 0 ? this : new StreamPosition(id, offset + bytes, database, certainOffset);
  }
}
