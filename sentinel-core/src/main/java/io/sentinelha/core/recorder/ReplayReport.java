package io.sentinelha.core.recorder;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of a replay.
 *
 * @param listed how many of the segments were listed rather than replayed
 * @param compared steps whose effects were compared
 * @param checkpoints how often the engine's state was compared with a recorded one
 * @param announced events published
 * @param dropped events that the recorder reported as not recorded
 * @param notes findings that are not errors, such as a truncated end, a gap or a restart
 * @param problems read errors, each with file, offset and remedy
 */
public record ReplayReport(
    long segments,
    long listed,
    long events,
    long compared,
    long checkpoints,
    long announced,
    long dropped,
    List<String> notes,
    List<String> problems,
    Optional<Difference> difference) {

  /** The first step at which the replay differed from the recording. */
  public record Difference(String segment, long offset, Instant when, String what) {
    @Override
    public String toString() {
      return segment + ", offset " + offset + ", " + when + ": " + what;
    }
  }

  /** Whether everything could be read and no replayed step differed. */
  public boolean isFaithful() {
    return difference.isEmpty() && problems.isEmpty();
  }
}
