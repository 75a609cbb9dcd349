package io.sentinelha.server.replication.master;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.replication.stream.OwnStream;

/** Asks replicas how far they are: once for all who want to know in a turn. */
public final class Acknowledgements {

  private final Engine engine;
  private final OwnStream own;
  private boolean wanted;
  private boolean needsPing;

  public Acknowledgements(Engine engine, OwnStream own) {
    this.engine = engine;
    this.own = own;
  }

  /** Somebody waits for replicas. */
  void ask() {
    wanted = true;
  }

  /**
   * Requests an acknowledgement of more than the stream holds now, and returns the least offset
   * that proves it. A replica answers GETACK with the offset before it, so a PING goes first.
   */
  long askBeyond(long endOfStream) {
    wanted = true;
    needsPing = true;
    return endOfStream + 1;
  }

  /** At the end of a turn. In a pause nothing goes into the stream, so that offsets stand still. */
  public void endOfTurn() {
    if (wanted && !engine.pause().isActive()) {
      wanted = false;
      if (own.isActive()) {
        if (needsPing) {
          own.ping();
        }
        own.askForAcks();
      }
      needsPing = false;
    }
  }
}
