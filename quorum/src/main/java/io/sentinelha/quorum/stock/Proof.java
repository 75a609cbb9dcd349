package io.sentinelha.quorum.stock;

/** Why a server has every acknowledged write. {@link Proofs} has the conditions. */
public enum Proof {
  WITNESSES("it has everything that enough running servers have"),
  RUNNING_MASTER("it has everything that the last master has, which kept running"),
  COMPLETE_FILE("several servers have restarted, and it is the last master with a complete file"),
  ONLY_DATA("it has everything that is left on any server"),
  /** It shows nothing about the writes that had not reached the files. */
  POWER_CUT(
      "all members have restarted, and it has everything that the last master had saved. Writes that were not saved are lost");

  private final String text;

  Proof(String text) {
    this.text = text;
  }

  /** For operators. */
  public String text() {
    return text;
  }
}
