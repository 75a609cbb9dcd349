package io.sentinelha.server.replication.replica;

import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.replication.master.ReplicationContext;
import io.sentinelha.server.replication.stream.ReplicaOfSetting.Master;
import io.sentinelha.server.replication.wire.IncomingRdb;
import java.util.Locale;

/** Builds a replica's part of INFO replication, and its reply to ROLE. */
public final class ReplicaInfoFields {

  private ReplicaInfoFields() {}

  public static void write(RoleManager upstream, ReplicationContext parts, InfoText line) {
    Master master = upstream.master();
    MasterLink link = upstream.links().link();
    boolean isUp = upstream.links().isLinkUp();
    long offset = parts.history().offset();
    long now = parts.engine().now();
    line.accept("master_host", master == null ? "" : master.host());
    line.accept("master_port", master == null ? 0 : master.port());
    line.accept("master_link_status", isUp ? "up" : "down");
    line.accept(
        "master_last_io_seconds_ago",
        isUp && link != null ? (now - link.lastReadMillis()) / 1000 : -1);
    line.accept("master_sync_in_progress", link != null && link.stage().isSyncing() ? 1 : 0);
    line.accept("slave_read_repl_offset", offset + (link == null ? 0 : link.pending()));
    line.accept("slave_repl_offset", offset);
    if (link != null && link.stage().isSyncing()) {
      transfer(link, now, line);
    }
    if (!isUp) {
      long since = upstream.links().downSinceMillis();
      line.accept("master_link_down_since_seconds", since == 0 ? -1 : (now - since) / 1000);
    }
    if (upstream.links().hasRefusedEmptyMaster()) {
      line.accept("master_refused_empty", 1);
    }
    if (upstream.unmanaged().hasRefusedMaster()) {
      line.accept("master_lost_writes", 1);
    }
    String missed = upstream.psyncState().missedCommand().name();
    long libraries = parts.engine().databases().libraries().countUnsupported();
    boolean lacksDeduplication = parts.engine().stats().lacksDeduplication(now);
    if (missed != null || libraries > 0 || lacksDeduplication) {
      line.accept("replica_incomplete", 1);
    }
    if (missed != null) {
      line.accept("master_refused_command", missed);
    }
    if (libraries > 0) {
      line.accept("replica_unsupported_libraries", libraries);
    }
    if (lacksDeduplication) {
      line.accept("replica_lacks_idmp", 1);
    }
    if (upstream.unmanaged().isFenced()) {
      line.accept("replication_fenced_epoch", upstream.unmanaged().fencedIn());
    }
    line.accept("slave_priority", parts.settings().priority.value());
    line.accept("slave_read_only", parts.settings().readOnly.value() ? 1 : 0);
    line.accept("replica_announced", parts.settings().announced.value() ? 1 : 0);
  }

  private static void transfer(MasterLink link, long now, InfoText line) {
    IncomingRdb dump = link.dump();
    long total = dump == null || dump.hasMark() ? 0 : dump.size();
    long read = dump == null ? 0 : dump.read();
    double percent = total == 0 ? 0 : 100.0 * read / total;
    line.accept("master_sync_total_bytes", total);
    line.accept("master_sync_read_bytes", read);
    line.accept("master_sync_left_bytes", total - read);
    line.accept("master_sync_perc", String.format(Locale.ROOT, "%.2f", percent));
    line.accept("master_sync_last_io_seconds_ago", (now - link.lastReadMillis()) / 1000);
  }

  public static void role(RoleManager upstream, ReplicationContext parts, DataCall call) {
    Master master = upstream.master();
    MasterLink link = upstream.links().link();
    boolean isUp = upstream.links().isLinkUp();
    call.reply()
        .array(5)
        .bulk("slave")
        .bulk(master == null ? "" : master.host())
        .integer(master == null ? 0 : master.port())
        .bulk(link == null ? "connect" : link.stage().roleName())
        .integer(isUp ? parts.history().offset() : -1);
  }
}
