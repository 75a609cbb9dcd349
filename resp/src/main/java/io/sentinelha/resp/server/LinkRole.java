package io.sentinelha.resp.server;

/** Marks a client as a replication link or as the replay of an append-only file. */
public enum LinkRole {
  /** A replica of this server. */
  REPLICA,
  /** This server's master. */
  MASTER,
  /** The internal client that replays an append-only file. */
  FILE;

  /**
   * Whether the client replays commands that were already accepted once, so that limits and ACL
   * rules are not checked again.
   */
  public static boolean isReplaying(ServerClient client) {
    LinkRole role = client.attachment(LinkRole.class);
    return role == MASTER || role == FILE;
  }
}
