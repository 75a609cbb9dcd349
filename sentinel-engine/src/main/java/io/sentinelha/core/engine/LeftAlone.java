package io.sentinelha.core.engine;

/**
 * Why the supervisors do not make a node a replica of the master: the refusals of {@code
 * EraseGate}.
 */
public enum LeftAlone {
  /** Until it replicates from the master, restarts or is empty, or its address is its own again. */
  UNRELATED("an unrelated server seems to have taken this address"),

  /** Until it is empty, the master has all its data, or an operator names the copy to keep. */
  ONLY_COPY("it may have writes that the master lacks"),

  /** Until it rejoins the group, or the reset is completed and forgets it. */
  SPLIT_OFF("it has left the group, and SENTINEL RESET will forget it once the master is healthy"),

  /** Until it is a replica or the master, has nothing to lose, or is removed. */
  IN_MONITOR_LINE(
      "the monitor line was changed to name it, and it may have writes that the master lacks");

  private final String text;

  LeftAlone(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
