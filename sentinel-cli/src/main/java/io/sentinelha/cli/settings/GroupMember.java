package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.Progress;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import java.io.IOException;
import java.util.Optional;

/** A data node or a supervisor that a command has surveyed, and its connection. */
abstract class GroupMember implements AutoCloseable {

  /** Connects to the same process again. */
  @FunctionalInterface
  interface Opener {
    NodeConnection open() throws IOException;
  }

  private final NodeInfo surveyed;
  private NodeConnection connection;
  private Opener opener;
  private Optional<Endpoint> standbyLink = Optional.empty();

  GroupMember(NodeConnection connection, Opener opener) {
    this.surveyed = connection.info();
    this.connection = connection;
    this.opener = opener;
  }

  final NodeConnection connection() {
    return connection;
  }

  final Endpoint address() {
    return connection.address();
  }

  /** The INFO reply on which the plan rests. */
  final NodeInfo surveyed() {
    return surveyed;
  }

  final void setStandbyLink(Optional<Endpoint> link) {
    standbyLink = link;
  }

  /** By its last INFO. A standby's head counts too. */
  final boolean isMaster() {
    return connection().isMasterOrHead(standbyLink);
  }

  /** For a change of the operator's own password. */
  final void reopenWith(Opener other) {
    opener = other;
  }

  /** Reads INFO again. A server's idle timeout may have closed the connection during a wait. */
  final void refresh() throws IOException {
    try {
      connection.refresh();
    } catch (ErrorReplyException e) {
      throw e;
    } catch (IOException e) {
      connection.close();
      connection = opener.open();
    }
    if (!connection.info().runId().equals(surveyed.runId())) {
      throw new IOException("it has restarted meanwhile");
    }
  }

  /** Open connections stay logged in, so only a new one shows that a change locks clients out. */
  final void requireNewConnection() throws IOException {
    try {
      opener.open().close();
    } catch (IOException e) {
      // The command's own connection may have been the last free one.
      if (!String.valueOf(e.getMessage()).contains("max number of clients")) {
        throw new IOException("it refuses new connections: " + e.getMessage(), e);
      }
    }
  }

  /** Makes the change survive a restart. */
  abstract void save(NodeChange change, Progress progress) throws IOException;

  @Override
  public final void close() {
    connection.close();
  }
}
