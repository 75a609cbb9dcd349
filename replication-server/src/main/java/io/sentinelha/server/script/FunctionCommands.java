package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.keyspace.FunctionSources;
import io.sentinelha.server.rdb.DumpPayload;
import io.sentinelha.server.script.FunctionLibrary.RegisteredFunction;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Implements FCALL and FUNCTION. Libraries from the master or the AOF are not validated again. */
final class FunctionCommands {

  private final LuaScriptRunner runner;
  private final CompiledLibraries functions;

  FunctionCommands(FunctionSources sources, LuaScriptRunner runner) {
    this.runner = runner;
    this.functions = new CompiledLibraries(sources, runner);
    sources.countUnsupportedWith(functions::countUnsupported);
  }

  void register(DataCommandRegistry registry) {
    FunctionReports reports = new FunctionReports(functions, runner);
    registry
        .on("fcall", this::run)
        .on("fcall_ro", this::run)
        .on("function|load", this::load)
        .on("function|restore", this::restore)
        .on("function|delete", FunctionCommands::delete)
        .on("function|flush", FunctionCommands::flush)
        .on(
            "function|dump",
            call -> call.reply().bulk(DumpPayload.ofLibraries(libraries(call).sources())))
        .on("function|list", reports::list)
        .on("function|kill", runner::kill)
        .on("function|stats", reports::stats)
        .info("Memory", line -> line.accept("number_of_functions", functions.members().size()));
  }

  private void run(DataCall call) {
    RegisteredFunction member =
        functions.members().get(call.args().latin(1).toLowerCase(Locale.ROOT));
    if (member == null) {
      throw CommandError.of("ERR Function not found");
    }
    long keys =
        call.args()
            .integer(2)
            .orElseThrow(() -> CommandError.of("ERR Bad number of keys provided"));
    runner.run(
        member.library().lua, member.script(), call, LuaScriptRunner.parameters(call.args(), keys));
  }

  boolean declaresNoWrites(String function) {
    RegisteredFunction member = functions.members().get(function.toLowerCase(Locale.ROOT));
    return member != null && member.script().has(CompiledScript.Flag.NO_WRITES);
  }

  private static FunctionSources libraries(DataCall call) {
    return call.engine().databases().libraries();
  }

  /** FUNCTION LOAD [REPLACE] source. */
  private void load(DataCall call) {
    Args args = call.args();
    int last = args.count() - 1;
    for (int i = 2; i < last; i++) {
      if (!args.is(i, "REPLACE")) {
        throw CommandError.latin("ERR Unknown option given: " + args.forErrorMessage(i));
      }
    }
    byte[] source = args.bytes(last);
    boolean isNew = !LinkRole.isReplaying(call.client());
    String name = isNew ? FunctionLibrary.nameOf(args.latin(last)) : FunctionSources.name(source);
    if (name == null) {
      throw CommandError.of("ERR Library name was not given");
    }
    if (last == 2 && libraries(call).has(name)) {
      throw CommandError.latin("ERR Library '" + name + "' already exists");
    }
    if (isNew) {
      functions.check(List.of(source), false);
    }
    libraries(call).put(source);
    call.changed();
    call.reply().bulk(name.getBytes(ISO_8859_1));
  }

  /** FUNCTION RESTORE payload [FLUSH | APPEND | REPLACE]. */
  private void restore(DataCall call) {
    Args args = call.args();
    boolean more = args.count() > 3;
    boolean flush = more && args.is(3, "FLUSH");
    boolean replace = more && args.is(3, "REPLACE");
    requireAtMost(call, 4);
    if (more && !flush && !replace && !args.is(3, "APPEND")) {
      throw CommandError.of(
          "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }
    FunctionSources restored = restored(args);
    FunctionSources existing = libraries(call);
    for (String name : restored.names()) {
      if (!flush && !replace && existing.has(name)) {
        throw CommandError.latin("ERR Library " + name + " already exists");
      }
    }
    if (!LinkRole.isReplaying(call.client())) {
      functions.check(restored.sources(), flush);
    }
    if (flush) {
      existing.clear();
    }
    existing.addAll(restored);
    call.changed();
    if (!DumpPayload.isPortable(call.args().slice(2))) {
      byte[] payload = DumpPayload.ofLibraries(restored.sources());
      call.propagate(args.slice(0), args.slice(1), payload, more ? args.slice(3) : List.of());
    }
    call.reply().ok();
  }

  private static FunctionSources restored(Args args) {
    if (!DumpPayload.isIntact(args.slice(2))) {
      throw CommandError.of("ERR DUMP payload version or checksum are wrong");
    }
    FunctionSources restored = new FunctionSources();
    try {
      DumpPayload.libraries(args.slice(2)).forEach(restored::put);
    } catch (IOException e) {
      throw CommandError.of("ERR failed loading the given functions payload");
    }
    return restored;
  }

  /** FUNCTION DELETE name. */
  private static void delete(DataCall call) {
    if (!libraries(call).remove(call.args().latin(2))) {
      throw CommandError.of("ERR Library not found");
    }
    call.changed();
    call.reply().ok();
  }

  /** FUNCTION FLUSH [ASYNC | SYNC]. */
  private static void flush(DataCall call) {
    requireAtMost(call, 3);
    ScriptCommands.checkFlush(call, "FUNCTION");
    if (libraries(call).size() > 0) {
      libraries(call).clear();
      call.changed();
    }
    call.reply().ok();
  }

  private static void requireAtMost(DataCall call, int words) {
    if (call.args().count() > words) {
      throw SubcommandHelp.wrongSubcommand(call.args(), "FUNCTION");
    }
  }
}
