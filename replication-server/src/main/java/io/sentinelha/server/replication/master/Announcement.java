package io.sentinelha.server.replication.master;

import io.sentinelha.quorum.view.Term;
import io.sentinelha.resp.server.Client;

/** What a client has said of itself with REPLCONF before it becomes a replica. */
public final class Announcement {

  public int port;

  /** Empty if it has not said one: it is where its connection comes from. */
  public String ip = "";

  /** It finds the end of a snapshot whose length nobody has told. */
  public boolean takesStreamedSnapshot;

  public boolean knowsPsync2;

  /** It wants the snapshot and nothing of what follows. */
  public boolean snapshotOnly;

  /** In which it is fenced, if it asks for the end of the stream; else 0. */
  public long fencedIn;

  /** Its id in the failover protocol; empty unless it was told the term that this master leads. */
  public String member = "";

  public Term toldTerm = Term.NONE;

  public Announcement() {}

  /** Where the replica behind this connection can be reached. */
  String host(Client client) {
    if (!ip.isEmpty()) {
      return ip;
    }
    String remote = client.transport().remote();
    int colon = remote.lastIndexOf(':');
    return (colon < 0 ? remote : remote.substring(0, colon)).replace("[", "").replace("]", "");
  }

  /** The same with the port. */
  public String name(Client client) {
    return host(client) + ":" + (port > 0 ? Integer.toString(port) : "<unknown-replica-port>");
  }
}
