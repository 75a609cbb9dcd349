package io.sentinelha.server.replication.master;

import io.sentinelha.resp.server.ClientPause;
import io.sentinelha.server.replication.stream.MasterStreamWriter;

/**
 * Sends REPLCONF GETACK to the replicas, at most once per event loop iteration however many clients
 * are waiting.
 */
public final class AckRequester {

  private final ClientPause pause;
  private final MasterStreamWriter own;
  private boolean wanted;
  private boolean needsPing;

  public AckRequester(ClientPause pause, MasterStreamWriter own) {
    this.pause = pause;
    this.own = own;
  }

  /** Requests a GETACK at the end of this iteration. */
  void request() {
    wanted = true;
  }

  /**
   * Requests an acknowledgement of more than the stream holds now, and returns the least offset
   * that proves it. A replica answers GETACK with the offset before it, so a PING goes first.
   */
  long requestBeyond(long endOfStream) {
    wanted = true;
    needsPing = true;
    return endOfStream + 1;
  }

  /** Sends the pending request, unless writes are paused: the offset must not advance then. */
  public void endOfIteration() {
    if (wanted && !pause.isActive()) {
      wanted = false;
      if (own.isActive()) {
        if (needsPing) {
          own.ping();
        }
        own.requestAcks();
      }
      needsPing = false;
    }
  }
}
