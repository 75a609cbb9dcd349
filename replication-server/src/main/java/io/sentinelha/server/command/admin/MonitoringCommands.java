package io.sentinelha.server.command.admin;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.observe.SlowLog;
import java.util.List;

/** Implements MONITOR and SLOWLOG, and registers LATENCY and MEMORY. */
public final class MonitoringCommands implements CommandFamily {
  private static final int DEFAULT_SLOWLOG_COUNT = 10;

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(MonitoringCommands.class, "watching.txt")
        .on("monitor", MonitoringCommands::monitor)
        .on("slowlog|get", MonitoringCommands::slowLog)
        .on(
            "slowlog|len",
            call -> call.reply().integer(call.engine().diagnostics().slowLog().size()))
        .on("slowlog|reset", MonitoringCommands::reset);
    new LatencyCommands(registry.engine().diagnostics().latency()).register(registry);
    new MemoryCommands().register(registry);
  }

  private static void monitor(DataCall call) {
    if (call.engine().isInTransaction()) {
      throw CommandError.of("ERR MONITOR isn't allowed for DENY BLOCKING client");
    }
    call.engine().diagnostics().monitors().add(call.client());
    call.reply().ok();
  }

  private static void reset(DataCall call) {
    call.engine().diagnostics().slowLog().clear();
    call.reply().ok();
  }

  private static void slowLog(DataCall call) {
    Args args = call.args();
    if (args.count() > 3) {
      throw CommandError.of(
          "ERR unknown subcommand or wrong number of arguments for 'get'. Try SLOWLOG HELP.");
    }
    CommandError refusal = CommandError.of("ERR count should be greater than or equal to -1");
    long count =
        args.count() == 3 ? CommandArguments.atLeast(-1, args, 2, refusal) : DEFAULT_SLOWLOG_COUNT;
    List<SlowLog.Entry> entries = call.engine().diagnostics().slowLog().newest(count);
    ReplyBuffer reply = call.reply().array(entries.size());
    for (SlowLog.Entry entry : entries) {
      reply.array(6).integer(entry.id()).integer(entry.seconds()).integer(entry.micros());
      reply.array(entry.arguments().size());
      entry.arguments().forEach(reply::bulk);
      reply.bulk(entry.client()).bulk(entry.name());
    }
  }
}
