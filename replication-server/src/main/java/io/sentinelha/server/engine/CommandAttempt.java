package io.sentinelha.server.engine;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.Propagator;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is needed to undo a running command if {@link MemoryBudget} refuses it.
 *
 * <p>A command can be refused until it commits, which its first change to the data does. A change
 * in place does not commit if the value has a checkpoint, a copy-on-write copy to return to.
 */
final class CommandAttempt {

  private static final CommandError REPLY_REFUSED =
      CommandError.of(
          "OOM the reply does not fit in the JVM's memory: ask for less at once, or give the server more memory");

  private static final CommandError REPLY_DROPPED =
      CommandError.of(
          "ERR the command was executed, but its reply does not fit in the JVM's memory: ask for less at once, or give the server more memory");

  private record Checkpoint(HeapEntry entry, Value value) {}

  /** Only commands that use much memory get this far, so the others do not allocate it. */
  private static final class UndoLog {
    final List<Checkpoint> checkpoints = new ArrayList<>();
    final List<Runnable> announcements = new ArrayList<>();
    final Propagator.Mark effects;

    UndoLog(Propagator.Mark effects) {
      this.effects = effects;
    }
  }

  final DataCall call;
  private @Nullable UndoLog log;
  private boolean isRunning;
  private boolean isCommitted;
  private boolean isRefused;
  private boolean dropsReply;
  private long replyBefore;
  private long effectsBefore;
  private long changesBefore;
  private long allocatedBefore;
  private long requestCost;
  private long lowestHeap;

  CommandAttempt(DataCall call) {
    this.call = call;
  }

  void begin(long allocated) {
    isRunning = true;
    isCommitted = false;
    isRefused = false;
    replyBefore = call.reply().written();
    effectsBefore = call.engine().propagator().pendingBytes();
    changesBefore = call.engine().changes();
    allocatedBefore = allocated;
    requestCost = 0;
    lowestHeap = Long.MAX_VALUE;
  }

  boolean isRunning() {
    return isRunning;
  }

  /** Only data commands can be undone. Scripts and transactions are refused command by command. */
  boolean isRefusable() {
    Command command = call.command();
    return !isCommitted
        && (command.has(CommandFlag.WRITE) || command.has(CommandFlag.READONLY))
        && !command.isScript();
  }

  long allocatedBefore() {
    return allocatedBefore;
  }

  long requestCost() {
    if (requestCost == 0) {
      requestCost = MemoryBudget.cost(call.args());
    }
    return requestCost;
  }

  long replyBytes() {
    return call.reply().written() - replyBefore;
  }

  long effectBytes() {
    return call.engine().propagator().pendingBytes() - effectsBefore;
  }

  /** How far this measurement of the heap is above the command's lowest one. */
  long heapGrowth(long used) {
    lowestHeap = Math.min(lowestHeap, used);
    return used - lowestHeap;
  }

  /** Bytes added to values with a checkpoint. One that lost elements does not count. */
  long growthInPlace() {
    long growth = 0;
    if (log != null) {
      for (Checkpoint before : log.checkpoints) {
        Value now = before.entry().value();
        growth += now.size() < before.value().size() ? 0 : now.memory() - before.value().memory();
      }
    }
    return growth;
  }

  private UndoLog log() {
    if (log == null) {
      log = new UndoLog(call.engine().propagator().mark());
    }
    return log;
  }

  /** Call before adding an effect. */
  void markEffects() {
    log = log();
  }

  void checkpoint(HeapEntry entry) {
    log().checkpoints.add(new Checkpoint(entry, entry.value().frozen()));
  }

  boolean hasCheckpoints() {
    return log != null && !log.checkpoints.isEmpty();
  }

  /** Tells other clients of a change once it is final. */
  void announce(Runnable announcement) {
    if (hasCheckpoints()) {
      log().announcements.add(announcement);
    } else {
      announcement.run();
    }
  }

  /** Runs a short step that changes no data, but must not stop halfway. */
  void uninterrupted(Runnable step) {
    boolean was = isCommitted;
    isCommitted = true;
    step.run();
    isCommitted = was;
  }

  /** An expired key stays removed, so its DEL must not be undone with earlier effects. */
  void beforeExpiry() {
    if (log != null) {
      commit();
    }
  }

  void commit() {
    isCommitted = true;
    UndoLog done = log;
    if (done != null) {
      log = null;
      done.announcements.forEach(Runnable::run);
    }
  }

  /** Returns the error, for the caller to throw. */
  CommandError refuse(CommandError error) {
    isRefused = true;
    return error;
  }

  /** Stops the command if possible. Otherwise it finishes, and an error replaces its reply. */
  void refuseReply() {
    if (isRefusable()) {
      throw refuse(REPLY_REFUSED);
    }
    if (call.command().isScript()) { // It has ended, and is writing its result.
      throw refuse(call.engine().changes() == changesBefore ? REPLY_REFUSED : REPLY_DROPPED);
    }
    dropsReply = true;
    call.reply().mute(true);
  }

  /** Call if the handler has thrown an error. */
  void failed() {
    if (!isRefused) {
      return;
    }
    call.client().retractReply(replyBefore);
    if (log != null) {
      log.checkpoints.forEach(before -> before.entry().restore(before.value()));
      call.engine().propagator().rewind(log.effects);
      call.forgetChanges();
      log = null;
    }
  }

  void end() {
    isRunning = false;
    commit();
    if (dropsReply) {
      dropsReply = false;
      call.reply().mute(false);
      call.client().retractReply(replyBefore);
      throw REPLY_DROPPED;
    }
  }
}
