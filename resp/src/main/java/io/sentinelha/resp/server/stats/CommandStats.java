package io.sentinelha.resp.server.stats;

import org.jspecify.annotations.Nullable;

/** The counters and latencies of one command, for INFO commandstats and latencystats. */
public final class CommandStats {

  private long calls;
  private long nanos;
  private long rejected;
  private long failed;
  private @Nullable LatencyHistogram latencies;

  public void recordCall(long tookNanos, boolean withError, boolean withLatency) {
    calls++;
    nanos += tookNanos;
    if (withError) {
      failed++;
    }
    if (withLatency) {
      if (latencies == null) {
        latencies = new LatencyHistogram();
      }
      latencies.add(tookNanos);
    }
  }

  /** Records the resumption of a blocked command, whose call has already been counted. */
  public void recordResumed(long tookNanos, boolean withError) {
    nanos += tookNanos;
    if (withError) {
      failed++;
    }
  }

  public void reject() {
    rejected++;
  }

  public void reset() {
    calls = 0;
    nanos = 0;
    rejected = 0;
    failed = 0;
    latencies = null;
  }

  public long calls() {
    return calls;
  }

  public long micros() {
    return nanos / 1000;
  }

  /** The number of calls rejected before execution. */
  public long rejected() {
    return rejected;
  }

  /** The number of calls that ran and replied with an error. */
  public long failed() {
    return failed;
  }

  /** The latency histogram, or null if nothing has been recorded. */
  public @Nullable LatencyHistogram latencies() {
    return latencies;
  }
}
