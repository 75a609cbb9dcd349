package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.whatif.NodeAnswer;
import io.sentinelha.core.whatif.NodeLifecycle;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The SENTINEL subcommands that a data node's start script, probe and stop hook send. */
record NodeCommands(Overview overview, EngineGateway engine) {

  static final String START_ROLE =
      "START-ROLE <name> <host:port> [EMPTY] [WAITED <seconds>] [LAST <epoch> <host:port>]";
  static final String IS_READY =
      "IS-READY <name> <host:port> <run-id> [ZONE <zone>] [LAST <epoch> <host:port>]";
  static final String PREPARE_STOP = "PREPARE-STOP <name> <host:port> [WAITED <seconds>]";

  void startRole(CommandCall call) {
    NodeRequest request = new NodeRequest(call.args(), START_ROLE);
    answerRole(call, request, node -> node.start(request.isEmpty, request.waitedMillis));
  }

  void isReady(CommandCall call) {
    NodeRequest request = new NodeRequest(call.args(), IS_READY);
    answerRole(
        call,
        request,
        node -> {
          if (!request.zone.isEmpty()) {
            node.ifNotIn(request.zone)
                .ifPresent(at -> saveZone(node.group().master(), new NodeZone(at, request.zone)));
          }
          return node.ready(request.runId);
        });
  }

  private void answerRole(
      CommandCall call, NodeRequest request, Function<NodeLifecycle, NodeAnswer> question) {
    String name = InspectionCommands.find(overview.view(), call).name();
    DiagnosticCommands.answer(
        call,
        lifecycle(name, request),
        (reply, node) -> {
          if (node.isEmpty()) {
            reply.error(InspectionCommands.NO_SUCH_MASTER.text());
          } else {
            NodeAnswer answer =
                request.outdated(node.get()).orElseGet(() -> question.apply(node.get()));
            write(reply, answer, node.get().group().master());
          }
        });
  }

  /** If two nodes change the list at once, the one that was overwritten repeats it next time. */
  private void saveZone(PrimaryView master, NodeZone entry) {
    ZoneSettings zones = master.settings().zones();
    if (zones.nodes().contains(entry)) {
      return; // The node's INFO reports another zone.
    }
    List<NodeZone> entries = new ArrayList<>(zones.nodes());
    entries.removeIf(other -> other.address().equals(entry.address()));
    entries.add(entry);
    String option = "node-zones";
    List<String> change =
        List.of(option, zones.withNodes(entries).options().getOrDefault(option, ""));
    engine.submit(id -> new Event.Set(id, master.name(), change), reply -> {});
  }

  void prepareStop(CommandCall call) {
    NodeRequest request = new NodeRequest(call.args(), PREPARE_STOP);
    PrimaryView before = InspectionCommands.find(overview.view(), call);
    Endpoint address = request.node.in(before).map(NodeView::address).orElse(Endpoint.NOWHERE);
    DiagnosticCommands.answer(
        call,
        overview
            .canStop(before.name(), Optional.of(address))
            .thenCompose(verdict -> stopStep(before, request, verdict))
            .thenCompose(step -> carryOut(before.name(), step)),
        (reply, answer) -> write(reply, answer, before));
  }

  /** A verdict counts only for the configuration in which it was asked for. */
  private CompletableFuture<NodeAnswer> stopStep(
      PrimaryView before, NodeRequest request, Optional<StopVerdict> verdict) {
    StopVerdict known = verdict.orElse(new StopVerdict(StopVerdict.Answer.NO, "the node is new"));
    return lifecycle(before.name(), request)
        .thenApply(
            node ->
                node.filter(n -> n.group().master().configEpoch().equals(before.configEpoch()))
                    .map(n -> n.stop(known, request.waitedMillis))
                    .orElse(NodeAnswer.tryAgain("the master has just changed")));
  }

  private CompletableFuture<NodeAnswer> carryOut(String name, NodeAnswer step) {
    if (step.kind() != NodeAnswer.Kind.SWITCHOVER) {
      return CompletableFuture.completedFuture(step);
    }
    CompletableFuture<EngineReply> end = new CompletableFuture<>();
    engine.submit(
        id ->
            new Event.Switchover(id, name, Optional.empty(), ManagementCommands.SWITCHOVER_MILLIS),
        end::complete);
    return end.thenApply(
        reply ->
            NodeAnswer.tryAgain(
                reply instanceof EngineReply.Refused refused
                    ? "the switchover failed: " + refused.text()
                    : "a replica has taken over, and the others must connect to it"));
  }

  private CompletableFuture<Optional<NodeLifecycle>> lifecycle(String name, NodeRequest request) {
    return overview
        .confirmations(name)
        .thenApply(group -> group.map(known -> new NodeLifecycle(known, request.node)));
  }

  private static void write(ReplyBuffer reply, NodeAnswer answer, PrimaryView master) {
    switch (answer.kind()) {
      case TRY_AGAIN -> reply.error("TRYAGAIN " + answer.reason());
      case STOP -> reply.ok();
      default ->
          reply
              .array(4)
              .bulk(answer.kind().wireName())
              .bulk(master.configEpoch().value())
              .bulk(master.address().host())
              .bulk((long) master.address().port());
    }
  }
}
