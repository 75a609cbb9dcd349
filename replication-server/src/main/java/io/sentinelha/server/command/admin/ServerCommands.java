package io.sentinelha.server.command.admin;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.ClientTracking;
import io.sentinelha.resp.command.CommandCommands;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.engine.ShutdownTask.ShutdownOptions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Implements INFO, TIME and SHUTDOWN, and registers the other server administration commands. */
public final class ServerCommands implements CommandFamily {
  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(ServerCommands.class, "server.txt")
        .on("info", ServerCommands::info)
        .on(
            "lolwut",
            call -> call.reply().verbatim("txt", "Redis ver. " + DataEngine.REDIS_VERSION + "\n"))
        .on("time", ServerCommands::time)
        .on("shutdown", ServerCommands::shutdown);
    ClientTracking.register(registry.common(), registry.engine().invalidations()::update);
    CommandCommands.register(registry.common());
    new ConfigCommands().register(registry);
    new DebugCommands().register(registry);
    // Cluster commands are registered because ACL rules may name them.
    Objects.requireNonNull(registry.engine().commands().named("cluster"))
        .subcommands()
        .forEach(sub -> registry.on(sub.fullName(), ServerCommands::noCluster));
    Stream.of("module|load", "module|loadex", "module|unload")
        .forEach(name -> registry.on(name, ServerCommands::noModules));
    Stream.of("readonly", "readwrite", "asking")
        .forEach(name -> registry.on(name, ServerCommands::noCluster));
    registry.on("module|list", call -> call.reply().array(0));
    new InfoSections().register(registry);
  }

  private static void info(DataCall call) {
    call.engine().info().write(CommandArguments.texts(call.args(), 1), call.reply());
  }

  private static void time(DataCall call) {
    long micros = call.engine().clock().micros();
    call.reply().array(2).bulk(micros / 1_000_000).bulk(micros % 1_000_000);
  }

  private static void shutdown(DataCall call) {
    List<String> options =
        CommandArguments.texts(call.args(), 1).stream()
            .map(o -> o.toLowerCase(Locale.ROOT))
            .toList();
    if (options.equals(List.of("abort"))) {
      if (!call.engine().shutdown().abort()) {
        throw CommandError.of("ERR No shutdown in progress.");
      }
      call.reply().ok();
      return;
    }
    ShutdownOptions request = ShutdownOptions.of(options);
    if (!List.of("save", "nosave", "now", "force").containsAll(options)
        || (request.save() && request.noSave())) {
      throw CommandError.SYNTAX;
    }
    call.engine().shutdown().request(call, request);
  }

  private static void noCluster(DataCall call) {
    throw CommandError.of("ERR This instance has cluster support disabled");
  }

  private static void noModules(DataCall call) {
    throw CommandError.of("ERR this server cannot load modules: use redis-server for them");
  }
}
