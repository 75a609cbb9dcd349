package io.sentinelha.server.observe;

/** Memory and CPU usage as the operating system reports it, for INFO. */
public interface HostUsage {

  HostUsage UNKNOWN = new HostUsage() {};

  /** CPU time in microseconds. */
  record CpuTime(long user, long system) {}

  /** The resident set size of the process, or 0 if unknown. */
  default long residentBytes() {
    return 0;
  }

  /** The machine's physical memory, or 0 if unknown. */
  default long totalBytes() {
    return 0;
  }

  /** The CPU time of the process. */
  default CpuTime process() {
    return new CpuTime(0, 0);
  }

  /** The CPU time of the calling thread. */
  default CpuTime thread() {
    return new CpuTime(0, 0);
  }
}
