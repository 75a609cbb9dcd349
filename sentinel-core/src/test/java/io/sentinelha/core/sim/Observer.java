package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.quorum.view.Term;

/**
 * Receives each event of a simulation run synchronously, before its consequences. Invariant
 * checkers implement it and throw {@link Violation}.
 */
public interface Observer {

  /** A server has begun to lead a term, and may confirm writes. */
  default void leads(DataServer node, Term term) {}

  /** A supervisor answers IS-MASTER-DOWN-BY-ADDR. */
  default void answered(Member who, Request.IsDown question, Reply.DownState answer) {}

  /** A supervisor sends IS-MASTER-DOWN-BY-ADDR. */
  default void asked(Member who, Request.IsDown question) {}

  /** A supervisor sends a hello message. */
  default void greeted(Member who, Request.Hello hello) {}

  /** A supervisor sends REPLICAOF. */
  default void ordered(Member who, DataServer node, Request.ChangeRole order) {}

  /** A supervisor pauses or unpauses writes on a server. */
  default void paused(Connection over, Request.PauseWrites pause) {}

  /** A supervisor gives a client a master's address. */
  default void directed(Member who, String group, Endpoint to) {}

  /** A supervisor publishes an event. */
  default void announced(Member who, Notice notice) {}

  /** A supervisor requests a save of its state. */
  default void wantsSaved(Member who, DurableState state) {}

  /** A supervisor's state has reached the disk. */
  default void saved(Member who, DurableState before, DurableState after) {}

  /** A supervisor starts from its saved state. */
  default void started(Member who, DurableState loaded) {}

  /** A replica has become a master, through a supervisor or by hand. */
  default void promoted(DataServer node) {}

  /** A server has accepted a write. */
  default void accepted(int write, DataServer by) {}

  /** A client has received the acknowledgement of a write. */
  default void acknowledged(int write) {}

  /** A server's data set has been replaced. */
  default void replaced(DataServer node, Dataset before, Discard why) {}

  /** Why a data node lost data. */
  enum Discard {
    RESYNC,
    EMPTY_START,
    OLD_FILE,
    FOREIGN_FILE
  }
}
