package io.sentinelha.server.command.admin;

import io.sentinelha.server.observe.DataStats;
import io.sentinelha.server.observe.InfoText;
import io.sentinelha.server.observe.InstantaneousRates;
import io.sentinelha.server.observe.InstantaneousRates.Rate;

/** Writes the Stats section of INFO. */
final class InfoStats {

  /** Redis counters that are always 0 here. Monitoring tools still expect them. */
  private static final String ALWAYS_ZERO =
      """
      total_eviction_exceeded_time:0
      current_eviction_exceeded_time:0
      migrate_cached_sockets:0
      latest_fork_usec:0
      total_forks:0
      active_defrag_hits:0
      active_defrag_misses:0
      active_defrag_key_hits:0
      active_defrag_key_misses:0
      total_active_defrag_time:0
      current_active_defrag_time:0
      dump_payload_sanitizations:0
      io_threaded_reads_processed:0
      io_threaded_writes_processed:0
      reply_buffer_shrinks:0
      reply_buffer_expands:0
      """;

  private InfoStats() {}

  static void write(DataStats stats, InstantaneousRates rates, InfoText line) {
    line.accept("total_connections_received", stats.connections);
    line.accept("total_commands_processed", stats.commands);
    line.accept("instantaneous_ops_per_sec", Math.round(rates.commands.perSecond()));
    line.accept("total_net_input_bytes", stats.bytesIn);
    line.accept("total_net_output_bytes", stats.bytesOut);
    line.accept("total_net_repl_input_bytes", stats.replicationBytesIn);
    line.accept("total_net_repl_output_bytes", stats.replicationBytesOut);
    kilobytes(line, "instantaneous_input_kbps", rates.bytesIn);
    kilobytes(line, "instantaneous_output_kbps", rates.bytesOut);
    kilobytes(line, "instantaneous_input_repl_kbps", rates.replicationBytesIn);
    kilobytes(line, "instantaneous_output_repl_kbps", rates.replicationBytesOut);
    line.accept("rejected_connections", stats.rejectedConnections);
    line.accept("sync_full", stats.fullSyncs);
    line.accept("sync_partial_ok", stats.partialSyncs);
    line.accept("sync_partial_err", stats.partialSyncsRefused);
    line.accept("expired_subkeys", stats.expiredFields);
    line.accept("expired_keys", stats.expired);
    line.accept("expired_stale_perc", "0.00");
    line.accept("expired_time_cap_reached_count", stats.expiryTimeCapReached);
    line.accept("expire_cycle_cpu_milliseconds", stats.expiryNanos / 1_000_000);
    line.accept("evicted_keys", stats.evicted);
    line.accept("evicted_clients", stats.evictedClients);
    line.accept("keyspace_hits", stats.hits);
    line.accept("keyspace_misses", stats.misses);
    line.accept("unexpected_error_replies", stats.unexpectedErrors);
    line.accept("total_error_replies", stats.errors);
    line.accept("total_reads_processed", stats.reads);
    line.accept("total_writes_processed", stats.writes);
    line.constants(ALWAYS_ZERO);
  }

  private static void kilobytes(InfoText line, String field, Rate bytes) {
    line.accept(field, Math.round(100 * bytes.perSecond() / 1024), InfoNumbers::hundredths);
  }
}
