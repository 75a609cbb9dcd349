package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LineChange;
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
import io.sentinelha.core.lifecycle.volume.RollCall;
import io.sentinelha.core.lifecycle.volume.VolumeReport;
import io.sentinelha.core.lifecycle.volume.VolumeReports;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SENTINEL subcommands that a data node's start script, probe and stop hook send. */
final class NodeCommands {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  static final String START_ROLE =
      "START-ROLE <name> <host:port> [EMPTY | SNAPSHOT|FINAL-SNAPSHOT <replid> <offset>]"
          + " [REPLICAOF <host:port>] [WAITED <seconds>] [LAST <epoch> <host:port>] [VOLUME <report>]";
  static final String IS_READY =
      "IS-READY <name> <host:port> <run-id> [ZONE <zone>] [LAST <epoch> <host:port>] [VOLUME <report>]";
  static final String PREPARE_STOP = "PREPARE-STOP <name> <host:port> [WAITED <seconds>]";

  private final Overview overview;
  private final EngineGateway engine;
  private final LongSupplier clock;

  /** By the master's name. */
  private final Map<String, StopRequests> stopRequests = new HashMap<>();

  private final Map<String, VolumeReports> volumeReports = new HashMap<>();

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
        (node, hasLatestData) ->
            new NodeStart(
                    node.group(),
                    request.node,
                    request.files,
                    request.savedMaster,
                    request.waitedMillis)
                .answer(hasLatestData));
  }

  void isReady(CommandCall call) {
    NodeRequest request = new NodeRequest(call.args(), IS_READY);
    answerRole(
        call,
        request,
        (node, hasLatestData) -> {
          if (!request.zone.isEmpty()) {
            node.ifNotIn(request.zone)
                .ifPresent(at -> saveZone(node.group().master(), new NodeZone(at, request.zone)));
          }
          return node.ready(request.runId);
        });
  }

  private interface RoleQuestion {
    NodeAnswer answer(NodeLifecycle node, boolean hasLatestData);
  }

  private void answerRole(CommandCall call, NodeRequest request, RoleQuestion question) {
    String name = call.args().text(2);
    request.volume.ifPresent(any -> requireMayConfigure(call, name));
    if (!overview.view().primaries().containsKey(name)) {
      overview.onUnknownGroup(name);
      forgetRemovedGroups();
      throw InspectionCommands.NO_SUCH_MASTER;
    }
    DiagnosticCommands.answer(
        call,
        lifecycle(name, request),
        (reply, node) -> {
          if (node.isEmpty()) {
            reply.error(InspectionCommands.NO_SUCH_MASTER.text());
          } else {
            write(
                reply, decide(node.get(), request, question), node.get().group().master(), request);
          }
        });
  }

  /** A report can add nodes and move the master, which the user of the hooks must not. */
  private static void requireMayConfigure(CommandCall call, String name) {
    Command set = Objects.requireNonNull(call.server().commands().named("sentinel|set"));
    CommandError denial =
        call.server()
            .access()
            .check(call.client(), set, Args.of("SENTINEL", "SET", name), /* inExec= */ false);
    if (denial != null) {
      throw denial;
    }
  }

  private NodeAnswer decide(NodeLifecycle node, NodeRequest request, RoleQuestion question) {
    Optional<LineChange> line = node.group().master().heldBackBy();
    if (line.isPresent()) {
      return NodeAnswer.tryAgain(line.get().reason());
    }
    RollCall.Step step =
        request
            .volume
            .map(report -> callRoll(node.group(), report))
            .orElse(RollCall.Proceed.AS_USUAL);
    if (step instanceof RollCall.Wait wait) {
      noteWait(node, request, wait);
      return NodeAnswer.tryAgain(wait.reason());
    }
    if (step instanceof RollCall.Restore restore) {
      String name = node.group().master().name();
      engine.submit(id -> new Event.RestoreGroup(id, name, restore.group()), reply -> {});
      return NodeAnswer.tryAgain("by the volumes, the master is " + restore.group().master());
    }
    NodeAnswer answer =
        request
            .outdated(node)
            .orElseGet(() -> question.answer(node, step == RollCall.Proceed.AT_ONCE));
    if (answer.kind() == NodeAnswer.Kind.TRY_AGAIN) {
      noteWait(node, request, new RollCall.Wait(answer.reason(), ""));
    }
    return answer;
  }

  /** Only a node that runs has a run ID. */
  private void noteWait(NodeLifecycle node, NodeRequest request, RollCall.Wait wait) {
    if (request.runId.isEmpty()) {
      PrimaryView group = node.group().master();
      Endpoint known = request.node.in(group).map(NodeView::address).orElse(request.node.address());
      overview.onStartWaits(group.name(), known, wait.cause(), wait.remedy());
    }
  }

  private synchronized RollCall.Step callRoll(Confirmations group, VolumeReport report) {
    String name = group.master().name();
    RollCall rollCall =
        new RollCall(group, volumeReports.getOrDefault(name, VolumeReports.NONE), report);
    volumeReports.put(name, rollCall.reports());
    return rollCall.step();
  }

  private synchronized Optional<String> groupIdOf(String name) {
    return volumeReports.getOrDefault(name, VolumeReports.NONE).groupId();
  }

  private synchronized void forgetRemovedGroups() {
    volumeReports.keySet().retainAll(overview.view().primaries().keySet());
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
      write(call.reply(), NodeAnswer.of(NodeAnswer.Kind.UNKNOWN), before, request);
      return;
    }
    noteQuestion(before.name(), node.get());
    DiagnosticCommands.answer(
        call,
        overview
            .canStop(before.name(), node.map(NodeView::address))
            .thenCompose(verdict ->
                overview
                    .confirmations(before.name())
                    .thenCompose(group -> stopStep(before, request, verdict, group))),
        (reply, answer) -> write(reply, answer, before, request));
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
        ? switchOver(before.name(), stop.switchoverTarget(), self.get().address())
        : CompletableFuture.completedFuture(answer);
  }

  /**
   * If its switchover fails, this supervisor lets the master stop. The master needs a majority of
   * such answers, so another supervisor tries first.
   */
  private CompletableFuture<NodeAnswer> switchOver(
      String name, Optional<Endpoint> target, Endpoint stopping) {
    CompletableFuture<EngineReply> end = new CompletableFuture<>();
    engine.order(
        overview.onOrder(name, "the stop hook of " + stopping),
        id -> new Event.Switchover(id, name, target, ManagementCommands.SWITCHOVER_MILLIS),
        end::complete);
    return end.thenApply(reply -> {
      if (!(reply instanceof EngineReply.Refused refused)) {
        return NodeAnswer.tryAgain("a replica has taken over, and the others must connect to it");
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

  private void write(
      ReplyBuffer reply, NodeAnswer answer, PrimaryView master, NodeRequest request) {
    switch (answer.kind()) {
      case TRY_AGAIN -> reply.error("TRYAGAIN " + answer.reason());
      case STOP -> reply.ok();
      default -> {
        List<String> values = values(answer.kind(), master);
        if (request.volume.isPresent()) {
          values.add(master.standby().record().chosen().toString());
          groupIdOf(master.name()).ifPresent(values::add);
        }
        reply.array(values.size());
        values.forEach(reply::bulk);
      }
    }
  }

  /** Older hooks read only the first four values, and so start a head correctly too. */
  private static List<String> values(NodeAnswer.Kind kind, PrimaryView master) {
    return switch (kind) {
      case HEAD -> role("replica", master, master.settings().standbyLink().orElseThrow(), "link");
      case UNASSIGNED -> role("replica", master, NodeSnapshot.NO_MASTER, "unassigned");
      case STOPPED_MASTER -> role("master", master, master.address(), "stopped");
      default -> role(kind.wireName(), master, master.address());
    };
  }

  private static List<String> role(String role, PrimaryView master, Endpoint at, String... detail) {
    List<String> values =
        new ArrayList<>(
            List.of(role, master.configEpoch().toString(), at.host(), Integer.toString(at.port())));
    values.addAll(List.of(detail));
    return values;
  }
}
