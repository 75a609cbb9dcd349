package io.sentinelha.server.replication.master;

import io.sentinelha.quorum.view.Term;
import io.sentinelha.resp.server.ServerClient;

/** What a replica has declared about itself with REPLCONF before PSYNC. */
public final class ReplicaDeclaration {

  public int port;

  /** The announced IP address; empty to use the peer address of the connection. */
  public String ip = "";

  /** {@code capa eof}: accepts an RDB that ends with a mark instead of having a known length. */
  public boolean supportsEofMark;

  public boolean supportsPsync2;

  /**
   * Whether it has sent {@code version}, as Valkey and the bundled server do and Redis does not.
   */
  public boolean readsValkeyRdb;

  /** {@code rdb-only}: wants the RDB without the replication stream. */
  public boolean snapshotOnly;

  /** The epoch in which it is fenced, if it fetches from this replica; otherwise 0. */
  public long fencedIn;

  /** Its member ID in the failover protocol; empty unless this master has sent it the view. */
  public String member = "";

  public Term sentTerm = Term.NONE;

  /** The replica's announced or observed host. */
  String host(ServerClient client) {
    if (!ip.isEmpty()) {
      return ip;
    }
    String remote = client.transport().remote();
    int colon = remote.lastIndexOf(':');
    return (colon < 0 ? remote : remote.substring(0, colon)).replace("[", "").replace("]", "");
  }

  /** The replica's {@code host:port}. */
  public String name(ServerClient client) {
    return host(client) + ":" + (port > 0 ? Integer.toString(port) : "<unknown-replica-port>");
  }
}
