package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;

/** Observes commands that exceed a duration, for SLOWLOG and the latency monitor. */
public interface SlowCommandObserver {

  /** The minimum duration to report, or {@link Long#MAX_VALUE} for none. */
  long thresholdNanos();

  void slow(ServerClient client, Command command, Args args, long nanos);
}
