package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.link.LettuceLinks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends queries to data nodes, on the links that are open.
 *
 * @param engineThread writes the queries, so that none lands inside a transaction of the engine
 */
record NodeProbe(LettuceLinks links, Executor engineThread) {

  static final long TIMEOUT_MILLIS = 1_500;

  /** No caller waits this long, and how a server started cannot be asked again later. */
  private static final long REQUEST_MILLIS = 30_000;

  CompletableFuture<Answer<List<String>>> ask(NodeView node, List<String> words) {
    CompletableFuture<Answer<List<String>>> reply = new CompletableFuture<>();
    if (node.isDown()) {
      reply.complete(Answer.none());
    } else {
      engineThread.execute(() -> links.query(node.address(), words, reply::complete));
    }
    return reply.completeOnTimeout(Answer.none(), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Sends any command whose reply bypasses the engine; {@code then} may run on any thread. */
  void send(Endpoint node, List<String> words, Consumer<Optional<List<String>>> then) {
    engineThread.execute(() -> links.query(node, words, reply -> then.accept(reply.value())));
  }

  /** The same as a {@link NodeQuery}. */
  CompletableFuture<Optional<List<String>>> request(Endpoint node, List<String> words) {
    CompletableFuture<Optional<List<String>>> reply = new CompletableFuture<>();
    send(node, words, reply::complete);
    return reply.completeOnTimeout(Optional.empty(), REQUEST_MILLIS, TimeUnit.MILLISECONDS);
  }
}
