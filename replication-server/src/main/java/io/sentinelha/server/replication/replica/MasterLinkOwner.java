package io.sentinelha.server.replication.replica;

import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.wire.IncomingDump;
import org.jspecify.annotations.Nullable;

/** Who follows the master. */
interface MasterLinkOwner {

  void introduce(Handshake handshake);

  /** The dump has come whole and is read: takes the data over, or says why not. */
  @Nullable String install(MasterLink link, SideLoad load);

  /**
   * Goes on with our own data.
   *
   * @param id of the history from here on, if the master names it
   * @return the database that the stream is in
   */
  int goOn(@Nullable String id);

  /** Begins to read a dump. */
  SideLoad load(IncomingDump payload, SideLoad.Listener listener);

  /** Up to where the master may count on us. */
  long acknowledgeable();

  /** The stream tells of a master's term. */
  void toldTerm(String term);

  /** The stream flows from here on. */
  void up(MasterLink link);

  /** It is over. */
  void lost(MasterLink link, Loss loss, String why);

  /** What a loss means for the next attempt. */
  enum Loss {
    /** The network, or the other end. */
    BROKEN,
    /** The other end says so: not now. */
    NOT_NOW,
    /** It came back without writes that we have. */
    OUTDATED,
    /** It does not want to become the master. */
    REJECTED,
    /** What it sent cannot be used; asking for the same again is of no use. */
    UNUSABLE,
    /** A command of its stream cannot be run here: only a full sync brings what it has done. */
    REFUSED,
    /** We ended it. */
    ENDED
  }
}
