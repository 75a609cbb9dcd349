package io.sentinelha.core.recorder;

import java.time.Instant;

/**
 * The first record of a segment.
 *
 * @param runId a random id for one run of the process
 * @param index of this segment within that run, from 0
 * @param ordinal how many events the engine had handled in that run before this segment
 * @param dropped how many events directly before this segment were not recorded
 * @param version of the software that recorded it
 * @param fingerprint in format 3 the {@link EngineChecksum}; before, a checksum of the event types
 * @param wallMillis the start of the segment, in milliseconds since 1970
 * @param monotonicMillis the same instant on the engine's clock
 * @param seed of the engine's random generator
 */
record SegmentHeader(
    long runId,
    long index,
    long ordinal,
    long dropped,
    String version,
    int fingerprint,
    long wallMillis,
    long monotonicMillis,
    long seed) {

  /** Whether this segment directly follows the other. */
  boolean follows(SegmentHeader other) {
    return runId == other.runId && index == other.index + 1;
  }

  /** The time of day this many milliseconds after the segment began. */
  Instant timeAfter(long elapsed) {
    return Instant.ofEpochMilli(wallMillis + elapsed);
  }

  void write(RecordOutput out) {
    out.number(runId);
    out.count(index);
    out.count(ordinal);
    out.count(dropped);
    out.text(version);
    out.fixed(fingerprint);
    out.number(wallMillis);
    out.number(monotonicMillis);
    out.number(seed);
  }

  static SegmentHeader read(RecordInput in) {
    return new SegmentHeader(
        in.number(),
        in.count(),
        in.count(),
        in.count(),
        in.text(),
        in.fixed(),
        in.number(),
        in.number(),
        in.number());
  }
}
