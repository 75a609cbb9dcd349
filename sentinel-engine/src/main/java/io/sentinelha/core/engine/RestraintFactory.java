package io.sentinelha.core.engine;

/**
 * Makes a {@link Restraint} of a kind, and reads that kind. As members of Restraint, these methods
 * would make {@link RestraintKind} a part of the released Java API.
 */
public final class RestraintFactory {

  /** The {@link Restraint#until} of a wait that ends only with its condition. */
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  private RestraintFactory() {}

  /** The details, which may be empty, continue the kind's reason. */
  public static Restraint create(RestraintKind kind, long until, String details) {
    return new Restraint(kind, until, kind.reason() + details);
  }

  public static boolean expires(Restraint restraint) {
    return restraint.until() != NO_DEADLINE;
  }

  /** The time left, as replies and events state it: -1 if there is no deadline, as for TTL. */
  public static long millisLeft(Restraint restraint, long now) {
    return expires(restraint) ? restraint.until() - now : -1;
  }

  public static RestraintKind kindOf(Restraint restraint) {
    return restraint.kind;
  }
}
