package io.sentinelha.quorum;

/**
 * Counts the supervisors that consider a master down, to decide whether it is objectively down
 * (ODOWN). This is not consensus: the answers were given at different times, and each expires.
 *
 * @param agreeing supervisors that consider it down, including this one
 * @param quorum the configured minimum; at least 1
 */
public record DownCount(int agreeing, int quorum) {

  public DownCount {
    if (agreeing < 0 || quorum < 1) {
      throw new IllegalArgumentException(
          "agreeing must be >= 0 and quorum >= 1: got " + agreeing + " and " + quorum);
    }
  }

  /**
   * Counts the answers.
   *
   * @param selfSaysDown whether this supervisor marked the master as subjectively down; if not, the
   *     answers of peers do not count
   * @param peersAgreeing peers whose last answer was "down" and has not expired; not negative
   */
  public static DownCount of(boolean selfSaysDown, int peersAgreeing, int quorum) {
    return new DownCount(selfSaysDown ? 1 + peersAgreeing : 0, quorum);
  }

  /** Whether the master is objectively down. */
  public boolean reached() {
    return agreeing >= quorum;
  }
}
