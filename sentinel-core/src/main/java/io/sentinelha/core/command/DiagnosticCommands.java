package io.sentinelha.core.command;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.QuorumCheck;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Overview;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.DeferredReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/** The SENTINEL subcommands that query the overview, such as STATUS, WHATIF and HISTORY. */
record DiagnosticCommands(Overview overview) {

  private static final int NAME = 2;
  private static final int DEFAULT_HISTORY = 20;

  void status(CommandCall call) {
    int count = call.args().count();
    if (count > NAME + 1) {
      throw CommandError.of("ERR syntax error: SENTINEL STATUS [<name>]");
    }
    answer(
        call,
        overview.status(count > NAME ? Optional.of(name(call)) : Optional.empty()),
        ReplyBuffer::bulk);
  }

  void checkQuorum(CommandCall call) {
    String name = name(call);
    answer(
        call,
        overview.viewWithCurrentVoters(),
        (reply, view) -> {
          SupervisorView.PrimaryView master = view.primaries().get(name);
          if (master == null) {
            reply.error(InspectionCommands.NO_SUCH_MASTER.text());
            return;
          }
          QuorumCheck check = view.checkQuorum(master);
          if (check.isPassed()) {
            reply.simple(check.text());
          } else {
            reply.error(check.text());
          }
        });
  }

  private String name(CommandCall call) {
    return InspectionCommands.find(overview.view(), call).name();
  }

  void whatIf(CommandCall call) {
    answer(
        call,
        call.args().count() == NAME + 1
            ? overview.forecast(name(call))
            : overview.forecastZoneLoss(name(call), lostZone(call)),
        (reply, forecast) ->
            forecast.ifPresentOrElse(
                fields -> write(reply, fields),
                () -> reply.error(InspectionCommands.NO_SUCH_MASTER.text())));
  }

  /** A misspelt zone is refused, because losing it would look harmless. */
  private String lostZone(CommandCall call) {
    if (call.args().count() != NAME + 3 || !call.args().is(NAME + 1, "lose-zone")) {
      throw CommandError.of("ERR syntax error: SENTINEL WHATIF <name> [LOSE-ZONE <zone>]");
    }
    String zone = call.args().text(NAME + 2);
    SupervisorView view = overview.view();
    Set<String> known = new TreeSet<>(Set.of(view.identity().zone()));
    view.primaries().values().forEach(master -> known.addAll(master.zones().values()));
    known.remove("");
    if (!known.contains(zone)) {
      throw CommandError.of(
          "ERR No node or supervisor is in zone '"
              + TextValidator.printable(zone)
              + "'; known zones: "
              + (known.isEmpty() ? "none" : String.join(", ", known)));
    }
    return zone;
  }

  void precheck(CommandCall call) {
    answer(
        call,
        overview.precheck(InspectionCommands.find(overview.view(), call)),
        (reply, items) -> write(reply, items.stream().map(Precheck.Item::fields).toList()));
  }

  /** SENTINEL CAN-STOP name [host:port]. */
  void canStop(CommandCall call) {
    int count = call.args().count();
    Optional<Endpoint> node =
        count == NAME + 2 ? Endpoint.parse(call.args().text(NAME + 1)) : Optional.empty();
    if (count > NAME + 1 && node.isEmpty()) {
      throw CommandError.of("ERR syntax error: SENTINEL CAN-STOP <name> [<host:port>]");
    }
    answer(
        call,
        overview.canStop(name(call), node),
        (reply, verdict) ->
            verdict.ifPresentOrElse(
                known -> write(reply, known.fields()),
                () ->
                    reply.error(
                        "ERR No such node in this master's group; 'sentinel status' lists them")));
  }

  /** SENTINEL HISTORY name [COUNT n] [ALL]. */
  void history(CommandCall call) {
    Args request = call.args();
    boolean all = request.count() > 3 && request.is(request.count() - 1, "all");
    int given = request.count() - (all ? 1 : 0);
    boolean counted = given == 5 && request.is(3, "count");
    if (given != 3 && !counted) {
      throw CommandError.SYNTAX;
    }
    long count = counted ? request.integer(4).orElse(0) : DEFAULT_HISTORY;
    if (count < 1 || count > 1_000) {
      throw CommandError.of("ERR COUNT must be a number from 1 to 1000");
    }
    write(call.reply(), overview.history(name(call), (int) count, all));
  }

  /** SENTINEL EXPLAIN name [id]. */
  void explain(CommandCall call) {
    Args request = call.args();
    if (request.count() > 4) {
      throw CommandError.SYNTAX;
    }
    Optional<String> id = request.count() == 4 ? Optional.of(request.text(3)) : Optional.empty();
    overview.account(name(call), id).ifPresentOrElse(call.reply()::bulk, call.reply()::nil);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failure becomes the reply.
  static <T> void answer(
      CommandCall call, CompletableFuture<T> coming, BiConsumer<ReplyBuffer, T> writer) {
    DeferredReply promise = call.defer();
    coming.whenComplete((value, failure) ->
        promise.complete(reply -> {
          if (failure == null) {
            writer.accept(reply, value);
          } else if (failure instanceof RejectedExecutionException) {
            reply.error("ERR Too many forecasts are being made; try again");
          } else {
            reply.error("ERR internal error; see the log");
          }
        }));
  }

  static void write(ReplyBuffer reply, Object value) {
    if (value instanceof Map<?, ?> fields) {
      reply.map(fields.size());
      fields.forEach((name, inner) -> write(reply.bulk(name.toString()), inner));
    } else if (value instanceof List<?> items) {
      reply.array(items.size());
      items.forEach(item -> write(reply, item));
    } else {
      reply.bulk(value.toString());
    }
  }
}
