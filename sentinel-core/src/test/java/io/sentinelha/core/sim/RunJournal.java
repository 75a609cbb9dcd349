package io.sentinelha.core.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * The record of a simulation run: a hash of every event, effect and write, in order, and optionally
 * a readable transcript. The transcript is off by default, because any seed can be rerun.
 */
public final class RunJournal {

  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private final VirtualScheduler scheduler;
  private final List<String> lines = new ArrayList<>();
  private boolean writesLines;
  private long hash = PRIME;

  RunJournal(VirtualScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Turns on the transcript. */
  public void writeLines() {
    writesLines = true;
  }

  public boolean writesLines() {
    return writesLines;
  }

  /** Adds a value and the current time to the hash. */
  public void mix(long value) {
    long x = ((hash + scheduler.now()) ^ value) * PRIME;
    hash = x ^ x >>> 29;
  }

  public long hash() {
    return hash;
  }

  /** Records an event on a host in the hash and the transcript. */
  public void note(SimulatedHost who, String what) {
    mix(who.index); // Not the text, so that rewording it leaves the hash unchanged.
    if (writesLines) {
      line(who.name, what);
    }
  }

  /** Adds a transcript line without changing the hash. Check {@link #writesLines} first. */
  public void line(String who, String what) {
    long now = scheduler.now();
    StringBuilder text = new StringBuilder().append(now / 1_000).append('.');
    text.append(String.valueOf(1_000 + now % 1_000), 1, 4);
    while (text.length() < 8) {
      text.insert(0, ' ');
    }
    lines.add(text.append(' ').append(who).append(' ').append(what).toString());
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }
}
