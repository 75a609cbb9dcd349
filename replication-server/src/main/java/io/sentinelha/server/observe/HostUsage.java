package io.sentinelha.server.observe;

/**
 * Memory and CPU usage as the operating system reports it, for INFO. Unknown values are 0.
 *
 * @param residentBytes the resident set size of the process
 * @param totalBytes the machine's physical memory
 * @param thread the CPU time of the event loop
 */
public record HostUsage(long residentBytes, long totalBytes, CpuTime process, CpuTime thread) {

  static final HostUsage UNKNOWN = new HostUsage(0, 0, new CpuTime(0, 0), new CpuTime(0, 0));

  /** CPU time in microseconds. */
  public record CpuTime(long user, long system) {}
}
