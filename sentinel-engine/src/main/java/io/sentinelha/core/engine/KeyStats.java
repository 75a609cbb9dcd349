package io.sentinelha.core.engine;

import java.util.OptionalLong;

/**
 * What INFO shows of where a node's keys came from, and where they went.
 *
 * @param expiring keys with a time to live
 * @param dropped keys that expired or were evicted since the start; only a master counts them
 * @param hasSkippedCommands Redis or Valkey has gone on after a command from its master or its
 *     append-only file failed. A bundled replica stops there instead
 * @param unexpectedErrors how often that has happened since the process started, or since CONFIG
 *     RESETSTAT
 * @param backlogStart the first offset of a replication backlog that has never been full
 * @param hasJustStarted the process is as young as one that a supervisor has reconnected to at once
 */
public record KeyStats(
    long expiring,
    long dropped,
    Load load,
    boolean isAppendOnly,
    boolean hasSkippedCommands,
    AofState aof,
    long unexpectedErrors,
    ModuleErrors modules,
    OptionalLong backlogStart,
    MemoryUse memory,
    boolean hasJustStarted) {

  /** What the process loaded when it started, or in its last full sync. */
  public enum Load {
    NOTHING,
    DATA,
    /** Redis before 7.0 does not report it. */
    UNKNOWN
  }

  public static final KeyStats UNKNOWN =
      new KeyStats(
          0,
          0,
          Load.UNKNOWN,
          false,
          false,
          AofState.NONE,
          0,
          ModuleErrors.NO_MODULES,
          OptionalLong.empty(),
          MemoryUse.UNKNOWN,
          false);
}
