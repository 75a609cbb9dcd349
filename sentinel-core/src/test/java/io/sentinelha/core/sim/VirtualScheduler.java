package io.sentinelha.core.sim;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The simulation's virtual clock and task queue. Tasks run in time order, and those of the same
 * millisecond in submission order. Nearly all tasks are due soon, so they go into a timing wheel
 * with 1 ms slots; later ones wait in a priority queue.
 */
public final class VirtualScheduler {

  private static final int SPAN = 1 << 12;
  private static final int MASK = SPAN - 1;
  private static final long BEGIN = 1_000;

  private static final class Task {
    final long moment;
    final long sequence;
    final Runnable work;
    @Nullable Task next;

    Task(long moment, long sequence, Runnable work) {
      this.moment = moment;
      this.sequence = sequence;
      this.work = work;
    }
  }

  private final @Nullable Task[] first = new Task[SPAN];
  private final @Nullable Task[] last = new Task[SPAN];
  private final PriorityQueue<Task> far =
      new PriorityQueue<>((a, b) ->
          a.moment != b.moment
              ? Long.compare(a.moment, b.moment)
              : Long.compare(a.sequence, b.sequence));
  private long now = BEGIN;
  private long sequence;

  public long now() {
    return now;
  }

  /** Schedules a task. If the time has passed, it runs after the tasks that are due now. */
  public void at(long moment, Runnable work) {
    Task task = new Task(Math.max(now, moment), sequence++, work);
    if (task.moment - now < SPAN) {
      append(task);
    } else {
      far.add(task);
    }
  }

  public void in(long millis, Runnable work) {
    at(now + millis, work);
  }

  private void append(Task task) {
    int slot = (int) task.moment & MASK;
    Task tail = last[slot];
    if (tail == null) {
      first[slot] = task;
    } else {
      tail.next = task;
    }
    last[slot] = task;
  }

  /** Runs all tasks up to {@code moment} and advances the clock to it. */
  public void runUntil(long moment) {
    while (true) {
      runSlot((int) now & MASK);
      if (now >= moment) {
        return;
      }
      now++;
      takeFromFar();
    }
  }

  private void runSlot(int slot) {
    Task task;
    while ((task = first[slot]) != null) {
      first[slot] = task.next;
      if (task.next == null) {
        last[slot] = null;
      }
      task.work.run();
    }
  }

  /**
   * Moves tasks into the wheel as they come in range, ahead of any scheduled for that time later.
   */
  private void takeFromFar() {
    Task head;
    while ((head = far.peek()) != null && head.moment - now < SPAN) {
      far.remove();
      append(head);
    }
  }
}
