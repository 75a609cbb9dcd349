package io.sentinelha.core.command;

import static java.util.Objects.requireNonNull;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.resp.command.ClientLibrary;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.ServerClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an application is told about the master. In a lossless group of Redis or Valkey, that is a
 * proxy, because only a proxy's acknowledgment has the guarantee.
 */
final class ApplicationView {

  /** An event as an application gets it. */
  record Message(String channel, String text) {}

  /** The proxy that one client gets in place of a master, if any. */
  interface ProxyLookup {
    Optional<Endpoint> of(PrimaryView master);
  }

  /** The subcommands of SENTINEL that client libraries send. */
  static final Set<String> LOOKUPS =
      Set.of(
          "get-master-addr-by-name",
          "get-primary-addr-by-name",
          "master",
          "primary",
          "masters",
          "primaries",
          "replicas",
          "slaves",
          "sentinels",
          "myid",
          "help");

  /** The master in an event about it, or at the end of one about a replica or a peer. */
  private static final Pattern MASTER = Pattern.compile("(?:^master| @) (\\S+) (\\S+ \\d+)");

  private ApplicationView() {}

  /** It outlives the call, for a reply that is deferred. */
  static ProxyLookup proxiesFor(CommandCall call) {
    SentinelServer server = (SentinelServer) call.server();
    ServerClient client = call.client();
    return master -> master.proxies().announced().filter(_ -> includes(server, client));
  }

  /**
   * Whether a login may only look groups up. That of a standby's link may too, but needs a server.
   * Applications and operators may share the default user, so there a client library decides.
   */
  static boolean includes(SentinelServer server, ServerClient client) {
    if (client.user().equals("default") && !ClientLibrary.of(client).name().isEmpty()) {
      return true;
    }
    return !client.user().startsWith(StandardUser.LINK_PREFIX)
        && requireNonNull(server.commands().named("sentinel")).subcommands().stream()
            .noneMatch(command ->
                server.acl().allows(client, command) && !LOOKUPS.contains(command.name()));
  }

  /** Empty for a failover, which the proxy hides. A change of the proxy looks like one. */
  static Optional<Message> translate(SupervisorView view, Message event) {
    List<String> words = List.of(event.text.split(" ", -1));
    if (event.channel.equals(EventName.ANNOUNCE_PROXY.wireName)) {
      String move = String.join(" ", words.subList(4, words.size()));
      return Optional.of(new Message(EventName.SWITCH_MASTER.wireName, words.get(1) + " " + move));
    }
    if (event.channel.equals(EventName.SWITCH_MASTER.wireName)
        || event.channel.equals(EventName.LOSS.wireName)) {
      return Optional.of(event).filter(_ -> proxyOf(view, words.getFirst()).isEmpty());
    }
    Matcher master = MASTER.matcher(event.text);
    Optional<Endpoint> proxy = master.find() ? proxyOf(view, master.group(1)) : Optional.empty();
    return proxy
        .map(at ->
            event.text.substring(0, master.start(2))
                + at.hostAndPort()
                + event.text.substring(master.end(2)))
        .map(text -> new Message(event.channel, text))
        .or(() -> Optional.of(event));
  }

  private static Optional<Endpoint> proxyOf(SupervisorView view, String name) {
    return Optional.ofNullable(view.primaries().get(name))
        .flatMap(master -> master.proxies().announced());
  }
}
