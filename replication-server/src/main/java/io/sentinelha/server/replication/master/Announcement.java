package io.sentinelha.server.replication.master;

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

  public Announcement() {}
}
