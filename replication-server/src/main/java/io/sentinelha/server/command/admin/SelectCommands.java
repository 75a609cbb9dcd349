package io.sentinelha.server.command.admin;

import io.sentinelha.resp.command.ConnectionCommands;
import io.sentinelha.resp.server.Client;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.keyspace.DataSession;

/** Implements SELECT and RESET, and registers the shared connection commands. */
public final class SelectCommands implements CommandFamily {
  @Override
  public void register(Registry registry) {
    registry
        .table(SelectCommands.class, "connection.txt")
        .on("select", SelectCommands::select)
        .on("reset", SelectCommands::reset);
    ConnectionCommands.register(registry.common());
  }

  private static void select(Call call) {
    long index = call.args().number(1);
    DataSession.of(call.client()).select(call.engine().databases().named(index));
    call.reply().ok();
  }

  private static void reset(Call call) {
    Client client = call.client();
    Engine engine = call.engine();
    engine.transactions().discard(client);
    engine.observed().monitors().remove(client);
    DataSession.of(client).select(engine.databases().named(0));
    ConnectionCommands.reset(call);
    engine.invalidations().update(client);
    call.reply().simple("RESET");
  }
}
