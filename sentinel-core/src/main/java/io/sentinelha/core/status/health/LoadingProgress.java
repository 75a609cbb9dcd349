package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeFacts.Loading;
import io.sentinelha.core.engine.NodeFacts.Upstream;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.Optional;

/** Describes how far a node has got with loading its data or with a full sync, from its INFO. */
final class LoadingProgress {

  private LoadingProgress() {}

  /** What the node is doing, as the predicate of a sentence; empty if neither. */
  static Optional<String> of(NodeView node) {
    NodeFacts facts = node.info();
    if (node.info().isLoading()) {
      return Optional.of("is loading its data from disk" + loaded(facts.loading()));
    }
    return facts.upstream().sync().isRunning()
        ? Optional.of("is in a full sync" + received(facts.upstream()))
        : Optional.empty();
  }

  private static String loaded(Loading load) {
    if (load.totalBytes() == 0 || load.loadedBytes() == 0) {
      return "";
    }
    return " (%s%%, about %s s left)".formatted(load.percent(), load.secondsLeft());
  }

  /** A master that streams its snapshot announces no size. */
  private static String received(Upstream upstream) {
    long megabytes = upstream.sync().readBytes() >> 20;
    long total = upstream.sync().totalBytes() >> 20;
    return " (%s%s MB received)".formatted(megabytes, total > 0 ? " of " + total : "");
  }
}
