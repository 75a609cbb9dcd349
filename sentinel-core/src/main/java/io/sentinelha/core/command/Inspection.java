package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The read-only SENTINEL subcommands, answered from the engine's last published view. */
final class Inspection {

  static final CommandError NO_SUCH_PRIMARY = CommandError.of("ERR No such master with that name");
  private static final int NAME = 2;
  private static final int SCRIPT_FIELDS = 5;

  private final Supplier<SupervisorView> view;
  private final LongSupplier clock;
  private final Host host;

  /**
   * @param clock the clock of the view's timestamps, in milliseconds
   */
  Inspection(Supplier<SupervisorView> view, LongSupplier clock, Host host) {
    this.view = view;
    this.clock = clock;
    this.host = host;
  }

  void addressByName(Call call) {
    Args request = call.args();
    Reply reply = call.reply();
    PrimaryView primary = view.get().primaries().get(request.text(NAME));
    if (primary == null) {
      reply.nilArray();
      return;
    }
    Endpoint address = primary.address();
    reply.array(2).bulk(address.host()).bulk((long) address.port());
  }

  void primaries(Call call) {
    Reply reply = call.reply();
    Collection<PrimaryView> all = view.get().primaries().values();
    long now = clock.getAsLong();
    reply.array(all.size());
    all.forEach(primary -> InstanceFields.write(reply, primary, now));
  }

  void primary(Call call) {
    InstanceFields.write(call.reply(), find(view.get(), call), clock.getAsLong());
  }

  void replicas(Call call) {
    Reply reply = call.reply();
    PrimaryView primary = find(view.get(), call);
    long now = clock.getAsLong();
    List<NodeView> shown = primary.replicas().stream().filter(NodeView::announced).toList();
    reply.array(shown.size());
    shown.forEach(replica -> InstanceFields.write(reply, primary, replica, now));
  }

  void peers(Call call) {
    Reply reply = call.reply();
    PrimaryView primary = find(view.get(), call);
    long now = clock.getAsLong();
    reply.array(primary.peers().size());
    primary.peers().forEach(peer -> InstanceFields.write(reply, primary, peer, now));
  }

  void checkQuorum(Call call) {
    Reply reply = call.reply();
    SupervisorView now = view.get();
    QuorumCheck check = now.checkQuorum(find(now, call));
    if (check.isPassed()) {
      reply.simple(check.text());
    } else {
      reply.error(check.text());
    }
  }

  void myId(Call call) {
    Reply reply = call.reply();
    reply.bulk(view.get().myId());
  }

  void pendingScripts(Call call) {
    Reply reply = call.reply();
    List<PendingScript> scripts = host.scripts();
    reply.array(scripts.size());
    for (PendingScript script : scripts) {
      reply.map(SCRIPT_FIELDS).bulk("argv").array(script.words().size());
      script.words().forEach(reply::bulk);
      reply.bulk("flags").bulk(script.isRunning() ? "running" : "scheduled");
      reply.bulk("pid").bulk(Long.toString(script.pid()));
      reply.bulk(script.isRunning() ? "run-time" : "run-delay");
      reply.bulk(Long.toString(script.millis()));
      reply.bulk("retry-num").bulk(Integer.toString(script.runs()));
    }
  }

  void infoCache(Call call) {
    Args request = call.args();
    Reply reply = call.reply();
    Map<String, PrimaryView> known = view.get().primaries();
    List<PrimaryView> wanted = new ArrayList<>();
    for (int i = NAME; i < request.count(); i++) {
      PrimaryView primary = known.get(request.text(i));
      if (primary != null && !wanted.contains(primary)) {
        wanted.add(primary);
      }
    }
    reply.array(2L * wanted.size());
    for (PrimaryView primary : wanted) {
      reply.bulk(primary.name()).array(1 + primary.replicas().size());
      cached(reply, primary.node());
      primary.replicas().forEach(replica -> cached(reply, replica));
    }
  }

  private void cached(Reply reply, NodeView node) {
    reply.array(2);
    if (node.infoAt() < 0) {
      reply.integer(0).nil();
    } else {
      reply.integer(clock.getAsLong() - node.infoAt()).bulk(node.infoText());
    }
  }

  /** The master that a subcommand names; refused if it is not monitored. */
  static PrimaryView find(SupervisorView view, Call call) {
    PrimaryView primary = view.primaries().get(call.args().text(NAME));
    if (primary == null) {
      throw NO_SUCH_PRIMARY;
    }
    return primary;
  }
}
