package io.sentinelha.resp.net;

/** One connection's part in the {@link InputBudget}. */
final class InputReservation implements InputBudget.Holder {

  /** One read of this size per iteration, so that a pipelining client does not delay others. */
  static final int READ_BYTES = 16 << 10;

  /** What a client may buffer without a reservation while the budget is short. */
  private static final int SHORT_READ_BYTES = 1 << 10;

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
    if (needed > readBytes()) {
      isKnown = true;
      // The last read may bring further requests, for which the buffer doubles.
      isWaiting = !budget.reserve(this, QueryBuffer.footprint(needed + 2L * READ_BYTES));
    }
    return !isWaiting;
  }

  /** How much the next read may bring. */
  int readBytes() {
    return !isKnown && budget.isShort() ? SHORT_READ_BYTES : READ_BYTES;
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
