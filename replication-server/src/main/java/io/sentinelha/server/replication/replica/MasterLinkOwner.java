package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.wire.IncomingRdb;
import org.jspecify.annotations.Nullable;

/** Receives the events of a {@link MasterLink}, and applies the received data to this server. */
interface MasterLinkOwner {

  void introduce(ReplicationHandshake handshake);

  /**
   * Installs the data of a completed full sync. Returns the reason for refusing it, or null if
   * {@link MasterLink#installed} has been called or will be.
   */
  @Nullable String install(MasterLink link, FullSyncLoad load);

  /**
   * Accepts a partial resync.
   *
   * @param id the master's replication ID, if it sent one
   * @return the database that the stream has selected
   */
  int resume(@Nullable String id);

  /** Starts loading the master's RDB. */
  FullSyncLoad load(IncomingRdb payload, FullSyncLoad.Listener listener);

  /** The offset that may be acknowledged to the master. */
  long acknowledgeable();

  /** How much of an acknowledged offset is on disk, for the master's WAITAOF. */
  default long fsynced(FsyncedOffset tracker, long offset) {
    return FsyncedOffset.NONE;
  }

  /** The master has announced its term or view in the stream. */
  void onTermAnnounced(String term);

  /** The command stream has started. */
  void onLinkUp(MasterLink link);

  void onLinkClosed(MasterLink link, CloseReason loss, String why);

  /** Why a link closed, which determines the next attempt. */
  enum CloseReason {
    /** A network or protocol error. */
    BROKEN,
    /** The peer is temporarily unable to sync. */
    UNAVAILABLE,
    /** The master lacks writes that this replica has. */
    OUTDATED,
    /** The peer has refused to be promoted. */
    REJECTED,
    /** The received data is unusable, so repeating the same request would not help. */
    UNUSABLE,
    /** A replicated command cannot be executed here, so a full sync is needed. */
    COMMAND_FAILED,
    /** This server closed the link deliberately. */
    CLOSED_LOCALLY
  }
}
