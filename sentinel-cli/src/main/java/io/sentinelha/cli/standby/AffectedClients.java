package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.StandardUser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the clients that a change of the group's role affects, and what they would lose. */
record AffectedClients(List<GroupStatus.Proxy> proxies) {

  static AffectedClients of(ModeClient group) {
    return new AffectedClients(group.details().map(GroupStatus::proxies).orElse(List.of()));
  }

  /** When a group whose master has these clients becomes a standby. */
  List<String> byFollowing(List<ListedClient> clients) {
    return Stream.concat(
            direct(clients, "this group's master", "READONLY").stream(),
            proxied(
                "With source-forward, they move to the source, and need a login and their scripts there. Otherwise their writes get READONLY")
                .stream())
        .toList();
  }

  /** The applications' logins that work only after the switchover. */
  static Optional<String> byForwarding(Map<String, AclRules> here, Map<String, AclRules> source) {
    List<String> internal =
        Stream.of(StandardUser.values())
            .filter(user -> user != StandardUser.APP && user != StandardUser.DEFAULT)
            .map(StandardUser::userName)
            .toList();
    String refused =
        here.entrySet().stream()
            .filter(user ->
                user.getValue().isEnabled()
                    && !internal.contains(user.getKey())
                    && !user.getKey().matches("link-\\p{XDigit}{8}"))
            .filter(user ->
                !source.getOrDefault(user.getKey(), AclRules.NONE).acceptsLoginsOf(user.getValue()))
            .map(user -> "'" + user.getKey() + "'")
            .collect(Collectors.joining(", "));
    return refused.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "forwarded clients log in at the source, where this group's logins as %s get WRONGPASS. Keep the source's logins until the switchover, or add these there"
                .formatted(refused));
  }

  /** When a source whose master has these clients is stopped. */
  List<String> bySwitchover(List<ListedClient> clients) {
    return direct(clients, "the source", "NOREPLICAS");
  }

  Optional<String> byPromotion() {
    return proxied(
        "Those that are forwarded to the source move to this group's copy, and need a login here");
  }

  /** A server cannot tell a proxy's connections from others of the same machine. */
  private List<String> direct(List<ListedClient> clients, String server, String error) {
    List<ListedClient> working = clients.stream().filter(ListedClient::isWorking).toList();
    List<ListedClient> suspects =
        working.stream().collect(Collectors.groupingBy(ListedClient::host)).entrySet().stream()
            .filter(host -> host.getValue().size() > proxiedFrom(host.getKey()))
            .flatMap(host -> host.getValue().stream())
            .toList();
    if (suspects.isEmpty()) {
      return List.of();
    }
    long unexplained = proxied() - (working.size() - suspects.size());
    return List.of(
        "clients are connected to %s: %s. %s writes will get %s, also if they ask a Sentinel for the master. Point them at this group's proxies"
            .formatted(
                server,
                ListedClient.summary(suspects),
                unexplained > 0
                    ? "Up to "
                        + unexplained
                        + " of them come through this group's proxies. The others'"
                    : "Their",
                error));
  }

  private long proxiedFrom(String host) {
    return proxies.stream()
        .filter(proxy -> proxy.address().startsWith(host + ":"))
        .mapToLong(GroupStatus.Proxy::clients)
        .sum();
  }

  private long proxied() {
    return proxies.stream().mapToLong(GroupStatus.Proxy::clients).sum();
  }

  private Optional<String> proxied(String consequence) {
    String counts =
        proxies.stream()
            .filter(proxy -> proxy.clients() > 0)
            .map(proxy -> proxy.clients() + " at " + proxy.address())
            .collect(Collectors.joining(", "));
    return counts.isEmpty()
        ? Optional.empty()
        : Optional.of("clients are connected to the proxies: " + counts + ". " + consequence);
  }
}
