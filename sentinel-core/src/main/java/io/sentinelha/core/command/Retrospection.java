package io.sentinelha.core.command;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.status.Overview;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.Reply;
import io.sentinelha.resp.server.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The subcommands of SENTINEL that look back. */
final class Retrospection {

  private static final int NAME = 2;
  private static final int USUAL_COUNT = 20;
  private static final String BAD_COUNT = "ERR COUNT must be a number from 1 to 1000";

  private final Supplier<SupervisorView> view;
  private final Overview past;

  Retrospection(Supplier<SupervisorView> view, Overview past) {
    this.view = view;
    this.past = past;
  }

  /** SENTINEL HISTORY name [COUNT n]. */
  void history(Call call) {
    Args request = call.args();
    Reply reply = call.reply();
    boolean counted = request.count() == 5 && request.is(3, "count");
    if (request.count() != 3 && !counted) {
      reply.error("ERR syntax error");
      return;
    }
    OptionalLong count = counted ? request.integer(4) : OptionalLong.of(USUAL_COUNT);
    if (count.isEmpty() || count.getAsLong() < 1 || count.getAsLong() > 1_000) {
      reply.error(BAD_COUNT);
      return;
    }
    if (isWatched(request, reply)) {
      List<Map<String, String>> all = past.history(request.text(NAME), (int) count.getAsLong());
      reply.array(all.size());
      for (Map<String, String> fields : all) {
        reply.map(fields.size());
        fields.forEach((name, value) -> reply.bulk(name).bulk(value));
      }
    }
  }

  /** SENTINEL EXPLAIN name [id]. */
  void explain(Call call) {
    Args request = call.args();
    Reply reply = call.reply();
    if (request.count() > 4) {
      reply.error("ERR syntax error");
      return;
    }
    if (isWatched(request, reply)) {
      Optional<String> id = request.count() == 4 ? Optional.of(request.text(3)) : Optional.empty();
      past.account(request.text(NAME), id).ifPresentOrElse(reply::bulk, reply::nil);
    }
  }

  private boolean isWatched(Args request, Reply reply) {
    boolean watched = view.get().primaries().containsKey(request.text(NAME));
    if (!watched) {
      reply.error(Inspection.NO_SUCH_PRIMARY);
    }
    return watched;
  }
}
