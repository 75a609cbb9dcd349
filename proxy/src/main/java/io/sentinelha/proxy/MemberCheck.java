package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.Confirmers;
import io.sentinelha.proxy.routing.Confirmers.Members;
import io.sentinelha.proxy.routing.ServerNames;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** Applies a rule to what one master lists. */
final class MemberCheck {
  static final String TOO_FEW = "too few replicas answer within wait-timeout";

  private static final String NO_MAJORITY =
      "no majority of the supervisors has said which replicas count";

  /** The address that the supervisors have named, and the one that it resolves to. */
  private final List<String> master;

  MemberCheck(InetSocketAddress socket) {
    this.master =
        Stream.of(socket.getHostString(), socket.getAddress().getHostAddress())
            .map(host -> ServerNames.comparable(host, socket.getPort()))
            .toList();
  }

  boolean confirms(Confirmers confirmers, ReplicationInfo info, long offset, long atLeast) {
    return confirmers instanceof Members members
        && members.confirms(master, info.replicasAt(offset), info.replicasBefore(offset), atLeast);
  }

  String whyUnconfirmed(Confirmers confirmers, ReplicationInfo info) {
    if (!(confirmers instanceof Members members)
        || members.rule().set().confirmations() > members.confirmations()) {
      return NO_MAJORITY;
    }
    if (master.stream().noneMatch(members::includes)) {
      return "the master " + master.get(0) + " is not in the supervisors' replica set";
    }
    return info.replicas().stream()
        .map(ReplicationInfo.Replica::address)
        .filter(address -> !members.includes(address))
        .findFirst()
        .map(other -> TOO_FEW + "; " + other + " is not in the replica set, and does not count")
        .orElse(TOO_FEW);
  }
}
