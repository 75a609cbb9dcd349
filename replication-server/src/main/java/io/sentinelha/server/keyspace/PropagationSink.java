package io.sentinelha.server.keyspace;

/**
 * Receives every effective write in execution order, for the AOF or the replication stream.
 *
 * <p>Commands arrive in deterministic form, several effects of one command are wrapped in
 * MULTI/EXEC, and expired keys arrive as DEL. Each implementation adds its own leading SELECT.
 */
public interface PropagationSink {

  /** The {@code db} of a command that needs no SELECT. */
  int NO_DATABASE = -1;

  /** Whether this sink currently accepts writes. */
  boolean isActive();

  /**
   * Receives the effects of one top-level command.
   *
   * @param db the database of the first command; later changes appear as SELECT commands
   * @param lastDb the database selected after the last command
   * @param bytes RESP arrays of bulk strings; valid only during this call
   */
  void write(int db, int lastDb, byte[] bytes, int from, int length);
}
