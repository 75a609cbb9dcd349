package io.sentinelha.server.engine;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.loop.OutputGate;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.codec.OutgoingCommand;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.keyspace.Eviction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps commands within the JVM's memory, without help from their handlers.
 *
 * <p>Memory in proportion to a request is checked before the request runs. Memory in proportion to
 * the data is observed while it runs: allocations, reply bytes, propagated effects and stored
 * values. If one of them does not fit, the {@link CommandAttempt} is undone and replies with OOM.
 * If only the unsent replies of other clients are in the way, it waits in the {@link ReplyQueue}.
 */
final class MemoryBudget {

  /** An argument's framing, and its share of the objects that a command makes of it. */
  private static final long ARGUMENT_BYTES = 40;

  /** The connection has checked the size of a request, which suffices up to this many arguments. */
  private static final int FEW_ARGUMENTS = 1024;

  /** A command that uses no more than this is not worth refusing: the error is about as large. */
  private static final int TRIVIAL_BYTES = 256;

  /** A smaller value may exceed the dataset's limit, which then stops the next write. */
  private static final long LARGE_VALUE_BYTES = 64 << 10;

  private final DataEngine engine;
  private final ReplyQueue replies;
  private final MemoryShares shares = MemoryShares.ofProcess();
  private final HeapHeadroom heap = HeapHeadroom.OF_PROCESS;
  private final LongConsumer onAllocation = this::beforeAllocation;
  private final ReplyBuffer.Limit onOutput = this::beforeOutput;
  private Allocations allocations = Allocations.listen(bytes -> {});

  /** The innermost command, or the last one if none is running. */
  private @Nullable CommandAttempt current;

  /** Reply bytes that need no check, because measuring all clients takes time. */
  private long outputCredit;

  /** How much of the running command's reply was too much for the direct memory; 0 if none. */
  private long refusedOutput;

  MemoryBudget(DataEngine engine) {
    this.engine = engine;
    this.replies = new ReplyQueue(engine);
  }

  /** The size of a request, for {@link HeapHeadroom#fitsWrite}. */
  static long cost(Args args) {
    return args.size() + ARGUMENT_BYTES * args.count();
  }

  boolean admits(Args args) {
    return args.count() <= FEW_ARGUMENTS || heap.fitsWrite(cost(args));
  }

  /** Runs a command's handler. */
  void run(DataCall call) {
    if (!allocations.reportsTo(onAllocation)) {
      allocations = Allocations.listen(onAllocation);
    }
    CommandAttempt outer = running();
    if (outer != null) {
      admitNested(call, outer.call);
    }
    CommandAttempt attempt = call.attempt;
    if (current != attempt) { // Storing a reference costs more than comparing it.
      current = attempt;
    }
    call.reply().limit(onOutput);
    attempt.begin(allocations.total());
    refusedOutput = 0;
    try {
      engine.executor().runHandler(call);
      if (outer != null || attempt.hasCheckpoints()) {
        checkResult(attempt);
      }
    } catch (CommandError error) {
      attempt.failed();
      if (outer != null || !waitsForOutput(call)) {
        throw error;
      }
    } finally {
      if (outer != null) {
        current = outer;
      }
      attempt.end();
    }
  }

  /** Whether an undone request will run again. A blocked client's request has left its buffer. */
  private boolean waitsForOutput(DataCall call) {
    return refusedOutput > 0
        && call.attempt.isRefusable()
        && !call.isRetry()
        && !engine.isInTransaction()
        && replies.add(call.client(), refusedOutput);
  }

  @Nullable CommandAttempt running() {
    CommandAttempt attempt = current;
    return attempt != null && attempt.isRunning() ? attempt : null;
  }

  /** Limits what the small writes of a script or transaction add up to, beyond its request. */
  private void admitNested(DataCall call, DataCall outer) {
    if (!(call.command().has(CommandFlag.WRITE) || call.command().has(CommandFlag.MAY_REPLICATE))
        || isReplaying()) {
      return;
    }
    long admitted = outer.command().isScript() ? 0 : 2 * DataSession.of(outer.client()).queuedBytes;
    if (call.command().has(CommandFlag.DENYOOM) && engine.eviction().freeReserve() + admitted < 0) {
      throw Eviction.HEAP_FULL;
    }
    if (!heap.fitsWrite(outer.attempt.effectBytes() - admitted) || !admits(call.args())) {
      throw CommandError.HEAP_EXHAUSTED;
    }
  }

