package io.sentinelha.core.command;

import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import java.util.Optional;

/** SENTINEL HISTORY and EXPLAIN, which show past failovers. */
record HistoryCommands(Overview overview) {

  private static final int DEFAULT_COUNT = 20;

  /** SENTINEL HISTORY name [COUNT n]. */
  void history(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    boolean counted = request.count() == 5 && request.is(3, "count");
    if (request.count() != 3 && !counted) {
      throw CommandError.SYNTAX;
    }
    long count = counted ? request.integer(4).orElse(0) : DEFAULT_COUNT;
    if (count < 1 || count > 1_000) {
      throw CommandError.of("ERR COUNT must be a number from 1 to 1000");
    }
    String name = InspectionCommands.find(overview.view(), call).name();
    DiagnosticCommands.write(reply, overview.history(name, (int) count));
  }

  /** SENTINEL EXPLAIN name [id]. */
  void explain(CommandCall call) {
    Args request = call.args();
    ReplyBuffer reply = call.reply();
    if (request.count() > 4) {
      throw CommandError.SYNTAX;
    }
    String name = InspectionCommands.find(overview.view(), call).name();
    Optional<String> id = request.count() == 4 ? Optional.of(request.text(3)) : Optional.empty();
    overview.account(name, id).ifPresentOrElse(reply::bulk, reply::nil);
  }
}
