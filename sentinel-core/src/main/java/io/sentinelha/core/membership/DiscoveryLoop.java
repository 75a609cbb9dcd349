package io.sentinelha.core.membership;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.discovery.NodeFinder;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs discovery periodically on its own thread, and logs when it fails or recovers. */
final class DiscoveryLoop implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private final NodeFinder finder;
  private final Duration pause;
  private final Consumer<List<NodeName>> found;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("discovery", true));
  private volatile String last = "";

  DiscoveryLoop(NodeFinder finder, Duration pause, Consumer<List<NodeName>> found) {
    this.finder = finder;
    this.pause = pause;
    this.found = found;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // It ends with its thread.
  void start() {
    thread.scheduleWithFixedDelay(this::discover, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The error of the last attempt; empty if it succeeded. */
  String error() {
    return last;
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
    thread.shutdownNow();
    finder.close();
  }
}
