package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import java.util.List;
import java.util.stream.IntStream;

/** Writes the replies to FUNCTION LIST and FUNCTION STATS. */
record FunctionReports(CompiledLibraries functions, LuaScriptRunner runner) {

  private static final String ENGINE = "LUA";

  void list(DataCall call) {
    Args args = call.args();
    boolean withCode = false;
    Bytes pattern = null;
    for (int i = 2; i < args.count(); i++) {
      if (!withCode && args.is(i, "WITHCODE")) {
        withCode = true;
      } else if (pattern != null || !args.is(i, "LIBRARYNAME")) {
        throw CommandError.latin("ERR Unknown argument " + args.forErrorMessage(i));
      } else if (++i < args.count()) {
        pattern = args.value(i);
      } else {
        throw CommandError.of("ERR library name argument was not given");
      }
    }
    Glob wanted = Glob.ignoringCase(pattern == null ? Bytes.utf8("*") : pattern);
    List<FunctionLibrary> found =
        functions.libraries().stream().filter(l -> wanted.matches(Bytes.utf8(l.name))).toList();
    call.reply().array(found.size());
    for (FunctionLibrary library : found) {
      describe(call.reply(), library, withCode);
    }
  }

  private static void describe(ReplyBuffer reply, FunctionLibrary library, boolean withCode) {
    reply.map(withCode ? 4 : 3).bulk("library_name").bulk(library.name).bulk("engine").bulk(ENGINE);
    reply.bulk("functions").array(library.members.size());
    for (FunctionLibrary.RegisteredFunction member : library.members.values()) {
      reply.map(3).bulk("name").bulk(member.script().name()).bulk("description");
      if (member.description() == null) {
        reply.nil();
      } else {
        reply.bulk(member.description().getBytes(ISO_8859_1));
      }
      reply.bulk("flags").set(member.script().flags().size());
      member.script().flags().forEach(flag -> reply.simple(flag.flagName()));
    }
    if (withCode) {
      reply.bulk("library_code").bulk(library.source);
    }
  }

  void stats(DataCall call) {
    ScriptRun run = runner.running();
    if (run != null && !run.isFunction()) {
      throw runner.busyError();
    }
    ReplyBuffer reply = call.reply().map(2).bulk("running_script");
    if (run == null) {
      reply.nil();
    } else {
      Args args = run.call.args();
      reply.map(3).bulk("name").bulk(run.script.name()).bulk("command").array(args.count());
      IntStream.range(0, args.count()).forEach(i -> reply.bulk(args.slice(i)));
      reply.bulk("duration_ms").integer(run.millis());
    }
    reply.bulk("engines").map(1).bulk(ENGINE).map(2);
    reply.bulk("libraries_count").integer(functions.libraries().size());
    reply.bulk("functions_count").integer(functions.members().size());
  }
}
