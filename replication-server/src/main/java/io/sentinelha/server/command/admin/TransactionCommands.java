package io.sentinelha.server.command.admin;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;

/** Implements MULTI, EXEC, DISCARD, WATCH and UNWATCH. */
public final class TransactionCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(TransactionCommands.class, "transactions.txt")
        .on("multi", TransactionCommands::multi)
        .on("exec", call -> call.engine().transactions().exec(call))
        .on("discard", TransactionCommands::discard)
        .on("watch", TransactionCommands::watch)
        .on("unwatch", TransactionCommands::unwatch);
  }

  private static void multi(DataCall call) {
    call.engine().transactions().begin(call);
    call.reply().ok();
  }

  private static void discard(DataCall call) {
    if (!call.client().isInTransaction()) {
      throw CommandError.of("ERR DISCARD without MULTI");
    }
    call.engine().transactions().discard(call.client());
    call.reply().ok();
  }

  private static void watch(DataCall call) {
    ServerClient client = call.client();
    if (client.isInTransaction()) {
      throw CommandError.of("ERR WATCH inside MULTI is not allowed");
    }
    if (!client.session().isWatchedChanged()) {
      for (int i = 1; i < call.args().count(); i++) {
        call.engine().transactions().watch(client, call.args().value(i));
      }
    }
    call.reply().ok();
  }

  private static void unwatch(DataCall call) {
    call.engine().transactions().unwatch(call.client());
    call.reply().ok();
  }
}
