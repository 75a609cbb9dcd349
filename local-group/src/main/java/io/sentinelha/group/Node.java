package io.sentinelha.group;

import java.io.IOException;

/** A data node or a supervisor of a {@link LocalGroup}. It keeps its address through restarts. */
public interface Node extends AutoCloseable {

  String name();

  String host();

  int port();

  boolean isAlive();

  /** Ends it without a hand-over, and returns when it has ended. */
  void kill() throws InterruptedException;

  /** Starts it again, on the files that it left. */
  void restart() throws IOException, InterruptedException;

  /** What it has logged so far. */
  String output() throws IOException;

  @Override
  void close();
}
