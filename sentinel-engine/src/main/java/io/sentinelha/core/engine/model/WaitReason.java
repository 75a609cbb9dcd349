package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.RestraintKind;

/**
 * Why a failover should wait, before its deadline is known.
 *
 * @param details continue the kind's reason; may be empty
 * @param expires false while the master demonstrably takes writes
 */
public record WaitReason(RestraintKind kind, String details, boolean expires) {

  public WaitReason(RestraintKind kind, String details) {
    this(kind, details, true);
  }

  public WaitReason(RestraintKind kind) {
    this(kind, "");
  }

  public String text() {
    return kind.reason() + details;
  }

  public Restraint until(long deadline) {
    return new Restraint(kind, deadline, details);
  }
}
