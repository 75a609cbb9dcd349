package io.sentinelha.server.replication;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.replication.master.ConnectedReplica;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.rank.RankTracker;
import io.sentinelha.server.replication.replica.ReplicaInfoFields;
import io.sentinelha.server.replication.replica.RoleManager;
import io.sentinelha.server.replication.stream.ReplicationHistory;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import java.util.List;

/** Builds INFO replication and the reply to ROLE, for both roles. */
final class ReplicationInfo {

  private ReplicationInfo() {}

  static void write(ReplicationContext parts, RoleManager upstream, InfoText line) {
    ReplicationSettings settings = parts.settings();
    boolean isReplica = parts.engine().isReplica();
    line.accept("role", isReplica ? "slave" : "master");
    if (isReplica) {
      ReplicaInfoFields.write(upstream, parts, line);
    }
    List<ConnectedReplica> replicas = parts.replicas().connected();
    line.accept("connected_slaves", replicas.size());
    if (settings.minReplicas.value() > 0 && settings.maxLag.value() > 0) {
      line.accept("min_slaves_good_slaves", parts.replicas().countWithinMaxLag());
    }
    int number = 0;
    for (ConnectedReplica replica : replicas) {
      line.accept(
          "slave" + number++,
          "ip="
              + replica.ip()
              + ",port="
              + replica.port()
              + ",state="
              + replica.state().infoName()
              + ",offset="
              + replica.acknowledged()
              + ",lag="
              + replica.lagSeconds());
    }
    ReplicationHistory history = parts.history();
    line.accept("master_failover_state", upstream.failover().state());
    line.accept("master_replid", history.id());
    line.accept("master_replid2", history.previousId());
    line.accept("master_repl_offset", history.offset());
    line.accept("second_repl_offset", history.secondOffset());
    if (!parts.participant().isManaged()) {
      ranks(parts.ranking(), line);
    }
    if (settings.syncReplicas.value() > 0 && !parts.engine().keys().isLoading()) {
      parts.participant().info(line);
    }
    line.accept("repl_backlog_active", parts.stream().exists() ? 1 : 0);
    line.accept("repl_backlog_size", settings.backlogSize.value());
    line.accept("repl_backlog_first_byte_offset", parts.stream().firstByte());
    line.accept("repl_backlog_histlen", parts.stream().length());
  }

  private static void ranks(RankTracker ranking, InfoText line) {
    Rank rank = ranking.rank();
    if (rank != null && ranking.isStored()) {
      line.accept("replication_rank", rank);
    }
    if (!ranking.awaited().isEmpty()) {
      line.accept("master_awaits_replicas", String.join(",", ranking.awaited()));
    }
  }

  /** Writes the memory fields. The buffer exceeds the backlog size only while replicas lag. */
  static void memory(ReplicationStream stream, ReplicationSettings settings, InfoText line) {
    long backlog = Math.min(stream.length(), settings.backlogSize.value());
    line.accept("mem_not_counted_for_evict", stream.length());
    line.accept("mem_replication_backlog", backlog);
    line.accept("mem_total_replication_buffers", stream.length());
  }

  static void role(ReplicationContext parts, RoleManager upstream, DataCall call) {
    if (parts.engine().isReplica()) {
      ReplicaInfoFields.role(upstream, parts, call);
      return;
    }
    List<ConnectedReplica> online =
        parts.replicas().all().stream().filter(ConnectedReplica::isOnline).toList();
    ReplyBuffer reply = call.reply();
    reply.array(3).bulk("master").integer(parts.history().offset()).array(online.size());
    for (ConnectedReplica replica : online) {
      reply.array(3).bulk(replica.ip()).bulk(replica.port()).bulk(replica.acknowledged());
    }
  }
}
