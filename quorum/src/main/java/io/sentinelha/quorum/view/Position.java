package io.sentinelha.quorum.view;

/**
 * Where a server's data end. Two servers at the same position have the same data.
 *
 * @param history the replication ID
 */
public record Position(String history, long offset) {

  /** Whether data that end here include those that end at the other position. */
  public boolean covers(Position other) {
    return history.equals(other.history) && offset >= other.offset;
  }
}
