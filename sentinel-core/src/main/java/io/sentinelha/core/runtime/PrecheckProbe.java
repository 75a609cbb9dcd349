package io.sentinelha.core.runtime;

import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.nodeconfig.NodeConfig;
import io.sentinelha.core.status.nodeconfig.NodeConfig.Contact;
import io.sentinelha.core.status.nodeconfig.PromotionChecks;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Reads the configuration of a group's nodes for a {@link Precheck}. */
record PrecheckProbe(
    BiFunction<NodeView, List<String>, CompletableFuture<Answer<List<String>>>> ask) {

  private static final long RETRY_MILLIS = 50;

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
    return all(NodeConfig.QUERIES.stream().map(words -> answer(node, words)).toList())
        .thenCombineAsync(
            probeErrors(node),
            (replies, errors) ->
                new NodeConfig(
                    node.address(),
                    contact(node, replies),
                    node.info().priority(),
                    node.info(),
                    replies.stream().map(Answer::value).toList(),
                    errors,
                    certificate));
  }

  private CompletableFuture<Map<NodePermission, String>> probeErrors(NodeView node) {
    Map<NodePermission, String> errors = new ConcurrentHashMap<>();
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    for (NodePermission permission : NodePermission.values()) {
      permission
          .probe()
          .map(words -> answer(node, words).thenApply(Answer::error))
          .map(reply -> reply.thenAccept(e -> e.ifPresent(text -> errors.put(permission, text))))
          .ifPresent(asked::add);
    }
    return all(asked).thenApply(done -> errors);
  }

  private static Contact contact(NodeView node, List<Answer<List<String>>> replies) {
    if (node.isDown()) {
      return Contact.DOWN;
    }
    return replies.contains(Answer.<List<String>>none()) ? Contact.SILENT : Contact.ANSWERED;
  }

  /**
   * A node without a connection gets as much time as a slow one. It may just have restarted, and
   * the checks refuse a target that they could not read.
   */
  private CompletableFuture<Answer<List<String>>> answer(NodeView node, List<String> words) {
    CompletableFuture<Answer<List<String>>> reply = new CompletableFuture<>();
    askUntilAnswered(node, words, reply);
    return reply.completeOnTimeout(Answer.none(), NodeProbe.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void askUntilAnswered(
      NodeView node, List<String> words, CompletableFuture<Answer<List<String>>> reply) {
    if (reply.isDone()) {
      return;
    }
    var _ =
        ask.apply(node, words)
            .thenAccept(answer -> {
              if (node.isDown() || !answer.equals(Answer.none())) {
                reply.complete(answer);
              } else {
                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> askUntilAnswered(node, words, reply));
              }
            });
  }

  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
  }
}
