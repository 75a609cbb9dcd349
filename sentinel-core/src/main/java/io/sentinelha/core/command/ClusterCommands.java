package io.sentinelha.core.command;

import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.roster.ClusterError;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.DeferredReply;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** SENTINEL CLUSTER: shows and changes cluster membership. */
record ClusterCommands(Supplier<Optional<Membership>> membership) {

  static final String NONE =
      "NOCLUSTER This supervisor has no member list and finds peers by hello messages:"
          + " set node.name, cluster.secret and cluster.discovery to form a cluster";

  void handle(CommandCall call) {
    Args args = call.args();
    Membership cluster = membership.get().orElseThrow(() -> CommandError.of(NONE));
    boolean force = args.is(args.count() - 1, "force");
    int given = args.count() - 3 - (force ? 1 : 0);
    if (args.is(2, "status") && args.count() == 3) {
      status(call.reply(), cluster.status());
    } else if (args.is(2, "join") && given == 1) {
      NodeName name = name(args, cluster);
      deferReply(call, then -> cluster.join(name, force, then));
    } else if (args.is(2, "leave") && given == 0) {
      deferReply(call, then -> cluster.leave(force, then));
    } else if (args.is(2, "force-leave") && given == 1) {
      NodeName name = name(args, cluster);
      deferReply(call, then -> cluster.forceLeave(name, force, then));
    } else if (args.is(2, "force-leave") && args.count() == 6 && args.is(4, "unsafe")) {
      NodeName name = name(args, cluster);
      deferReply(call, then -> cluster.forceNewCluster(name, args.text(5), then));
    } else if (args.is(2, "heal") && given == 0) {
      deferReply(call, cluster::heal);
    } else if (args.is(2, "forget") && given == 1) {
      deferReply(call, then -> cluster.forget(args.text(3), then));
    } else if (args.is(2, "discovery") && args.count() == 4 && args.is(3, "enable")) {
      deferReply(call, then -> cluster.discover(true, then));
    } else if (args.is(2, "discovery") && args.count() == 4 && args.is(3, "disable")) {
      deferReply(call, then -> cluster.discover(false, then));
    } else {
      call.reply()
          .error(
              "ERR Unknown subcommand or wrong number of arguments: SENTINEL CLUSTER STATUS |"
                  + " JOIN <name> [FORCE] | LEAVE [FORCE] | FORCE-LEAVE <name> [FORCE | UNSAFE <token>] |"
                  + " HEAL | FORGET <id> | DISCOVERY ENABLE|DISABLE");
    }
  }

  private static NodeName name(Args args, Membership cluster) {
    try {
      return name(args.text(3), cluster.status());
    } catch (IllegalArgumentException e) {
      throw CommandError.of("ERR Invalid node name: " + e.getMessage());
    }
  }

  /** A name without a host gets the host of the node that received the command. */
  static NodeName name(String text, ClusterStatus asked) {
    return NodeName.parse(text, asked.self().name().host());
  }

  static void deferReply(CommandCall call, Consumer<Consumer<Membership.Outcome>> command) {
    DeferredReply answer = call.defer();
    command.accept(outcome -> answer.complete(reply -> write(reply, outcome)));
  }

  private static void write(ReplyBuffer reply, Membership.Outcome outcome) {
    if (outcome.refusal().isEmpty()) {
      reply.ok();
    } else if (outcome.refusal().get() == ClusterError.IGNORED) {
      reply.simple("IGNORED");
    } else {
      reply.error(outcome.error().orElseThrow());
    }
  }

  private static void status(ReplyBuffer reply, ClusterStatus status) {
    List<ClusterStatus.Row> stopped =
        status.members().stream().filter(row -> !row.isRunning()).toList();
    reply.map(13);
    reply.bulk("name").bulk(status.self().name().toString());
    reply.bulk("id").bulk(status.self().id());
    reply.bulk("state").bulk(state(status));
    reply.bulk("cluster").bulk(status.roster().cluster());
    reply.bulk("version").integer(status.roster().version());
    reply.bulk("quorum").bulk(status.hasMajority() ? "ok" : "lost");
    reply.bulk("members").integer(status.members().size());
    names(reply.bulk("running_nodes"), status, ClusterStatus.Row::isRunning);
    names(reply.bulk("stopped_nodes"), status, row -> !row.isRunning());
    reply.bulk("stopped_for").map(stopped.size());
    stopped.forEach(row -> reply.bulk(row.member().name().toString()).integer(row.silentMillis()));
    names(
        reply.bulk("behind"),
        status,
        row -> row.version() != 0 && row.version() < status.roster().version());
    reply.bulk("plain_voters").array(status.roster().plain().size());
    status.roster().plain().forEach(reply::bulk);
    boolean isStuck = status.roster().exists() && !status.hasMajority();
    reply.bulk("unsafe").bulk(isStuck ? ClusterStatus.token(status.roster()) : "");
  }

  private static void names(
      ReplyBuffer reply, ClusterStatus status, Predicate<ClusterStatus.Row> which) {
    DiagnosticCommands.write(
        reply,
        status.members().stream().filter(which).map(row -> row.member().name()).sorted().toList());
  }

  private static String state(ClusterStatus status) {
    if (status.joining().isPresent()) {
      return "joining " + status.joining().get();
    }
    if (status.roster().exists()) {
      return status.members().size() == 1 ? "alone" : "member";
    }
    return status.away() ? "left" : "looking for others";
  }
}
