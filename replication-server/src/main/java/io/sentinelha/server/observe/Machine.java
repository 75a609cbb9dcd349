package io.sentinelha.server.observe;

/** What the machine tells of this process. */
public interface Machine {

  /** Knows nothing. */
  Machine UNKNOWN = new Machine() {};

  /** Microseconds of processor time. */
  record CpuTime(long user, long system) {}

  /** Memory that the process has; 0 if not known. */
  default long residentBytes() {
    return 0;
  }

  /** Memory of the machine; 0 if not known. */
  default long totalBytes() {
    return 0;
  }

  /** What the process has used. */
  default CpuTime process() {
    return new CpuTime(0, 0);
  }

  /** What the thread that asks has used. */
  default CpuTime thread() {
    return new CpuTime(0, 0);
  }
}
