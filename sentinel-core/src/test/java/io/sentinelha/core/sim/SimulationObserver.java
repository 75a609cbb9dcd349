package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.quorum.view.Term;

/**
 * Receives each event of a simulation run synchronously, before its consequences. Invariant
 * checkers implement it and throw {@link InvariantViolation}.
 */
public interface SimulationObserver {

  /** A server has begun to lead a term, and may confirm writes. */
  default void leads(SimulatedDataServer node, Term term) {}

  /** A supervisor answers IS-MASTER-DOWN-BY-ADDR. */
  default void answered(
      SimulatedSentinel who, LinkRequest.IsDown question, EngineReply.DownState answer) {}

  /** A supervisor sends IS-MASTER-DOWN-BY-ADDR. */
  default void asked(SimulatedSentinel who, LinkRequest.IsDown question) {}

  /** A supervisor sends a hello message. */
  default void helloSent(SimulatedSentinel who, LinkRequest.Hello hello) {}

  /** A server publishes a supervisor's message on the hello channel. */
  default void helloPublished(SimulatedDataServer node, String message) {}

  /** A message from the hello channel has passed a supervisor's authentication, if it has any. */
  default void helloAccepted(SimulatedSentinel who, String message) {}

  /** A supervisor sends REPLICAOF. */
  default void roleChangeSent(
      SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole command) {}

  /** A supervisor pauses or unpauses writes on a server. */
  default void paused(SimulatedConnection over, LinkRequest.PauseWrites pause) {}

  /** A supervisor gives a client a master's address. */
  default void clientDirected(SimulatedSentinel who, String group, Endpoint to) {}

  /** A supervisor publishes an event. */
  default void announced(SimulatedSentinel who, Notice notice) {}

  /** A supervisor's engine has taken a step, whose effects are yet to follow. */
  default void stepped(SimulatedSupervisor who) {}

  /** A server answers INFO. */
  default void reported(SimulatedDataServer node, NodeInfo info) {}

  /** A supervisor requests a save of its state. */
  default void saveRequested(SimulatedSentinel who, DurableState state) {}

  /** A supervisor's state has reached the disk. */
  default void saved(SimulatedSentinel who, DurableState before, DurableState after) {}

  /** A supervisor starts from its saved state. */
  default void started(SimulatedSentinel who, DurableState loaded) {}

  /** A replica has become a master, through a supervisor or by hand. */
  default void promoted(SimulatedDataServer node) {}

  /** A server has been told to replicate from another server than before. */
  default void repointed(SimulatedDataServer node, boolean isByOperator) {}

  /** A master is about to evict a key. */
  default void evicts(SimulatedDataServer node) {}

  /** A standby's link has chosen this server of the source. */
  default void linked(SimulatedDataServer server) {}

  /** A standby's link reads the state of this server of its source. */
  default void surveyed(SimulatedDataServer server) {}

  /** A server has accepted a write. */
  default void accepted(int write, SimulatedDataServer by) {}

  /** A client has received the acknowledgement of a write. */
  default void acknowledged(int write) {}

  /** A server's data set has been replaced. */
  default void replaced(SimulatedDataServer node, Dataset before, Discard why) {}

  /** Why a data node lost data. */
  enum Discard {
    RESYNC,
    EMPTY_START,
    OLD_FILE,
    FOREIGN_FILE
  }
}
