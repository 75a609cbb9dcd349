package io.sentinelha.resp.server.loop;

/** A gate between a client's reply buffer and its transport, which can hold replies back. */
public interface OutputGate {

  /** Accepts reply bytes, which are valid only during the call. */
  void write(byte[] bytes, int from, int length);

  /** Takes back the last bytes written. Returns how many of them the transport has already. */
  long retract(long bytes);

  /** The size of the array that the gate would allocate to accept this many bytes, or 0. */
  default long allocationFor(long bytes) {
    return 0;
  }

  long held();

  /** Whether so much is held back that further requests must wait. */
  boolean isFull();
}
