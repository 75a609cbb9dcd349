package io.sentinelha.core.command;

import java.util.List;

/**
 * A running or queued script, as SENTINEL PENDING-SCRIPTS lists it.
 *
 * @param argv the program and its arguments
 * @param pid 0 unless it is running
 * @param millis how long it has run, or how long until it starts
 * @param runs how often it was started
 */
public record PendingScript(List<String> argv, boolean isRunning, long pid, long millis, int runs) {

  public PendingScript {
    argv = List.copyOf(argv);
  }
}