  /** The master and the AOF have accepted their commands already. */
  boolean isReplaying() {
    ServerClient client = engine.executor().running();
    return client != null && LinkRole.isReplaying(client);
  }

  private void beforeAllocation(long bytes) {
    CommandAttempt attempt = running();
    if (attempt == null) {
      return;
    }
    engine.eviction().measure();
    if (!attempt.isRefusable() || isReplaying()) {
      return;
    }
    long allocated = allocations.total() - attempt.allocatedBefore();
    long allowance = engine.isInTransaction() ? TRIVIAL_BYTES : Allocations.STEP_BYTES;
    if (allocated <= allowance + 4 * attempt.requestCost()) {
      return;
    }
    // A large array needs contiguous space, and is usually copied once. The margin is for the
    // handler's own lists. It is measured again because the first check may have collected garbage.
    long needed = 2 * bytes + margin(attempt, allocated);
    if (!heap.fits(needed) && !heap.fits(2 * bytes + margin(attempt, allocated))) {
      heap.released(allocated - bytes);
      throw attempt.refuse(CommandError.HEAP_EXHAUSTED);
    }
  }

  private long margin(CommandAttempt attempt, long allocated) {
    return Math.min(allocated, attempt.heapGrowth(heap.usedBytes())) / 2;
  }

  /** Applies to the master's commands too: a full sync needs less memory than such an effect. */
  void beforeEffect(CommandAttempt attempt, OutgoingCommand effect) {
    if (!attempt.isRefusable()) {
      return;
    }
    attempt.markEffects();
    long bytes = 0;
    for (Slice argument : effect.arguments()) {
      bytes += argument.length();
    }
    if (attempt.effectBytes() + bytes > 2 * attempt.requestCost() + TRIVIAL_BYTES
        && !heap.fitsWrite(engine.propagator().pendingBytes() + bytes)) {
      heap.released(attempt.effectBytes());
      throw attempt.refuse(CommandError.HEAP_EXHAUSTED);
    }
  }

  /** Call before the dataset grows by this many bytes in one step. */
  void beforeGrowth(CommandAttempt attempt, long bytes) {
    if (bytes > LARGE_VALUE_BYTES
        && attempt.isRefusable()
        && bytes > 2 * attempt.requestCost()
        && bytes > engine.eviction().free()
        && !isReplaying()) {
      throw attempt.refuse(Eviction.HEAP_FULL);
    }
  }

  private void checkResult(CommandAttempt attempt) {
    long growth = attempt.growthInPlace();
    if (growth > 0
        && !attempt.call.command().has(CommandFlag.DENYOOM)
        && growth > engine.eviction().freeReserve()) {
      throw attempt.refuse(Eviction.HEAP_FULL);
    }
    // The replies of a transaction add up, even if each is too short to fill the reply buffer.
    if (outputCredit < 0 && attempt.replyBytes() > TRIVIAL_BYTES) {
      beforeOutput(attempt.call.reply(), 2L * ReplyBuffer.CHUNK);
    }
  }

  private void beforeOutput(ReplyBuffer reply, long bytes) {
    CommandAttempt attempt = running();
    if (attempt == null || attempt.call.reply() != reply) {
      return; // A message from another client's command.
    }
    boolean fitsHeld = fitsHeld(attempt.call.client(), bytes);
    if (!(fitsHeld && fitsOutput(bytes))
        && attempt.replyBytes() + bytes - reply.pending() > TRIVIAL_BYTES
        && !DataCommandExecutor.isControl(attempt.call.command())
        && !isReplaying()) {
      refusedOutput = fitsHeld ? attempt.replyBytes() + bytes : 0;
      attempt.refuseReply();
    }
  }

  private boolean fitsHeld(ServerClient client, long bytes) {
    OutputGate gate = client.outputGate();
    long held = gate == null ? 0 : gate.allocationFor(bytes + 2L * ReplyBuffer.CHUNK);
    if (held > Allocations.STEP_BYTES && (held > Integer.MAX_VALUE - 8 || !heap.fits(2 * held))) {
      outputCredit = -1;
      return false;
    }
    return true;
  }

  private boolean fitsOutput(long bytes) {
    outputCredit -= bytes;
    if (outputCredit < 0) {
      long free = replies.free();
      replies.sawFree(free);
      outputCredit = Math.min(free - bytes, shares.direct() / 64);
    }
    return outputCredit >= 0;
  }
}
