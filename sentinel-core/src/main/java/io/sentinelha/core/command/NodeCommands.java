package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.ZoneSettings;
import io.sentinelha.core.engine.ZoneSettings.NodeZone;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeLifecycle;
import io.sentinelha.core.lifecycle.NodeStart;
import io.sentinelha.core.lifecycle.NodeStop;
import io.sentinelha.core.lifecycle.StopRequests;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SENTINEL subcommands that a data node's start script, probe and stop hook send. */
final class NodeCommands {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  static final String START_ROLE =
      "START-ROLE <name> <host:port> [EMPTY | SNAPSHOT|FINAL-SNAPSHOT <replid> <offset>]"
          + " [REPLICAOF <host:port>] [WAITED <seconds>] [LAST <epoch> <host:port>]";
  static final String IS_READY =
      "IS-READY <name> <host:port> <run-id> [ZONE <zone>] [LAST <epoch> <host:port>]";
  static final String PREPARE_STOP = "PREPARE-STOP <name> <host:port> [WAITED <seconds>]";

  private final Overview overview;
  private final EngineGateway engine;
  private final LongSupplier clock;

  /** By the master's name. */
  private final Map<String, StopRequests> stopRequests = new HashMap<>();

  NodeCommands(Overview overview, EngineGateway engine, LongSupplier clock) {
    this.clock = clock;
    this.overview = overview;
    this.engine = engine;
  }

  void startRole(CommandCall call) {
    NodeRequest request = new NodeRequest(call.args(), START_ROLE);
    answerRole(
        call,
        request,
        node ->
            new NodeStart(
                    node.group(),
                    request.node,
                    request.files,
                    request.savedMaster,
                    request.waitedMillis)
                .answer());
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
    Optional<NodeView> node = request.node.in(before);
    if (node.isEmpty()) {
      write(call.reply(), NodeAnswer.of(NodeAnswer.Kind.UNKNOWN), before);
      return;
    }
    noteQuestion(before.name(), node.get());
    DiagnosticCommands.answer(
        call,
        overview
            .canStop(before.name(), node.map(NodeView::address))
            .thenCompose(
                verdict ->
                    overview
                        .confirmations(before.name())
                        .thenCompose(group -> stopStep(before, request, verdict, group))),
        (reply, answer) -> write(reply, answer, before));
  }

  /** The verdict can take seconds, in which the master must not hand over to this node. */
  private synchronized void noteQuestion(String name, NodeView node) {
    stopRequests.keySet().retainAll(overview.view().primaries().keySet());
    StopRequests earlier = stopRequests.getOrDefault(name, StopRequests.NONE);
    stopRequests.put(name, earlier.with(node, false, clock.getAsLong()));
  }

  /** Takes one question at a time, so that each meets the permissions of the earlier ones. */
  private synchronized CompletableFuture<NodeAnswer> stopStep(
      PrimaryView before,
      NodeRequest request,
      Optional<StopVerdict> verdict,
      Optional<Confirmations> group) {
    Optional<NodeView> self = group.flatMap(now -> request.node.in(now.master()));
    // A verdict counts only for the configuration in which it was asked for.
    if (verdict.isEmpty()
        || self.isEmpty()
        || !group.orElseThrow().master().configEpoch().equals(before.configEpoch())) {
      return CompletableFuture.completedFuture(NodeAnswer.tryAgain("the group has just changed"));
    }
    StopRequests earlier = stopRequests.getOrDefault(before.name(), StopRequests.NONE);
    NodeStop stop = new NodeStop(group.orElseThrow(), self.get(), earlier);
    NodeAnswer answer = stop.answer(verdict.get(), request.waitedMillis);
    stopRequests.put(before.name(), stop.requestsAfter(answer));
    return answer.kind() == NodeAnswer.Kind.SWITCHOVER
        ? switchOver(before.name(), stop.switchoverTarget())
        : CompletableFuture.completedFuture(answer);
  }

  /**
   * If its switchover fails, this supervisor lets the master stop. The master needs a majority of
   * such answers, so another supervisor tries first.
   */
  private CompletableFuture<NodeAnswer> switchOver(String name, Optional<Endpoint> target) {
    CompletableFuture<EngineReply> end = new CompletableFuture<>();
    engine.submit(
        id -> new Event.Switchover(id, name, target, ManagementCommands.SWITCHOVER_MILLIS),
        end::complete);
    return end.thenApply(
        reply -> {
          if (!(reply instanceof EngineReply.Refused refused)) {
            return NodeAnswer.tryAgain(
                "a replica has taken over, and the others must connect to it");
          }
          if (refused.text().startsWith("INPROG")) {
            return NodeAnswer.tryAgain("the master is being changed");
          }
          log.atWarn()
              .addKeyValue("master", name)
              .addKeyValue("reason", refused.text())
              .log("the master is stopping, and its switchover failed");
          return NodeAnswer.of(NodeAnswer.Kind.STOP);
        });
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
      // Older hooks read only the first four values, and so start a head correctly too.
      case HEAD ->
          role(reply.array(5), "replica", master, master.settings().standbyLink().orElseThrow())
              .bulk("link");
      case UNASSIGNED ->
          role(reply.array(5), "replica", master, NodeSnapshot.NO_MASTER).bulk("unassigned");
      case STOPPED_MASTER ->
          role(reply.array(5), "master", master, master.address()).bulk("stopped");
      default -> role(reply.array(4), answer.kind().wireName(), master, master.address());
    }
  }

  private static ReplyBuffer role(ReplyBuffer reply, String role, PrimaryView master, Endpoint at) {
    return reply
        .bulk(role)
        .bulk(master.configEpoch().value())
        .bulk(at.host())
        .bulk((long) at.port());
  }
}
