package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;

/** Observes every executed command, for MONITOR and metrics. Implementations must be fast. */
public interface CommandObserver {

  /** Called before the handler runs. */
  default void begins(ServerClient client, Command command, Args args) {}

  /** Called when the reply is written, which is after {@link #ended} for a deferred reply. */
  default void answered(Command command, long nanos, boolean failed) {}

  /** Called after the handler returns. */
  default void ended(ServerClient client, Command command, Args args, long nanos) {}
}
