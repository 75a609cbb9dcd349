package io.sentinelha.server.command.stream;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.observe.DataStats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the idempotent producers of Redis 8.6, whose records this server does not keep. Clients
 * are refused. A master or an AOF has already recognized the duplicates, so its entries are taken.
 */
final class StreamDeduplication {

  private static final Logger log = LoggerFactory.getLogger(StreamDeduplication.class);

  private StreamDeduplication() {}

  /** XCFGSET and XIDMPRECORD, which change only the records and their limits. */
  static void skipCommand(DataCall call) {
    skip(call);
    call.reply().ok();
  }

  static void skip(DataCall call) {
    if (!LinkRole.isReplaying(call.client())) {
      throw CommandError.of("ERR This server does not support IDMP and IDMPAUTO");
    }
    DataStats stats = call.engine().stats();
    if (!stats.lacksDeduplication(call.now())) {
      log.warn(
          "The master or the AOF uses XADD IDMP. This server keeps all stream entries, but as a"
              + " master it refuses that option: remove it from your clients first");
    }
    stats.skippedDeduplication(call.now());
  }
}
