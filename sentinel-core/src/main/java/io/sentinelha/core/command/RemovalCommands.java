package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.membership.Membership;
import io.sentinelha.quorum.roster.ClusterMember;
import io.sentinelha.quorum.roster.Roster;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.CommandCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** SENTINEL REMOVE-REPLICA and REMOVE-SUPERVISOR, and REMOVALS, which forwards them to peers. */
record RemovalCommands(
    Supplier<SupervisorView> view,
    ManagementCommands management,
    Supplier<Optional<Membership>> membership) {

  void replica(CommandCall call) {
    String address =
        address(call.args().text(3))
            .orElseThrow(
                () -> CommandError.of("ERR Invalid address: name the replica as host:port"));
    submit(call, Removal.Kind.REPLICA, address);
  }

  /** In a cluster, removing a voter is a membership change, so it applies to all masters. */
  void supervisor(CommandCall call) {
    String subject = address(call.args().text(3)).orElse(call.args().text(3));
    SupervisorView.PrimaryView master = view.get().primaries().get(call.args().text(2));
    Membership cluster = membership.get().orElse(null);
    if (cluster == null || master == null) {
      submit(call, Removal.Kind.SUPERVISOR, subject);
      return;
    }
    String id =
        master.peers().stream()
            .filter(peer -> peer.address().toString().equals(subject))
            .map(PeerView::runId)
            .findFirst()
            .orElse(subject);
    Roster roster = cluster.status().roster();
    Optional<ClusterMember> member =
        roster.members().stream()
            .filter(m -> Stream.of(m.id(), m.name().toString()).anyMatch(id::equals))
            .filter(m -> !m.id().equals(view.get().myId()))
            .findFirst();
    if (member.isPresent()) {
      ClusterCommands.deferReply(
          call, then -> cluster.forceLeave(member.get().name(), false, then));
    } else if (roster.plain().contains(id)) {
      ClusterCommands.deferReply(call, then -> cluster.forget(id, then));
    } else {
      submit(call, Removal.Kind.SUPERVISOR, subject);
    }
  }

  private static Optional<String> address(String text) {
    return Endpoint.parse(text)
        .flatMap(at -> HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())))
        .map(Endpoint::toString);
  }

  private void submit(CommandCall call, Removal.Kind kind, String subject) {
    String name = call.args().text(2);
    long wall = System.currentTimeMillis();
    management.submit(call, id -> new Event.RemoveNode(id, name, kind, subject, wall));
  }

  void forwarded(CommandCall call) {
    Args request = call.args();
    String name = request.text(2);
    List<Removal> removals = new ArrayList<>();
    for (int i = 3; i < request.count(); i += Removal.TOKENS) {
      int end = Math.min(i + Removal.TOKENS, request.count());
      removals.add(
          Removal.parse(IntStream.range(i, end).mapToObj(request::text).toList())
              .orElseThrow(() -> CommandError.SYNTAX));
    }
    management.submit(call, id -> new Event.RemovalsTold(id, name, List.copyOf(removals)));
  }
}
