package io.sentinelha.core.engine.switchover;

import io.sentinelha.core.engine.Endpoint;
import java.util.Optional;

/**
 * What a finding means for a switchover.
 *
 * @param master the present or possible master that it is about; empty for the whole group
 * @param node the node to change; empty for the whole group
 * @param blocks whether it refuses the switchover unless it is waived; otherwise it only warns
 * @param text for the operator, like the remedy; the plan reads neither
 */
public record Objection(
    Kind kind,
    Optional<Endpoint> master,
    Optional<Endpoint> node,
    boolean blocks,
    String text,
    String remedy) {

  /** The objections that the plan must tell apart. */
  public enum Kind {
    /** The node cannot load the master's dump. */
    DUMP_FORMAT,
    /** The node refuses a command of the supervisors. */
    PERMISSION,
    /** The replica is connected, but confirms no writes. */
    UNCONFIRMED_WRITES,
    OTHER
  }

  /** Whether it is of this kind, and this node must change. */
  public boolean is(Kind wanted, Endpoint at) {
    return kind == wanted && node.equals(Optional.of(at));
  }
}
