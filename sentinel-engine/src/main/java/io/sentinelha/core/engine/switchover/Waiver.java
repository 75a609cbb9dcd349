package io.sentinelha.core.engine.switchover;

/** A risk that a request accepts, so that an {@link Objection} only warns. */
public enum Waiver {
  /** The old master cannot load the new master's dump, and is upgraded next. */
  OLD_MASTER_FORMAT,

  /** The target confirms no writes now. It must still catch up before it is promoted. */
  UNCONFIRMED_WRITES,

  /** Every objection, and also that the checks have not run. */
  ALL_CHECKS
}
