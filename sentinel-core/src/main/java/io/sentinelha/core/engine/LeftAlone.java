package io.sentinelha.core.engine;

/** Why the supervisors do not make a node a replica of the master. An operator must decide. */
public enum LeftAlone {
  UNRELATED("an unrelated server seems to have taken this address"),
  ONLY_COPY("it has the group's data, and the master started without it"),
  SPLIT_OFF("it has left the group, and SENTINEL RESET will forget it once the master is healthy"),
  IN_MONITOR_LINE(
      "the monitor line was changed to name it, and nothing shows whether it or the master has the newer data");

  private final String text;

  LeftAlone(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }
}
