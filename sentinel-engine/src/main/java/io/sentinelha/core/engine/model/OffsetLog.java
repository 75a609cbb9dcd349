package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.History;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A master's recent replication offsets, which translate the offset of a replica into an age. INFO
 * cannot tell that age: a slow or partitioned replica reports its link as up.
 *
 * @param stream the replication ID that the offsets belong to
 * @param samples the oldest first
 */
public record OffsetLog(String stream, List<Sample> samples) {

  /** The master's offset at one time. */
  public record Sample(long at, long offset) {}

  public static final OffsetLog EMPTY = new OffsetLog("", List.of());

  private static final int MAX_SAMPLES = 64;

  public OffsetLog {
    samples = List.copyOf(samples);
  }

  /** Adds a sample, and drops those that are older than {@code keptMillis}. */
  public OffsetLog with(History master, long at, long keptMillis) {
    List<Sample> kept = new ArrayList<>(stream.equals(master.id()) ? samples : List.of());
    kept.removeIf(sample -> sample.at < at - keptMillis);
    if (kept.isEmpty() || at - kept.getLast().at >= keptMillis / MAX_SAMPLES) {
      kept.add(new Sample(at, master.offset()));
    }
    return new OffsetLog(master.id(), kept);
  }

  /** The last offset that the master is known to have had at that time; 0 if there is none. */
  public long offsetAt(long moment) {
    return samples.stream()
        .filter(sample -> sample.at <= moment)
        .mapToLong(Sample::offset)
        .max()
        .orElse(0);
  }

  /** For how long the master is known to have been past this offset; 0 if it is not. */
  public long ageOfFirstAfter(long offset, long now) {
    return samples.stream()
        .filter(sample -> sample.offset > offset)
        .mapToLong(sample -> now - sample.at)
        .findFirst()
        .orElse(0);
  }

  /** The latest time up to which a replica is known to have all writes; empty if unknown. */
  public OptionalLong completeUntil(String replicaStream, long replicaOffset) {
    return samples.stream()
        .filter(sample -> stream.equals(replicaStream) && sample.offset <= replicaOffset)
        .mapToLong(Sample::at)
        .max();
  }
}
