package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.IpLiteral;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.acl.Acl;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.Transport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a supervisor that asks for no password from lending the servers' password to the whole
 * network. Only its own machine and those of its groups may then change anything.
 */
record OutsiderGuard(Supplier<SupervisorView> view, Acl acl) {

  /** Diagnostics, and what proxies, start hooks and voters send. Those may be behind a NAT. */
  private static final Set<String> OPEN =
      Set.of(
          "ckquorum",
          "status",
          "precheck",
          "whatif",
          "can-stop",
          "history",
          "explain",
          "info-cache",
          "pending-scripts",
          "start-role",
          "is-ready",
          "proxy",
          "is-master-down-by-addr",
          "is-primary-down-by-addr",
          "summary",
          "copies");

  /** The commands other than SENTINEL that reach beyond the client's own connection. */
  private static final Set<String> CHANGING =
      Set.of(
          "publish",
          "shutdown",
          "acl|setuser",
          "acl|deluser",
          "acl|load",
          "acl|save",
          "client|kill",
          "client|pause",
          "client|unpause",
          "client|unblock");

  /** Throws if this client may not run the command. */
  void check(CommandCall call) {
    ServerClient client = call.client();
    Command command = call.command();
    boolean changes =
        command.fullName().startsWith("sentinel|")
            ? !ApplicationView.LOOKUPS.contains(command.name())
                && !OPEN.contains(command.name())
                && !isStatusQuery(call)
            : CHANGING.contains(command.fullName());
    if (changes
        && acl.isOpen()
        && client.user().equals("default")
        && isOutsider(client.transport())) {
      throw CommandError.of(
          "NOPERM This supervisor has the servers' password but asks for none, so only its groups'"
              + " machines may change anything. Run this on one of those, give the supervisors a"
              + " requirepass, or set protected-mode no if the network is trusted");
    }
  }

  private static boolean isStatusQuery(CommandCall call) {
    return Set.of("cluster", "standby").contains(call.command().name())
        && call.args().is(2, "status");
  }

  private boolean isOutsider(Transport connection) {
    String host = hostOf(connection.remote());
    if (connection.isUnix()
        || IpLiteral.isLoopback(host)
        || host.equals(hostOf(connection.local()))) {
      return false;
    }
    SupervisorView now = view.get();
    return now.primaries().values().stream()
            .anyMatch(master -> master.settings().auth().password().isPresent())
        && now.primaries().values().stream()
            .flatMap(OutsiderGuard::hostsOf)
            .flatMap(known ->
                now
                    .addressesOfNames()
                    .getOrDefault(HostName.comparable(known), List.of(known))
                    .stream())
            .map(IpLiteral::canonical)
            .noneMatch(Optional.of(host)::equals);
  }

  private static Stream<String> hostsOf(PrimaryView master) {
    return Stream.concat(
            master.nodes().map(NodeView::address), master.peers().stream().map(PeerView::address))
        .map(Endpoint::host);
  }

  private static String hostOf(String address) {
    return Endpoint.parse(address).flatMap(at -> IpLiteral.canonical(at.host())).orElse("");
  }
}
