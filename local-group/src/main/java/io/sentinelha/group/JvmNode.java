package io.sentinelha.group;

import java.io.IOException;
import java.util.Optional;

/** A data node, supervisor or proxy that runs on threads of this JVM. */
final class JvmNode implements Node {

  /** Starts the node and returns the action that stops it. */
  interface Launcher {
    Runnable launch(Runnable onExit) throws Exception;
  }

  private final String name;
  private final int port;
  private final Launcher launcher;
  private Optional<Runnable> stop = Optional.empty();

  private JvmNode(String name, int port, Launcher launcher) {
    this.name = name;
    this.port = port;
    this.launcher = launcher;
  }

  static JvmNode start(String name, int port, Launcher launcher) throws IOException {
    JvmNode node = new JvmNode(name, port, launcher);
    node.restart();
    return node;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String host() {
    return LoopbackFiles.HOST;
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public synchronized boolean isAlive() {
    return stop.isPresent();
  }

  @Override
  public synchronized void kill() {
    stop.ifPresent(Runnable::run);
    stop = Optional.empty();
  }

  @Override
  public synchronized void restart() throws IOException {
    kill();
    try {
      // Stop it from another thread, because stopping waits for the node's own.
      stop = Optional.of(launcher.launch(() -> new Thread(this::kill, "end").start()));
    } catch (Exception e) {
      throw new IOException(name() + " cannot start: " + e.getMessage(), e);
    }
  }

  @Override
  public String output() {
    return "(see the log of this JVM)";
  }

  @Override
  public void close() {
    kill();
  }
}
