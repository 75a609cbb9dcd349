package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Wakes parts of the engine at the moments that they asked for, in a fixed order: by moment, then
 * by the order of asking. A part has one alarm; setting it again moves it.
 *
 * <p>The alarms form a heap in which every part knows its place, because nearly every event moves
 * one: an alarm that is moved leaves nothing behind.
 */
public final class Timers {

  /** Something that can be woken. */
  public abstract static class Schedulable {
    private long alarm = Long.MAX_VALUE;

    /** Decides between alarms of one moment. */
    private long ticket = -1;

    /** The place in the heap; negative while no alarm is set. */
    private int place = -1;

    private boolean isBefore(Schedulable other) {
      return alarm != other.alarm ? alarm < other.alarm : ticket < other.ticket;
    }
  }

  private final List<Schedulable> heap = new ArrayList<>();
  private long sequence;

  public void set(Schedulable scheduled, long moment) {
    if (scheduled.alarm == moment) {
      return;
    }
    if (moment == Long.MAX_VALUE) {
      cancel(scheduled);
      return;
    }
    scheduled.alarm = moment;
    scheduled.ticket = sequence++;
    settle(scheduled);
  }

  /** Moves an alarm to this moment unless it is set to an earlier one. */
  public void setBy(Schedulable scheduled, long moment) {
    if (moment < scheduled.alarm) {
      set(scheduled, moment);
    }
  }

  /** Forgets the alarm of something that is no longer there. */
  public void cancel(Schedulable scheduled) {
    scheduled.alarm = Long.MAX_VALUE;
    if (scheduled.place >= 0) {
      remove(scheduled);
    }
  }

  /**
   * Wakes everything that is due, once.
   *
   * @param wake looks at what is due and says when to look again
   */
  public void run(long now, ToLongFunction<Schedulable> wake) {
    while (next() <= now) {
      Schedulable scheduled = heap.get(0);
      cancel(scheduled);
      // A part that is not content with the present moment waits for the next millisecond, so that
      // one look can never become an endless one.
      set(scheduled, Math.max(now + 1, wake.applyAsLong(scheduled)));
    }
  }

  /** The next moment at which something is due; {@link Long#MAX_VALUE} for none. */
  public long next() {
    return heap.isEmpty() ? Long.MAX_VALUE : heap.get(0).alarm;
  }

  private void remove(Schedulable scheduled) {
    int hole = scheduled.place;
    scheduled.place = -1;
    Schedulable last = heap.remove(heap.size() - 1);
    if (last != scheduled) {
      last.place = hole;
      heap.set(hole, last);
      settle(last);
    }
  }

  /** Brings a sleeper, whose alarm may be any other than before, to where it belongs. */
  private void settle(Schedulable scheduled) {
    if (scheduled.place < 0) {
      scheduled.place = heap.size();
      heap.add(scheduled);
    }
    int at = scheduled.place;
    while (at > 0 && scheduled.isBefore(heap.get((at - 1) / 2))) {
      at = moveInto(at, (at - 1) / 2);
    }
    int child = soonerChild(at);
    while (child >= 0 && heap.get(child).isBefore(scheduled)) {
      at = moveInto(at, child);
      child = soonerChild(at);
    }
    scheduled.place = at;
    heap.set(at, scheduled);
  }

  /** Fills a hole from another place, which is the hole then. */
  private int moveInto(int hole, int from) {
    Schedulable moved = heap.get(from);
    moved.place = hole;
    heap.set(hole, moved);
    return from;
  }

  private int soonerChild(int parent) {
    int left = 2 * parent + 1;
    if (left >= heap.size()) {
      return -1;
    }
    boolean right = left + 1 < heap.size() && heap.get(left + 1).isBefore(heap.get(left));
    return right ? left + 1 : left;
  }

  void pass(Archive archive) {
    sequence = archive.number(sequence);
  }

  /** The alarm of one sleeper; where it is loaded, it is set. */
  public void pass(Archive archive, Schedulable scheduled) {
    scheduled.alarm = archive.number(scheduled.alarm);
    scheduled.ticket = archive.number(scheduled.ticket);
    if (archive.isLoading() && scheduled.alarm != Long.MAX_VALUE) {
      settle(scheduled);
    }
  }
}
