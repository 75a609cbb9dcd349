package io.sentinelha.server.command.admin;

import io.sentinelha.resp.command.ConnectionCommands;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.keyspace.DataSession;

/** Implements SELECT and RESET, and registers the shared connection commands. */
public final class SelectResetCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(SelectResetCommands.class, "connection.txt")
        .on("select", SelectResetCommands::select)
        .on("reset", SelectResetCommands::reset);
    ConnectionCommands.register(registry.common());
  }

  private static void select(DataCall call) {
    long index = call.args().number(1);
    DataSession.of(call.client()).select(call.engine().databases().require(index));
    call.reply().ok();
  }

  private static void reset(DataCall call) {
    ServerClient client = call.client();
    DataEngine engine = call.engine();
    engine.transactions().discard(client);
    engine.diagnostics().monitors().remove(client);
    DataSession.of(client).select(engine.databases().require(0));
    ConnectionCommands.reset(call);
    engine.invalidations().update(client);
    call.reply().simple("RESET");
  }
}
