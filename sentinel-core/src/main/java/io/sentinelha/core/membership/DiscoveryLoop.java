package io.sentinelha.core.membership;

import io.sentinelha.core.discovery.NodeFinder;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs discovery periodically on its own thread, and logs when it fails or recovers. */
final class DiscoveryLoop implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private final NodeFinder finder;
  private final Duration pause;
  private final Consumer<List<NodeName>> found;
  private final Thread thread = new Thread(this::run, "discovery");
  private volatile String last = "";

  DiscoveryLoop(NodeFinder finder, Duration pause, Consumer<List<NodeName>> found) {
    this.finder = finder;
    this.pause = pause;
    this.found = found;
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  /** The error of the last attempt; empty if it succeeded. */
  String error() {
    return last;
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        discover();
        Thread.sleep(pause.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void discover() {
    String now;
    List<NodeName> names = List.of();
    try {
      finder.register();
      names = finder.find();
      now = "";
    } catch (IOException | RuntimeException e) {
      now = String.valueOf(e.getMessage());
    }
    if (!now.equals(last)) {
      last = now;
      if (now.isEmpty()) {
        log.info("Discovery works again: {} found", names.size());
      } else {
        log.warn("Discovery of other supervisors failed and will be retried: {}", now);
      }
    }
    found.accept(names);
  }

  @Override
  public void close() {
    thread.interrupt();
    finder.close();
  }
}
