package io.sentinelha.core.engine.model;

/** The server process at the address of a node that is known by host name, and whose it is. */
public record Occupant(String runId, Evidence evidence) {

  public static final Occupant NONE = new Occupant("", Evidence.NONE);

  /** What the process has shown. Without evidence, it is treated as the group's. */
  public enum Evidence {
    NONE,
    /** It is new, and another group's hellos could not have arrived yet. Its INFO is set aside. */
    AWAITED,
    /** It has replicated from or to a node of the group, or DNS led to it at the first contact. */
    MEMBER,
    /** It carries the hellos of a group that the members never carried. */
    OTHER_HELLOS,
    /** It was linked only to the last addresses of other names, and in the node's known role. */
    KNOWN_ROLE,
    /**
     * The same, but in another role; or it stands alone, with keys of an unknown history. It is
     * left alone until that changes, or a member answers.
     */
    UNVOUCHED,
    /** It is another group's. The node counts as down, and the server is not touched. */
    FOREIGN
  }

  public boolean isForeign() {
    return evidence == Evidence.FOREIGN || evidence == Evidence.UNVOUCHED;
  }

  public boolean isAwaited() {
    return evidence == Evidence.AWAITED;
  }

  public Occupant with(Evidence next) {
    return new Occupant(runId, next);
  }
}
