package io.sentinelha.core.runtime;

import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.info.NodeFacts;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.NodeConfig;
import io.sentinelha.core.status.nodeconfig.PromotionChecks;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads the configuration of a group's nodes for a {@link Precheck}, on the links that are open.
 *
 * @param engineThread writes the queries, so that none lands inside a transaction of the engine
 */
record NodeProbe(LettuceLinks links, Executor engineThread) {

  private static final long TIMEOUT_MILLIS = 1_500;

  /** No caller waits this long, and how a server started cannot be asked again later. */
  private static final long REQUEST_MILLIS = 30_000;

  CompletableFuture<List<Precheck.Item>> precheck(PrimaryView primary, Observations observed) {
    List<NodeView> nodes = primary.nodes().toList();
    // During a failover, clients are already sent to a node that is still listed as a replica.
    boolean isPromoted = nodes.stream().anyMatch(n -> n.address().equals(primary.address()));
    Endpoint master = isPromoted ? primary.address() : primary.node().address();
    RemedyCommands commands =
        new RemedyCommands(primary.name(), primary.settings().auth(), observed);
    return all(nodes.stream().map(node -> read(node, observed)).toList())
        .thenApplyAsync(
            configs -> PromotionChecks.of(primary.settings(), commands, master, configs));
  }

  private CompletableFuture<NodeConfig> read(NodeView node, Observations observed) {
    Optional<X509Certificate> certificate =
        Optional.ofNullable(observed.network().handshakes().get(node.address()))
            .flatMap(handshake -> handshake.path().stream().findFirst());
    return all(NodeConfig.QUERIES.stream().map(words -> query(node, words)).toList())
        .thenCombineAsync(
            probeErrors(node),
            (replies, errors) ->
                new NodeConfig(
                    node.address(),
                    node.isDown(),
                    node.priority(),
                    NodeFacts.of(node),
                    replies,
                    errors,
                    certificate));
  }

  private CompletableFuture<Map<NodePermission, String>> probeErrors(NodeView node) {
    Map<NodePermission, String> errors = new ConcurrentHashMap<>();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (NodePermission permission : NodePermission.values()) {
      permission
          .probe()
          .map(words -> ask(node, words).thenApply(Answer::error))
          .map(reply -> reply.thenAccept(e -> e.ifPresent(text -> errors.put(permission, text))))
          .ifPresent(asked::add);
    }
    return all(asked).thenApply(done -> errors);
  }

  private CompletableFuture<Optional<List<String>>> query(NodeView node, List<String> words) {
    return ask(node, words).thenApply(Answer::value);
  }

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

  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
  }
}
