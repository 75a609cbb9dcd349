package io.sentinelha.server.command.admin;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.ClientTracking;
import io.sentinelha.resp.command.CommandCommands;
import io.sentinelha.resp.command.Help;
import io.sentinelha.server.command.base.Arguments;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.EndStep;
import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.engine.Registry;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Implements INFO, TIME and SHUTDOWN, and registers the other server administration commands. */
public final class ServerCommands implements CommandFamily {
  @Override
  public void register(Registry registry) {
    registry
        .table(ServerCommands.class, "server.txt")
        .on("info", ServerCommands::info)
        .on(
            "lolwut",
            call -> call.reply().verbatim("txt", "Redis ver. " + Engine.REDIS_VERSION + "\n"))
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
    registry
        .on("module|list", call -> call.reply().array(0))
        .on("module|help", call -> Help.write(call, "MODULE"));
    new InfoSections().register(registry);
  }

  private static void info(Call call) {
    call.reply().verbatim("txt", call.engine().info().text(Arguments.texts(call.args(), 1)));
  }

  private static void time(Call call) {
    long micros = call.engine().clock().micros();
    call.reply().array(2).bulk(micros / 1_000_000).bulk(micros % 1_000_000);
  }

  private static void shutdown(Call call) {
    List<String> options =
        Arguments.texts(call.args(), 1).stream().map(o -> o.toLowerCase(Locale.ROOT)).toList();
    if (options.equals(List.of("abort"))) {
      if (!call.engine().ending().abort()) {
        throw CommandError.of("ERR No shutdown in progress.");
      }
      call.reply().ok();
      return;
    }
    EndStep.Wish wish =
        new EndStep.Wish(
            options.contains("save"),
            options.contains("nosave"),
            options.contains("now"),
            options.contains("force"));
    if (!List.of("save", "nosave", "now", "force").containsAll(options)
        || (wish.save() && wish.noSave())) {
      throw CommandError.SYNTAX;
    }
    call.engine().ending().request(call, wish);
  }

  private static void noCluster(Call call) {
    throw CommandError.of("ERR This instance has cluster support disabled");
  }

  private static void noModules(Call call) {
    throw CommandError.of("ERR this server cannot load modules: use redis-server for them");
  }
}
