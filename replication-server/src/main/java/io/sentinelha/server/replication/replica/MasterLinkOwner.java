package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.wire.IncomingDump;
import org.jspecify.annotations.Nullable;

/** Receives the events of a {@link MasterLink}, and applies the received data to this server. */
interface MasterLinkOwner {

  void introduce(Handshake handshake);

  /** Installs the data of a completed full sync. Returns the reason for refusing it, or null. */
  @Nullable String install(MasterLink link, SideLoad load);

  /**
   * Accepts a partial resync.
   *
   * @param id the master's replication ID, if it sent one
   * @return the database that the stream has selected
   */
  int goOn(@Nullable String id);

  /** Starts loading the master's RDB. */
  SideLoad load(IncomingDump payload, SideLoad.Listener listener);

  /** The offset that may be acknowledged to the master. */
  long acknowledgeable();

  /** The master has announced its term or view in the stream. */
  void toldTerm(String term);

  /** The command stream has started. */
  void up(MasterLink link);

  /** The link has closed. */
  void lost(MasterLink link, Loss loss, String why);

  /** Why a link closed, which determines the next attempt. */
  enum Loss {
    /** A network or protocol error. */
    BROKEN,
    /** The peer is temporarily unable to sync. */
    NOT_NOW,
    /** The master lacks writes that this replica has. */
    OUTDATED,
    /** The peer has refused to be promoted. */
    REJECTED,
    /** The received data is unusable, so repeating the same request would not help. */
    UNUSABLE,
    /** A replicated command cannot be executed here, so a full sync is needed. */
    REFUSED,
    /** This server closed the link deliberately. */
    ENDED
  }
}
