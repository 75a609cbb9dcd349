package io.sentinelha.server.persist.file;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The replication position of saved data. RDB files store it in auxiliary fields, and the AOF in
 * comments.
 *
 * @param id the replication ID
 * @param offset the replication offset
 * @param database the database that the replication stream has selected at that offset
 * @param certainOffset less than {@code offset} if that is an estimate, as for a truncated file
 */
public record SavedReplicationPosition(String id, long offset, int database, long certainOffset) {

  private static final int ID_LENGTH = 40;
  private static final String ID = "repl-id";
  private static final String OFFSET = "repl-offset";
  private static final String DATABASE = "repl-stream-db";

  /** Whether the offset is exact, which a partial resync requires. */
  public boolean isExact() {
    return offset == certainOffset;
  }

  /** The position as RDB auxiliary fields, under Redis's names. */
  public Map<String, String> auxFields() {
    Map<String, String> auxFields = new LinkedHashMap<>();
    auxFields.put(DATABASE, Integer.toString(database));
    auxFields.put(ID, id);
    auxFields.put(OFFSET, Long.toString(offset));
    return auxFields;
  }

  /** Reads the position from RDB auxiliary fields. Returns null if they have none. */
  public static @Nullable SavedReplicationPosition of(Map<String, String> auxFields) {
    return of(
        auxFields.getOrDefault(ID, ""),
        auxFields.getOrDefault(OFFSET, ""),
        auxFields.getOrDefault(DATABASE, ""));
  }

  /** Returns null if the ID or the offset is invalid. */
  public static @Nullable SavedReplicationPosition of(String id, String offset, String database) {
    long bytes = number(offset);
    return id.length() != ID_LENGTH || bytes < 0
        ? null
        : new SavedReplicationPosition(id, bytes, (int) Math.max(0, number(database)), bytes);
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** Estimates the position after more commands. The stream also has bytes that the AOF lacks. */
  SavedReplicationPosition after(long bytes) {
    return bytes == 0
        ? this
        : new SavedReplicationPosition(id, offset + bytes, database, certainOffset);
  }
}
