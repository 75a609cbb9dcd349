package io.sentinelha.core.command;

import io.sentinelha.core.command.ApplicationView.ProxyLookup;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.DeferredReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The read-only SENTINEL subcommands, answered from the engine's last published view.
 *
 * @param clock the clock of the view's timestamps, in milliseconds
 */
record InspectionCommands(Supplier<SupervisorView> view, LongSupplier clock, ProcessAccess host) {

  static final CommandError NO_SUCH_MASTER = CommandError.of("ERR No such master with that name");
  private static final int NAME = 2;
  private static final int SCRIPT_FIELDS = 5;

  void addressByName(CommandCall call) {
    String name = call.args().text(NAME);
    ProxyLookup proxies = ApplicationView.proxiesFor(call);
    answer(
        call,
        new PlannedSwitches(view).isHeldBack(name),
        reply -> writeAddress(reply, name, proxies));
  }

  private void writeAddress(ReplyBuffer reply, String name, ProxyLookup proxies) {
    PrimaryView master = view.get().primaries().get(name);
    if (master == null || master.heldBackBy().isPresent()) {
      reply.nilArray();
      return;
    }
    Endpoint address = proxies.of(master).orElse(master.address());
    reply.array(2).bulk(address.host()).bulk((long) address.port());
  }

  void masters(CommandCall call) {
    ReplyBuffer reply = call.reply();
    Collection<PrimaryView> all = view.get().primaries().values();
    long now = clock.getAsLong();
    reply.array(all.size());
    ProxyLookup proxies = ApplicationView.proxiesFor(call);
    all.forEach(master -> InstanceFields.write(reply, master, proxies.of(master), Map.of(), now));
  }

  /**
   * During a switch, the reply names the former master, as Redis Sentinel's does. Lettuce would
   * keep that for 5 s, so it waits for the result of a planned switch.
   */
  void master(CommandCall call) {
    String name = find(view.get(), call).name();
    PlannedSwitches switches = new PlannedSwitches(view);
    boolean waits =
        switches.isHeldBack(name)
            || (SentinelServer.isLettuce(call.client()) && switches.isInProgress(name));
    ProxyLookup proxies = ApplicationView.proxiesFor(call);
    answer(call, waits, reply -> writeMaster(reply, name, proxies));
  }

  private void answer(CommandCall call, boolean waits, Consumer<ReplyBuffer> writer) {
    if (waits) {
      DeferredReply later = call.defer();
      new PlannedSwitches(view)
          .awaitResult(
              call.args().text(NAME), call.server().scheduler(), () -> later.complete(writer));
    } else {
      writer.accept(call.reply());
    }
  }

  private void writeMaster(ReplyBuffer reply, String name, ProxyLookup proxies) {
    PrimaryView master = view.get().primaries().get(name);
    if (master == null) {
      reply.error(NO_SUCH_MASTER.text());
    } else {
      InstanceFields.write(
          reply, master, proxies.of(master), forOtherSite(master), clock.getAsLong());
    }
  }

  /** The link of another site reads these fields here, because its login may run little else. */
  private Map<String, String> forOtherSite(PrimaryView master) {
    if (master.settings().standbyLink().isEmpty()) {
      return Map.of();
    }
    return master.standby().published();
  }

  void replicas(CommandCall call) {
    ReplyBuffer reply = call.reply();
    PrimaryView master = find(view.get(), call);
    long now = clock.getAsLong();
    List<NodeView> shown =
        master.replicas().stream().filter(replica -> replica.info().status().announced()).toList();
    reply.array(shown.size());
    Optional<Endpoint> proxy = ApplicationView.proxiesFor(call).of(master);
    shown.forEach(replica -> InstanceFields.write(reply, master, proxy, replica, now));
  }

  void peers(CommandCall call) {
    ReplyBuffer reply = call.reply();
    PrimaryView master = find(view.get(), call);
    long now = clock.getAsLong();
    reply.array(master.peers().size());
    master.peers().forEach(peer -> InstanceFields.write(reply, master, peer, now));
  }

  void myId(CommandCall call) {
    call.reply().bulk(view.get().myId());
  }

  /** The names are secrets, so they have a subcommand, and thus an ACL rule, of their own. */
  void renamedCommands(CommandCall call) {
    DiagnosticCommands.write(call.reply(), find(view.get(), call).settings().renamedCommands());
  }

  void pendingScripts(CommandCall call) {
    ReplyBuffer reply = call.reply();
    List<PendingScript> scripts = host.scripts();
    reply.array(scripts.size());
    for (PendingScript script : scripts) {
      reply.map(SCRIPT_FIELDS).bulk("argv").array(script.argv().size());
      script.argv().forEach(reply::bulk);
      reply.bulk("flags").bulk(script.isRunning() ? "running" : "scheduled");
      reply.bulk("pid").bulk(Long.toString(script.pid()));
      reply.bulk(script.isRunning() ? "run-time" : "run-delay");
      reply.bulk(Long.toString(script.millis()));
      reply.bulk("retry-num").bulk(Integer.toString(script.runs()));
    }
  }

  void infoCache(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    Map<String, PrimaryView> known = view.get().primaries();
    List<PrimaryView> wanted = new ArrayList<>();
    for (int i = NAME; i < request.count(); i++) {
      PrimaryView master = known.get(request.text(i));
      if (master != null && !wanted.contains(master)) {
        wanted.add(master);
      }
    }
    reply.array(2L * wanted.size());
    for (PrimaryView master : wanted) {
      reply.bulk(master.name()).array(1 + master.replicas().size());
      cached(reply, master.node());
      master.replicas().forEach(replica -> cached(reply, replica));
    }
  }

  private void cached(ReplyBuffer reply, NodeView node) {
    reply.array(2);
    if (node.info().receivedAt() < 0) {
      reply.integer(0).nil();
    } else {
      reply.integer(clock.getAsLong() - node.info().receivedAt()).bulk(node.info().reply().text());
    }
  }

  /** The master that a subcommand names; refused if it is not monitored. */
  static PrimaryView find(SupervisorView view, CommandCall call) {
    PrimaryView master = view.primaries().get(call.args().text(NAME));
    if (master == null) {
      throw NO_SUCH_MASTER;
    }
    return master;
  }
}
