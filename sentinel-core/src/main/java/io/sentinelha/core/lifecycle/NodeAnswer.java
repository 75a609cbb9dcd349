package io.sentinelha.core.lifecycle;

import java.util.Locale;

/**
 * What one supervisor answers a data node that is starting, running or stopping. A supervisor can
 * be outdated, so the node acts only on an answer that a majority gives.
 *
 * @param reason why the node must ask again; empty for the other kinds
 */
public record NodeAnswer(Kind kind, String reason) {

  static final NodeAnswer CHANGING = tryAgain("the master is being changed");

  public enum Kind {
    MASTER,
    REPLICA,
    /** The node starts as a replica of no server, and the supervisors give it its role. */
    UNASSIGNED,
    /** The node is a standby's head, and starts as a replica of the link. */
    HEAD,
    /** The node is the master of a stopped source, and must start with its writes stopped. */
    STOPPED_MASTER,
    /** The node was the master, and a replica has data that it lacks: force a failover. */
    FAILOVER,
    /** The node remembers a later master than this supervisor, which must have lost its state. */
    OUTDATED,
    /** The node is the master, and this supervisor should now replace it. */
    SWITCHOVER,
    STOP,
    /** The node wants to stop, but the group has none at its address. */
    UNKNOWN,
    TRY_AGAIN;

    /** The value in replies. */
    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static NodeAnswer of(Kind kind) {
    return new NodeAnswer(kind, "");
  }

  public static NodeAnswer tryAgain(String reason) {
    return new NodeAnswer(Kind.TRY_AGAIN, reason);
  }
}
