package io.sentinelha.group;

import java.io.IOException;
import java.util.Optional;

/** A data node or supervisor that runs on threads of this JVM. */
final class JvmNode implements Node {

  /** Starts the node and returns the action that stops it. */
  interface Launcher {
    Runnable launch(String conf, Runnable onExit) throws Exception;
  }

  private final LoopbackFiles.NodeFiles place;
  private final Launcher launcher;
  private Optional<Runnable> stop = Optional.empty();

  private JvmNode(LoopbackFiles.NodeFiles place, Launcher launcher) {
    this.place = place;
    this.launcher = launcher;
  }

  static JvmNode start(LoopbackFiles.NodeFiles place, Launcher launcher) throws IOException {
    JvmNode node = new JvmNode(place, launcher);
    node.restart();
    return node;
  }

  @Override
  public String name() {
    return place.name();
  }

  @Override
  public String host() {
    return LoopbackFiles.HOST;
  }

  @Override
  public int port() {
    return place.port();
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
      stop =
          Optional.of(
              launcher.launch(
                  place.conf().toString(), () -> new Thread(this::kill, "end").start()));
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
