package io.sentinelha.core.engine.context;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The engine's timer queue. Each master and peer has one timer; timers fire by deadline, then in
 * the order in which they were set.
 *
 * <p>Nearly every event moves a timer, so this is an indexed heap that moves entries in place.
 */
public final class TimerQueue {

  /** An object that has a timer. */
  public abstract static class Schedulable {
    private long deadline = Long.MAX_VALUE;

    /** Breaks ties between equal deadlines. */
    private long ticket = -1;

    /** The index in the heap; negative while no timer is set. */
    private int heapIndex = -1;

    private boolean isBefore(Schedulable other) {
      return deadline != other.deadline ? deadline < other.deadline : ticket < other.ticket;
    }
  }

  private final List<Schedulable> heap = new ArrayList<>();
  private long sequence;

  public void set(Schedulable scheduled, long moment) {
    if (scheduled.deadline == moment) {
      return;
    }
    if (moment == Long.MAX_VALUE) {
      cancel(scheduled);
      return;
    }
    scheduled.deadline = moment;
    scheduled.ticket = sequence++;
    sift(scheduled);
  }

  /** Sets a timer unless it already has an earlier deadline. */
  public void setBy(Schedulable scheduled, long moment) {
    if (moment < scheduled.deadline) {
      set(scheduled, moment);
    }
  }

  public void cancel(Schedulable scheduled) {
    scheduled.deadline = Long.MAX_VALUE;
    if (scheduled.heapIndex >= 0) {
      remove(scheduled);
    }
  }

  /** Fires every due timer once; {@code wake} handles it and returns its next deadline. */
  public void run(long now, ToLongFunction<Schedulable> wake) {
    while (next() <= now) {
      Schedulable scheduled = heap.get(0);
      cancel(scheduled);
      // At least a millisecond later, so that this loop always ends.
      set(scheduled, Math.max(now + 1, wake.applyAsLong(scheduled)));
    }
  }

  /** The earliest deadline; {@link Long#MAX_VALUE} if there is none. */
  public long next() {
    return heap.isEmpty() ? Long.MAX_VALUE : heap.get(0).deadline;
  }

  @SuppressWarnings("ReferenceEquality") // Each entry has its own place in the heap.
  private void remove(Schedulable scheduled) {
    int hole = scheduled.heapIndex;
    scheduled.heapIndex = -1;
    Schedulable last = heap.removeLast();
    if (last != scheduled) {
      last.heapIndex = hole;
      heap.set(hole, last);
      sift(last);
    }
  }

  /** Restores the heap order after a deadline was set or changed. */
  private void sift(Schedulable scheduled) {
    if (scheduled.heapIndex < 0) {
      scheduled.heapIndex = heap.size();
      heap.add(scheduled);
    }
    int at = scheduled.heapIndex;
    while (at > 0 && scheduled.isBefore(heap.get((at - 1) / 2))) {
      at = moveInto(at, (at - 1) / 2);
    }
    int child = earlierChild(at);
    while (child >= 0 && heap.get(child).isBefore(scheduled)) {
      at = moveInto(at, child);
      child = earlierChild(at);
    }
    scheduled.heapIndex = at;
    heap.set(at, scheduled);
  }

  /** Moves an entry into the hole and returns the new hole. */
  private int moveInto(int hole, int from) {
    Schedulable moved = heap.get(from);
    moved.heapIndex = hole;
    heap.set(hole, moved);
    return from;
  }

  private int earlierChild(int parent) {
    int left = 2 * parent + 1;
    if (left >= heap.size()) {
      return -1;
    }
    boolean right = left + 1 < heap.size() && heap.get(left + 1).isBefore(heap.get(left));
    return right ? left + 1 : left;
  }
}
