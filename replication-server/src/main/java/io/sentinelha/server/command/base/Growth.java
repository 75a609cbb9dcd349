package io.sentinelha.server.command.base;

import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.Call;

/**
 * Tracks the size of a result while a command builds it, and fails the command with OOM before the
 * heap fills up or any data changes. Commands from the master or the AOF are exempt.
 */
public final class Growth {

  /** The heap is checked once per this many bytes. */
  private static final long STEP_BYTES = 1 << 20;

  /** The overhead of one object and its slot in a growing list. */
  private static final int OBJECT_BYTES = 64;

  private final Call call;
  private long bytes;
  private long asksAt = STEP_BYTES;

  public Growth(Call call) {
    this.call = call;
  }

  /** Checks a single allocation. */
  public static void require(Call call, long bytes) {
    new Growth(call).reached(bytes);
  }

  /** Accounts for one more object that is retained until the command ends. */
  public void keeps(long content) {
    reached(bytes + OBJECT_BYTES + content);
  }

  /** Sets the result's size. As much again must be free, for the reply or a larger table. */
  public void reached(long total) {
    bytes = total;
    if (total > asksAt && !LinkRole.repeats(call.client())) {
      call.engine().eviction().requireHeap(total);
      asksAt = total + STEP_BYTES;
    }
  }
}
