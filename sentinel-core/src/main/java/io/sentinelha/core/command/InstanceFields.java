package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.resp.ReplyBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the reply fields of a master, replica or supervisor in Redis Sentinel's order, because
 * some clients read them by position. Every value is a string, in RESP2 and RESP3.
 */
final class InstanceFields {

  private static final String UNKNOWN = "?";

  private final List<String> words = new ArrayList<>(48);
  private final long now;

  private InstanceFields(long now) {
    this.now = now;
  }

  static void write(
      ReplyBuffer reply,
      PrimaryView master,
      Optional<Endpoint> proxy,
      Map<String, String> more,
      long now) {
    InstanceFields fields = new InstanceFields(now);
    NodeView node = master.node();
    fields.identity(
        master.name(),
        proxy.orElse(node.address()),
        node.info().runId(),
        InstanceFlags.of(master, now));
    fields.link(
        node.link(), 1, master.isFailingOver() ? Optional.of(master.failover()) : Optional.empty());
    fields.downTimes(master.node().downSince(), master.objectivelyDownSince());
    fields.add("down-after-milliseconds", master.settings().downAfterMillis());
    fields.reports(master.node());
    fields.add("config-epoch", master.configEpoch().value());
    fields.add("num-slaves", master.replicas().size());
    fields.add("num-other-sentinels", master.peers().size());
    PrimarySettings settings = master.settings();
    fields.add("quorum", settings.quorum());
    fields.add("failover-timeout", settings.failoverTimeoutMillis());
    fields.add("parallel-syncs", settings.parallelSyncs());
    settings.notificationScript().ifPresent(path -> fields.add("notification-script", path));
    settings.reconfigScript().ifPresent(path -> fields.add("client-reconfig-script", path));
    master
        .restraint()
        .filter(restraint -> restraint.until() > now)
        .ifPresent(restraint -> {
          fields.add("failover-paused-for", restraint.millisLeft(now));
          fields.add("failover-paused-reason", restraint.reason());
        });
    master.proxies().rule().ifPresent(_ -> fields.add("proxy-confirms-writes", 1));
    if (settings.writeSafety() != WriteSafety.UNSET) {
      fields.add("write-safety", settings.writeSafety().wireName());
    }
    more.forEach(fields::add);
    fields.writeTo(reply);
  }

  static void write(
      ReplyBuffer reply, PrimaryView master, Optional<Endpoint> proxy, NodeView replica, long now) {
    InstanceFields fields = new InstanceFields(now);
    Endpoint address = replica.address();
    fields.identity(
        address.toString(), address, replica.info().runId(), InstanceFlags.of(replica, now));
    fields.link(replica.link(), 1, Optional.empty());
    fields.downTimes(replica.downSince(), -1);
    fields.add("down-after-milliseconds", master.settings().downAfterMillis());
    fields.reports(replica);
    fields.add("master-link-down-time", replica.info().linkDownMillis());
    fields.add("master-link-status", replica.info().status().isUp() ? "ok" : "err");
    // Redisson skips a replica that names another master than the one that it was given.
    Optional<Endpoint> source =
        replica.follows().map(at -> proxy.filter(_ -> at.isReachable()).orElse(at));
    fields.add("master-host", source.map(Endpoint::host).orElse(UNKNOWN));
    fields.add("master-port", source.map(Endpoint::port).orElse(0));
    fields.add("slave-priority", replica.info().priority());
    fields.add("slave-repl-offset", replica.info().offset());
    fields.add("replica-announced", replica.info().status().announced() ? 1 : 0);
    fields.writeTo(reply);
  }

  static void write(ReplyBuffer reply, PrimaryView master, PeerView peer, long now) {
    InstanceFields fields = new InstanceFields(now);
    fields.identity(peer.runId(), peer.address(), peer.runId(), InstanceFlags.of(peer, now));
    fields.link(peer.link(), peer.sharedBy(), Optional.empty());
    fields.downTimes(peer.downSince(), -1);
    fields.add("down-after-milliseconds", master.settings().downAfterMillis());
    fields.add("last-hello-message", fields.age(peer.heardAt()));
    fields.add("voted-leader", peer.votedFor().orElse(UNKNOWN));
    fields.add("voted-leader-epoch", peer.votedIn().value());
    fields.writeTo(reply);
  }

  private void identity(String name, Endpoint address, String runId, String flags) {
    add("name", name);
    add("ip", address.host());
    add("port", address.port());
    add("runid", runId);
    add("flags", flags);
  }

  private void link(LinkView link, int sharedBy, Optional<String> failover) {
    add("link-pending-commands", link.pending());
    add("link-refcount", sharedBy);
    failover.ifPresent(stage -> add("failover-state", stage));
    add("last-ping-sent", age(link.unansweredSince()));
    add("last-ok-ping-reply", age(link.lastValidReply()));
    add("last-ping-reply", age(link.lastReply()));
  }

  private void downTimes(long downSince, long objectivelyDownSince) {
    if (downSince >= 0) {
      add("s-down-time", age(downSince));
    }
    if (objectivelyDownSince >= 0) {
      add("o-down-time", age(objectivelyDownSince));
    }
  }

  private void reports(NodeView node) {
    Role role = node.reportedRole();
    add("info-refresh", age(node.info().receivedAt()));
    add("role-reported", role.wireName());
    add("role-reported-time", age(node.reportedRoleSince()));
  }

  /** The milliseconds since a timestamp; 0 if it is unset. */
  private long age(long moment) {
    return moment < 0 ? 0 : Math.max(0, now - moment);
  }

  private void add(String name, long value) {
    add(name, Long.toString(value));
  }

  private void add(String name, String value) {
    words.add(name);
    words.add(value);
  }

  private void writeTo(ReplyBuffer reply) {
    reply.map(words.size() / 2);
    words.forEach(reply::bulk);
  }
}
