package io.sentinelha.resp.server.loop;

/** A gate between a client's reply buffer and its transport, which can hold replies back. */
public interface OutputGate {

  /** Accepts reply bytes, which are valid only during the call. */
  void write(byte[] bytes, int from, int length);

  /** Bytes that are held back. */
  long held();

  /** Whether so much is held back that further requests must wait. */
  boolean isFull();
}
