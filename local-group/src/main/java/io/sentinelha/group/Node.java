package io.sentinelha.group;

import java.io.IOException;

/**
 * A data node, supervisor or proxy of a {@link LocalGroup}. It keeps its address through restarts.
 */
public interface Node extends AutoCloseable {

  String name();

  String host();

  int port();

  boolean isAlive();

  /** Stops the node abruptly, without a switchover, and waits until it has stopped. */
  void kill() throws InterruptedException;

  /** Starts the node again with its existing files. */
  void restart() throws IOException, InterruptedException;

  /** Returns its log output so far. */
  String output() throws IOException;

  @Override
  void close();
}
