package io.sentinelha.resp.net;

/** One connection's part in the {@link InputBudget}. */
final class InputReservation implements InputBudget.Holder {

  private final InputBudget budget;
  private final ClientConnection connection;
  private boolean isKnown;
  private boolean isWaiting;

  InputReservation(InputBudget budget, ClientConnection connection) {
    this.budget = budget;
    this.connection = connection;
  }

  /**
   * Reserves what the buffer holds and its next request needs; returns whether it may read on.
   * After each request that has run, a client queues again, behind the others.
   */
  boolean update(boolean hasRunRequests, int buffered, int expected) {
    if (hasRunRequests || buffered == 0) {
      release();
    }
    int needed = buffered == 0 ? 0 : Math.max(buffered, expected);
    if (needed > ClientConnection.READ_BYTES) {
      isKnown = true;
      isWaiting = !budget.reserve(this, QueryBuffer.footprint(needed));
    }
    return !isWaiting;
  }

  void release() {
    if (isKnown) {
      isKnown = false;
      budget.release(this);
    }
  }

  boolean isWaiting() {
    return isWaiting;
  }

  @Override
  public long heldBytes() {
    return connection.heldInputBytes();
  }

  @Override
  public void resumeReading() {
    isWaiting = false;
    connection.readIfAllowed();
  }

  @Override
  public void evict() {
    connection.evictForInput();
  }
}
