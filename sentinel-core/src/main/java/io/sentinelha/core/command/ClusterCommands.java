package io.sentinelha.core.command;

import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.roster.ClusterStatus;
import io.sentinelha.quorum.roster.Member;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.quorum.roster.Refusal;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import io.sentinelha.resp.server.Deferred;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** SENTINEL CLUSTER: shows and changes cluster membership. */
final class ClusterCommands {

  static final String NONE =
      "NOCLUSTER This supervisor has no member list and finds peers by hello messages:"
          + " set node.name, cluster.secret and cluster.discovery to form a cluster";

  private final Supplier<Optional<Membership>> membership;

  ClusterCommands(Supplier<Optional<Membership>> membership) {
    this.membership = membership;
  }

  void handle(Call call) {
    Args words = call.args();
    Membership cluster = membership.get().orElseThrow(() -> CommandError.of(NONE));
    boolean force = words.is(words.count() - 1, "force");
    int given = words.count() - 3 - (force ? 1 : 0);
    if (words.is(2, "status") && words.count() == 3) {
      status(call.reply(), cluster.status());
    } else if (words.is(2, "join") && given == 1) {
      NodeName name = name(words, cluster);
      later(call, then -> cluster.join(name, force, then));
    } else if (words.is(2, "leave") && given == 0) {
      later(call, then -> cluster.leave(force, then));
    } else if (words.is(2, "force-leave") && given == 1) {
      NodeName name = name(words, cluster);
      later(call, then -> cluster.forceLeave(name, force, then));
    } else if (words.is(2, "force-leave") && words.count() == 6 && words.is(4, "unsafe")) {
      NodeName name = name(words, cluster);
      later(call, then -> cluster.goOnWithout(name, words.text(5), then));
    } else if (words.is(2, "heal") && given == 0) {
      later(call, cluster::heal);
    } else if (words.is(2, "forget") && given == 1) {
      later(call, then -> cluster.forget(words.text(3), then));
    } else if (words.is(2, "discovery") && words.count() == 4 && words.is(3, "enable")) {
      later(call, then -> cluster.discover(true, then));
    } else if (words.is(2, "discovery") && words.count() == 4 && words.is(3, "disable")) {
      later(call, then -> cluster.discover(false, then));
    } else {
      call.reply()
          .error(
              "ERR Unknown subcommand or wrong number of arguments: SENTINEL CLUSTER STATUS |"
                  + " JOIN <name> [FORCE] | LEAVE [FORCE] | FORCE-LEAVE <name> [FORCE | UNSAFE <token>] |"
                  + " HEAL | FORGET <id> | DISCOVERY ENABLE|DISABLE");
    }
  }

  private static NodeName name(Args words, Membership cluster) {
    try {
      return name(words.text(3), cluster.status());
    } catch (IllegalArgumentException e) {
      throw CommandError.of("ERR Invalid node name: " + e.getMessage());
    }
  }

  /** A name without a host gets the host of the node that received the command. */
  static NodeName name(String text, ClusterStatus asked) {
    return NodeName.parse(text, asked.self().name().host());
  }

  static void later(Call call, Consumer<Consumer<Membership.Outcome>> command) {
    Deferred answer = call.defer();
    command.accept(outcome -> answer.complete(reply -> write(reply, outcome)));
  }

  private static void write(Reply reply, Membership.Outcome outcome) {
    if (outcome.refusal().isEmpty()) {
      reply.ok();
    } else if (outcome.refusal().get() == Refusal.IGNORED) {
      reply.simple("IGNORED");
    } else {
      reply.error(outcome.error().orElseThrow());
    }
  }

  private static void status(Reply reply, ClusterStatus status) {
    List<ClusterStatus.Row> running =
        status.members().stream().filter(ClusterStatus.Row::isRunning).toList();
    List<ClusterStatus.Row> stopped =
        status.members().stream().filter(row -> !row.isRunning()).toList();
    reply.map(13);
    reply.bulk("name").bulk(status.self().name().toString());
    reply.bulk("id").bulk(status.self().id());
    reply.bulk("state").bulk(state(status));
    reply.bulk("cluster").bulk(status.roster().cluster());
    reply.bulk("version").integer(status.roster().version());
    reply.bulk("quorum").bulk(status.working() ? "ok" : "lost");
    reply.bulk("members").integer(status.members().size());
    names(reply.bulk("running_nodes"), running);
    names(reply.bulk("stopped_nodes"), stopped);
    reply.bulk("stopped_for").map(stopped.size());
    stopped.forEach(row -> reply.bulk(row.member().name().toString()).integer(row.silentMillis()));
    reply.bulk("behind");
    names(
        reply,
        status.members().stream()
            .filter(row -> row.version() != 0 && row.version() < status.roster().version())
            .toList());
    reply.bulk("plain_voters").array(status.roster().plain().size());
    status.roster().plain().forEach(reply::bulk);
    boolean isStuck = status.roster().exists() && !status.working();
    reply.bulk("unsafe").bulk(isStuck ? ClusterStatus.token(status.roster()) : "");
  }

  private static void names(Reply reply, List<ClusterStatus.Row> rows) {
    List<String> names =
        rows.stream()
            .map(ClusterStatus.Row::member)
            .map(Member::name)
            .sorted()
            .map(NodeName::toString)
            .toList();
    reply.array(names.size());
    names.forEach(reply::bulk);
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
