package io.sentinelha.server.script;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaValues;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements EVAL, EVALSHA and SCRIPT, and registers the function commands. */
public final class ScriptCommands {

  static final String CHUNK = "user_script";

  private static final String FLAGS = "flags=";

  private final LuaScriptRunner runner;
  private ScriptCache cache = new ScriptCache(this::compile);

  /** Created lazily, because most servers never run a script. */
  private @Nullable LuaState state;

  private ScriptCommands(LuaScriptRunner runner) {
    this.runner = runner;
  }

  public static void register(DataCommandRegistry registry) {
    LuaScriptRunner runner = new LuaScriptRunner(registry);
    ScriptCommands scripts = new ScriptCommands(runner);
    registry
        .table(ScriptCommands.class, "scripting.txt")
        .on("eval", call -> scripts.run(call, scripts.cache::evaluate))
        .on("eval_ro", call -> scripts.run(call, scripts.cache::evaluate))
        .on("evalsha", call -> scripts.run(call, scripts::find))
        .on("evalsha_ro", call -> scripts.run(call, scripts::find))
        .on("script|load", call -> call.reply().bulk(scripts.load(call.args().latin(2)).name()))
        .on("script|debug", ScriptCommands::debug)
        .on("script|exists", scripts::exists)
        .on("script|flush", scripts::flush)
        .on("script|kill", runner::kill)
        .info(
            "Memory",
            line -> {
              line.accept("number_of_cached_scripts", scripts.cache.size());
              line.accept("used_memory_scripts_eval", scripts.cache.bytes());
            });
    FunctionCommands functions =
        new FunctionCommands(registry.engine().databases().libraries(), runner);
    functions.register(registry);
    registry
        .engine()
        .executor()
        .setReadOnlyScriptTest(
            (command, args) -> scripts.isReadOnly(command, args.latin(1), functions));
  }

  private boolean isReadOnly(Command command, String script, FunctionCommands functions) {
    return switch (command.name()) {
      case "eval" -> declaresNoWrites(script);
      case "evalsha" -> source(script).filter(ScriptCommands::declaresNoWrites).isPresent();
      default -> functions.declaresNoWrites(script);
    };
  }

  private Optional<String> source(String sha) {
    return cache.source(sha.toLowerCase(Locale.ROOT));
  }

  private static boolean declaresNoWrites(String source) {
    try {
      return flags(source).contains(CompiledScript.Flag.NO_WRITES);
    } catch (CommandError e) {
      return false; // The error is reported when the script runs.
    }
  }

  private LuaState state() {
    if (state == null) {
      state = RedisApi.newState(runner, runner::watch);
    }
    return state;
  }

  private void run(DataCall call, Function<String, CompiledScript> source) {
    Object[] parameters = LuaScriptRunner.parameters(call.args(), call.args().number(2));
    CompiledScript script = source.apply(call.args().latin(1));
    state().globals().force("KEYS", parameters[0]);
    state().globals().force("ARGV", parameters[1]);
    runner.run(state(), script, call, LuaValues.results());
  }

  private CompiledScript find(String sha) {
    return cache
        .find(sha)
        .or(() -> cache.find(sha.toLowerCase(Locale.ROOT)))
        .orElseThrow(() -> CommandError.of("NOSCRIPT No matching script. Please use EVAL."));
  }

  private CompiledScript load(String source) {
    if (!HeapHeadroom.OF_PROCESS.fits(source.length())) {
      throw CommandError.of("OOM not enough Java heap to cache another script: run SCRIPT FLUSH");
    }
    return cache.load(source);
  }

  private CompiledScript compile(String sha, String source) {
    Set<CompiledScript.Flag> flags = flags(source);
    try {
      LuaFunction body = state().compile(ScriptText.withoutShebang(source), CHUNK);
      return new CompiledScript(sha, body, flags, source.startsWith("#!"));
    } catch (LuaError e) {
      throw CommandError.latin("ERR Error compiling script (new function): " + e.getMessage());
    }
  }

  private static Set<CompiledScript.Flag> flags(String source) {
    if (!source.startsWith("#!")) {
      return Set.of();
    }
    List<String> shebang = ScriptText.shebang(source, "ERR Invalid script shebang");
    if (!shebang.get(0).equals("#!lua")) {
      throw CommandError.latin("ERR Unexpected engine in script shebang: " + shebang.get(0));
    }
    Set<CompiledScript.Flag> flags = EnumSet.noneOf(CompiledScript.Flag.class);
    for (String option : shebang.subList(1, shebang.size())) {
      if (!option.startsWith(FLAGS)) {
        throw CommandError.latin("ERR Unknown lua shebang option: " + option);
      }
      Stream.of(option.substring(FLAGS.length()).split(","))
          .filter(word -> !word.isEmpty())
          .map(ScriptCommands::flag)
          .forEach(flags::add);
    }
    return Collections.unmodifiableSet(flags);
  }

  private static CompiledScript.Flag flag(String word) {
    return CompiledScript.Flag.of(word)
        .orElseThrow(() -> CommandError.latin("ERR Unexpected flag in script shebang: " + word));
  }

  private static void debug(DataCall call) {
    if (!call.args().is(2, "NO")) {
      throw CommandError.of("ERR This server has no Lua debugger: use redis.log");
    }
    call.reply().ok();
  }

  private void exists(DataCall call) {
    call.reply().array(call.args().count() - 2);
    for (int i = 2; i < call.args().count(); i++) {
      call.reply().integer(source(call.args().latin(i)).isPresent() ? 1 : 0);
    }
  }

  private void flush(DataCall call) {
    checkFlush(call, "SCRIPT");
    cache = new ScriptCache(this::compile);
    state = null;
    call.reply().ok();
  }

  /** Validates the SYNC or ASYNC option of SCRIPT FLUSH and FUNCTION FLUSH. */
  static void checkFlush(DataCall call, String container) {
    Args args = call.args();
    boolean isMode = args.count() == 3 && (args.is(2, "SYNC") || args.is(2, "ASYNC"));
    if (args.count() != 2 && !isMode) {
      String verb = container.equals("SCRIPT") ? " FLUSH only support" : " FLUSH only supports";
      throw CommandError.of("ERR " + container + verb + " SYNC|ASYNC option");
    }
  }
}
