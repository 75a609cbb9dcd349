package io.sentinelha.core.engine;

/**
 * Makes a {@link Restraint} of a kind, and reads that kind. As members of Restraint, these methods
 * would make {@link RestraintKind} a part of the released Java API.
 */
public final class RestraintFactory {

  private RestraintFactory() {}

  /** The details, which may be empty, continue the kind's reason. */
  public static Restraint create(RestraintKind kind, long until, String details) {
    return new Restraint(kind, until, kind.reason() + details);
  }

  public static RestraintKind kindOf(Restraint restraint) {
    return restraint.kind;
  }
}
