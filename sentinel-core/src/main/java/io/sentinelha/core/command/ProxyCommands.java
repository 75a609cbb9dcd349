package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.ProxyProgress;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.ProxyHealth;
import io.sentinelha.quorum.snapshot.SnapshotReceiver;
import io.sentinelha.quorum.standby.LinkBriefing;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyText;
import io.sentinelha.quorum.stock.AliasedRule;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Handles SENTINEL PROXY, with which proxies register and learn where the master is. */
record ProxyCommands(
    Supplier<SupervisorView> view, LongSupplier clock, EngineGateway engine, Overview overview) {

  private static final Pattern TOKEN = Pattern.compile("[!-~]{1,300}");
  private static final Pattern ZONE = Pattern.compile("\\P{Cntrl}{0,300}");
  private static final Pattern TEXT = Pattern.compile("\\P{Cntrl}{0,2000}");
  private static final int MAX_LINK_ARGUMENTS = 101;
  private static final int MAX_REASON_LENGTH = 300;
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

  void handle(CommandCall call) {
    Args args = call.args();
    SupervisorView supervisor = view.get();
    PrimaryView master = supervisor.primaries().get(args.text(3));
    if (master == null) {
      throw InspectionCommands.NO_SUCH_MASTER;
    }
    String action = args.text(2).toLowerCase(Locale.ROOT);
    if (action.equals("report") && master.heldBackBy().isPresent()) {
      throw CommandError.of("TRYAGAIN " + master.heldBackBy().orElseThrow().reason());
    } else if (action.equals("report") && args.count() == 10) {
      engine.post(new Event.ProxyReported(master.name(), status(args)));
      writeInstructions(call.reply(), supervisor, master);
    } else if (action.equals("progress") && args.count() == 9) {
      engine.post(
          new Event.ProxyProgressed(master.name(), checked(args, 4, TOKEN), progress(args)));
      call.reply().ok();
    } else if (action.equals("leave") && args.count() == 5) {
      engine.post(new Event.ProxyLeft(master.name(), checked(args, 4, TOKEN)));
      call.reply().ok();
    } else if (action.equals("link")
        && args.count() % 2 == 1
        && args.count() <= MAX_LINK_ARGUMENTS) {
      engine.post(link(master, args));
      call.reply().ok();
    } else if (action.equals("health")
        && args.count() % 2 == 1
        && args.count() <= MAX_LINK_ARGUMENTS) {
      onHealth(master.name(), checked(args, 4, TOKEN), healthFields(args));
      call.reply().ok();
    } else if (action.equals("list") && args.count() == 4) {
      writeList(call.reply(), master.proxies());
    } else {
      throw CommandError.SYNTAX;
    }
  }

  private static ProxyState.Status status(Args args) {
    return new ProxyState.Status(
        checked(args, 4, TOKEN),
        checked(args, 5, TOKEN),
        checked(args, 6, ZONE),
        Long.parseLong(checked(args, 7, NUMBER)),
        Long.parseLong(checked(args, 8, NUMBER)),
        Long.parseLong(checked(args, 9, NUMBER)));
  }

  private static ProxyProgress progress(Args args) {
    return new ProxyProgress(
        Long.parseLong(checked(args, 5, NUMBER)) != 0,
        Long.parseLong(checked(args, 6, NUMBER)),
        Long.parseLong(checked(args, 7, NUMBER)),
        Long.parseLong(checked(args, 8, NUMBER)));
  }

  private static Event link(PrimaryView master, Args args) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = 5; i < args.count(); i += 2) {
      fields.put(checked(args, i, TOKEN), checked(args, i + 1, TEXT));
    }
    LinkStatus status = LinkStatus.of(fields).orElseThrow(() -> CommandError.SYNTAX);
    return new Event.LinkReported(master.name(), checked(args, 4, TOKEN), status, fields);
  }

  private void onHealth(String name, String id, Map<String, String> fields) {
    overview.onProxyHealth(name, id, ProxyHealth.of(fields).orElseThrow(() -> CommandError.SYNTAX));
    String verdict = fields.get("members-only");
    if (verdict != null) {
      Optional<String> whyNot = verdict.equals("yes") ? Optional.empty() : Optional.of(verdict);
      engine.post(new Event.ProxyCounts(name, id, whyNot, offer(fields)));
    }
  }

  private static Optional<ProxyState.Offer> offer(Map<String, String> fields) {
    String started = fields.getOrDefault("started", "");
    return Endpoint.parse(fields.getOrDefault("announce", ""))
        .filter(
            address -> TOKEN.matcher(address.host()).matches() && NUMBER.matcher(started).matches())
        .map(address -> new ProxyState.Offer(address, Long.parseLong(started)));
  }

  /** A reason may quote any error, and must not make the whole report invalid. */
  private static Map<String, String> healthFields(Args args) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (int i = 5; i < args.count(); i += 2) {
      String value = args.text(i + 1);
      fields.put(
          args.text(i),
          TextValidator.visible(value.substring(0, Math.min(value.length(), MAX_REASON_LENGTH))));
    }
    return fields;
  }

  private static String checked(Args args, int index, Pattern allowed) {
    if (!allowed.matcher(args.text(index)).matches()) {
      throw CommandError.SYNTAX;
    }
    return args.text(index);
  }

  private void writeInstructions(ReplyBuffer reply, SupervisorView supervisor, PrimaryView master) {
    boolean hasRole = !master.standby().record().equals(RoleRecord.NONE);
    boolean hasLink = master.settings().standbyLink().isPresent();
    boolean hasPlan =
        master.proxies().target().isPresent() || master.proxies().holdsOnlyPublishers();
    reply.map((hasRole ? 9 : 7) + (hasLink ? 1 : 0) + (hasPlan ? 2 : 0));
    if (hasPlan) {
      writePlan(reply, master.proxies());
    }
    if (hasLink) {
      writeBriefing(reply.bulk("link"), master);
    }
    if (hasRole) {
      reply.bulk("role").bulk(master.standby().reportAt(clock.getAsLong()).toString());
      reply.bulk("marks").bulk(StandbyText.format(master.standby().memory()));
    }
    reply.bulk("ip").bulk(master.address().host());
    reply.bulk("port").bulk(Integer.toString(master.address().port()));
    reply.bulk("config-epoch").bulk(Long.toString(master.proxies().epoch()));
    reply.bulk("hold-id").bulk(Long.toString(master.proxies().holdId()));
    reply.bulk("hold-ms").bulk(Long.toString(ProxyState.LEASE_MILLIS));
    var replicas =
        master.replicas().stream().filter(replica -> replica.info().status().announced()).toList();
    reply.bulk("replicas").array(replicas.size());
    for (NodeView replica : replicas) {
      reply.array(3).bulk(replica.address().host());
      reply.bulk(Integer.toString(replica.address().port())).bulk(master.zoneOf(replica.address()));
    }
    writeRule(reply.bulk("confirmation"), supervisor, master);
  }

  /**
   * It is never left out, because a proxy takes a supervisor without it for one that keeps no
   * replica set.
   */
  private static void writeRule(ReplyBuffer reply, SupervisorView supervisor, PrimaryView master) {
    reply.map(4);
    reply.bulk("id").bulk(supervisor.myId());
    reply.bulk("votes").bulk(supervisor.isVoter(supervisor.myId()) ? "1" : "0");
    reply.bulk("voters").bulk(Integer.toString(supervisor.voters(master)));
    reply.bulk("rule").bulk(master.proxies().rule().map(AliasedRule::toString).orElse(""));
  }

  private static void writePlan(ReplyBuffer reply, ProxyState state) {
    reply.bulk("hold-scope").bulk(state.holdsOnlyPublishers() ? "publishers" : "all");
    reply.bulk("prepare").array(state.target().isPresent() ? 3 : 0);
    state
        .target()
        .ifPresent(target ->
            reply
                .bulk(target.address().host())
                .bulk(Integer.toString(target.address().port()))
                .bulk(Long.toString(target.epoch())));
  }

  private void writeBriefing(ReplyBuffer reply, PrimaryView master) {
    long databases = overview.databases(master).orElse(Long.MAX_VALUE);
    List<SnapshotReceiver> nodes =
        master
            .nodes()
            .filter(node -> !node.isDown() && node.info().isKnown())
            .map(node -> node.info().asReceiver(node.address()))
            .toList();
    Map<String, String> fields =
        new LinkBriefing(
                master.standby().memory().copy(),
                databases,
                master.standby().followedSource(),
                Optional.of(nodes))
            .fields();
    reply.array(2L * fields.size());
    fields.forEach((name, value) -> reply.bulk(name).bulk(value));
  }

  private void writeList(ReplyBuffer reply, ProxyState proxies) {
    reply.array(proxies.registered().size());
    for (ProxyState.Registration proxy : proxies.registered()) {
      long age = Math.max(0, clock.getAsLong() - proxy.reportedAt());
      reply.map(5);
      reply.bulk("id").bulk(proxy.status().id());
      reply.bulk("address").bulk(proxy.status().address());
      reply.bulk("zone").bulk(proxy.status().zone());
      reply.bulk("clients").bulk(Long.toString(proxy.status().clients()));
      reply.bulk("last-report").bulk(Long.toString(age));
    }
  }
}
