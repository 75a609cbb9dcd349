package io.sentinelha.server.command.base;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.server.engine.DataCall;

/**
 * Tracks the size of a result while a command builds it, and fails the command with OOM before the
 * heap fills up or any data changes. Commands from the master or the AOF are exempt.
 */
public final class ResultSizeGuard {

  /** The heap is checked once per this many bytes. */
  private static final long STEP_BYTES = 1 << 20;

  /** The overhead of one object and its slot in a growing list. */
  private static final int OBJECT_BYTES = 64;

  private final DataCall call;
  private long bytes;
  private long nextCheckAt = STEP_BYTES;

  public ResultSizeGuard(DataCall call) {
    this.call = call;
  }

  /** Checks a single allocation. */
  public static void require(DataCall call, long bytes) {
    new ResultSizeGuard(call).growTo(bytes);
  }

  /** Accounts for one more object that is retained until the command ends. */
  public void retain(long content) {
    growTo(bytes + OBJECT_BYTES + content);
  }

  /** Sets the result's size. As much again must be free, for the reply or a larger table. */
  public void growTo(long total) {
    bytes = total;
    if (total > nextCheckAt && !LinkRole.isReplaying(call.client())) {
      call.engine().eviction().requireHeap(total);
      nextCheckAt = total + STEP_BYTES;
    }
  }

  /**
   * Throws an OOM error unless a result of this size can be propagated in place of its command.
   * Applies to replicated commands too: a full sync needs less memory.
   */
  public static void requirePropagation(DataCall call, long bytes) {
    if (!HeapHeadroom.OF_PROCESS.fitsWrite(call.engine().propagator().pendingBytes() + bytes)) {
      throw CommandError.HEAP_EXHAUSTED;
    }
  }
}
