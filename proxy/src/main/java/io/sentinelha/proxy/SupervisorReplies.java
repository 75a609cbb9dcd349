package io.sentinelha.proxy;

import static io.sentinelha.resp.client.RespClient.elements;
import static io.sentinelha.resp.client.RespClient.text;

import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.RuleAnswer;
import io.sentinelha.proxy.routing.RuleAnswer.Kind;
import io.sentinelha.proxy.routing.SupervisorReport;
import io.sentinelha.quorum.standby.LinkBriefing;
import io.sentinelha.quorum.standby.RoleReport;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.standby.StandbyText;
import io.sentinelha.quorum.stock.AliasedRule;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses supervisors' RESP3 replies. A malformed one throws {@link IllegalArgumentException}. */
final class SupervisorReplies {
  private SupervisorReplies() {}

  /** The reply to SENTINEL PROXY REPORT. */
  static SupervisorReport report(RespValue reply) {
    Map<HostPort, String> replicas = new HashMap<>();
    for (RespValue replica : elements(field(reply, "replicas"))) {
      List<RespValue> parts = elements(replica);
      replicas.put(pair(replica), parts.size() > 2 ? text(parts.get(2)) : "");
    }
    return new SupervisorReport(
        address(reply),
        number(reply, "config-epoch"),
        number(reply, "hold-id"),
        number(reply, "hold-ms"),
        replicas,
        find(reply, "role")
            .map(role ->
                RoleReport.parse(text(role))
                    .orElseThrow(() -> new IllegalArgumentException("the role is malformed")))
            .orElse(RoleReport.NONE),
        find(reply, "marks")
            .flatMap(marks -> StandbyText.parse(text(marks)))
            .orElse(StandbyMemory.NONE),
        find(reply, "hold-scope").filter(scope -> text(scope).equals("publishers")).isPresent(),
        find(reply, "prepare")
            .filter(target -> elements(target).size() >= 3)
            .map(target ->
                new SupervisorReport.Target(
                    Long.parseLong(text(elements(target).get(2))), pair(target))));
  }

  /**
   * The replies to SENTINEL MASTER, GET-MASTER-ADDR-BY-NAME and REPLICAS, in this order. Late in a
   * failover, MASTER shows the new epoch with the old address, so only its epoch is used.
   */
  static SupervisorReport report(RespValue master, RespValue address, RespValue replicas) {
    Map<HostPort, String> zones = new HashMap<>();
    addresses(replicas).forEach(replica -> zones.put(replica, ""));
    return new SupervisorReport(pair(address), number(master, "config-epoch"), 0, 0, zones);
  }

  /** From the reply to SENTINEL PROXY REPORT; empty if it has no such field. */
  static Optional<RuleAnswer> rule(RespValue reply) {
    return find(reply, "confirmation")
        .map(answer -> {
          String text = text(field(answer, "rule"));
          Optional<AliasedRule> rule = AliasedRule.parse(text);
          return new RuleAnswer(
              text(field(answer, "id")),
              number(answer, "votes") != 0,
              (int) number(answer, "voters"),
              rule.isPresent() ? Kind.RULE : text.isEmpty() ? Kind.NO_RULE : Kind.UNREADABLE,
              rule);
        });
  }

  /** From the reply to SENTINEL PROXY REPORT. */
  static LinkBriefing briefing(RespValue reply) {
    return find(reply, "link")
        .map(RespClient::toMap)
        .map(LinkBriefing::of)
        .orElse(LinkBriefing.NONE);
  }

  /** From the reply to SENTINEL MASTER; empty if the supervisor has refused it. */
  static OptionalLong downAfterMillis(RespValue master) {
    return master instanceof RespValue.ErrorReply
        ? OptionalLong.empty()
        : OptionalLong.of(Math.min(number(master, "down-after-milliseconds"), Integer.MAX_VALUE));
  }

  /** From the reply to SENTINEL MASTER: whether the group is lossless only through its proxies. */
  static boolean needsProxy(RespValue master) {
    return find(master, "proxy-confirms-writes").isPresent();
  }

  /** The reply to SENTINEL REPLICAS or SENTINELS. */
  static Set<HostPort> addresses(RespValue reply) {
    return elements(reply).stream()
        .filter(instance -> number(instance, "port") != 0)
        .map(SupervisorReplies::address)
        .collect(Collectors.toSet());
  }

  private static HostPort address(RespValue map) {
    return new HostPort(text(field(map, "ip")), (int) number(map, "port"));
  }

  private static HostPort pair(RespValue array) {
    List<RespValue> parts = elements(array);
    if (parts.size() < 2) {
      throw new IllegalArgumentException("the reply has no address");
    }
    return new HostPort(text(parts.get(0)), Integer.parseInt(text(parts.get(1))));
  }

  private static long number(RespValue map, String name) {
    return Long.parseLong(text(field(map, name)));
  }

  private static RespValue field(RespValue value, String name) {
    return find(value, name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                value instanceof RespValue.ErrorReply error
                    ? error.message()
                    : "the reply has no " + name));
  }

  private static Optional<RespValue> find(RespValue value, String name) {
    return value instanceof RespValue.MapValue map
        ? map.pairs().stream()
            .filter(pair -> text(pair.key()).equals(name))
            .map(RespValue.Pair::value)
            .findFirst()
        : Optional.empty();
  }
}
