package io.sentinelha.it.bundled;

/** An interval during which a test kept a server from answering. */
final class ServerOutage {

  enum Kind {
    /** Killed or shut down; its memory is lost. */
    ENDED,
    /** Paused with SIGSTOP. */
    HUNG
  }

  final int port;
  final Kind kind;
  final boolean ofMaster;
  final long beganNanos = System.nanoTime();
  private volatile long endedNanos = Long.MAX_VALUE;

  ServerOutage(int port, Kind kind, boolean ofMaster) {
    this.port = port;
    this.kind = kind;
    this.ofMaster = ofMaster;
  }

  /** Records that the server was restarted or resumed. */
  void end() {
    endedNanos = System.nanoTime();
  }

  long endedNanos() {
    return endedNanos;
  }

  long millis() {
    return (endedNanos - beganNanos) / 1_000_000;
  }

  @Override
  public String toString() {
    return (ofMaster ? "master " : "replica ") + port + " " + kind + " for " + millis() + " ms";
  }
}
