package io.sentinelha.server.replication;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.resp.Reply;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.replication.master.OwnParts;
import io.sentinelha.server.replication.master.Replica;
import io.sentinelha.server.replication.rank.Ranking;
import io.sentinelha.server.replication.replica.ReplicaInfo;
import io.sentinelha.server.replication.replica.Upstream;
import io.sentinelha.server.replication.stream.History;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import io.sentinelha.server.replication.stream.ReplicationStream;
import java.util.List;
import java.util.function.BiConsumer;

/** Builds INFO replication and the reply to ROLE, for both roles. */
final class ReplicationInfo {

  private ReplicationInfo() {}

  static void write(OwnParts parts, Upstream upstream, BiConsumer<String, Object> line) {
    ReplicationSettings settings = parts.settings();
    boolean isReplica = parts.engine().isReplica();
    line.accept("role", isReplica ? "slave" : "master");
    if (isReplica) {
      ReplicaInfo.write(upstream, parts, line);
    }
    List<Replica> replicas = parts.replicas().connected();
    line.accept("connected_slaves", replicas.size());
    if (settings.minReplicas.value() > 0 && settings.maxLag.value() > 0) {
      line.accept("min_slaves_good_slaves", parts.replicas().good());
    }
    int number = 0;
    for (Replica replica : replicas) {
      line.accept(
          "slave" + number++,
          "ip="
              + replica.ip()
              + ",port="
              + replica.port()
              + ",state="
              + replica.state().word()
              + ",offset="
              + replica.acknowledged()
              + ",lag="
              + replica.lagSeconds());
    }
    History history = parts.history();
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

  private static void ranks(Ranking ranking, BiConsumer<String, Object> line) {
    Rank rank = ranking.rank();
    if (rank != null && ranking.isKept()) {
      line.accept("replication_rank", rank);
    }
    if (!ranking.awaited().isEmpty()) {
      line.accept("master_awaits_replicas", String.join(",", ranking.awaited()));
    }
  }

  /** Writes the memory fields. The buffer exceeds the backlog size only while replicas lag. */
  static void memory(
      ReplicationStream stream, ReplicationSettings settings, BiConsumer<String, Object> line) {
    long backlog = Math.min(stream.length(), settings.backlogSize.value());
    line.accept("mem_not_counted_for_evict", stream.length());
    line.accept("mem_replication_backlog", backlog);
    line.accept("mem_total_replication_buffers", stream.length());
  }

  static void role(OwnParts parts, Upstream upstream, Call call) {
    if (parts.engine().isReplica()) {
      ReplicaInfo.role(upstream, parts, call);
      return;
    }
    List<Replica> online = parts.replicas().all().stream().filter(Replica::isOnline).toList();
    Reply reply = call.reply();
    reply.array(3).bulk("master").integer(parts.history().offset()).array(online.size());
    for (Replica replica : online) {
      reply.array(3).bulk(replica.ip()).bulk(replica.port()).bulk(replica.acknowledged());
    }
  }
}
