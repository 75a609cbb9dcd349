package io.sentinelha.server.script;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.command.Help;
import io.sentinelha.resp.server.loop.HeapRoom;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.engine.Registry;
import io.sentinelha.server.lua.Lua;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.Values;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements EVAL, EVALSHA and SCRIPT, and registers the function commands. */
public final class ScriptCommands {

  static final String CHUNK = "user_script";

  private static final String FLAGS = "flags=";

  private final Runner runner;
  private ScriptCache known = new ScriptCache(this::compile);

  /** Created lazily, because most servers never run a script. */
  private @Nullable Lua world;

  private ScriptCommands(Runner runner) {
    this.runner = runner;
  }

  public static void register(Registry registry) {
    Runner runner = new Runner(registry);
    ScriptCommands scripts = new ScriptCommands(runner);
    registry
        .table(ScriptCommands.class, "scripting.txt")
        .on("eval", call -> scripts.run(call, scripts.known::evaluate))
        .on("eval_ro", call -> scripts.run(call, scripts.known::evaluate))
        .on("evalsha", call -> scripts.run(call, scripts::find))
        .on("evalsha_ro", call -> scripts.run(call, scripts::find))
        .on(
            "script|load",
            call -> call.reply().bulk(scripts.load(Sources.text(call.args(), 2)).name()))
        .on("script|debug", ScriptCommands::debug)
        .on("script|exists", scripts::exists)
        .on("script|flush", scripts::flush)
        .on("script|kill", runner::kill)
        .on("script|help", call -> Help.write(call, "SCRIPT"))
        .info(
            "Memory",
            line -> {
              line.accept("number_of_cached_scripts", scripts.known.size());
              line.accept("used_memory_scripts_eval", scripts.known.bytes());
            });
    FunctionCommands functions =
        new FunctionCommands(registry.engine().databases().libraries(), runner);
    functions.register(registry);
    registry
        .engine()
        .executor()
        .readingScripts(
            (command, args) -> {
              String text = Sources.text(args, 1);
              return switch (command.name()) {
                case "eval" -> declaresNoWrites(text);
                case "evalsha" ->
                    scripts
                        .known
                        .source(text.toLowerCase(Locale.ROOT))
                        .filter(ScriptCommands::declaresNoWrites)
                        .isPresent();
                default -> functions.declaresNoWrites(text);
              };
            });
  }

  private static boolean declaresNoWrites(String source) {
    try {
      return flags(source).contains(Script.Flag.NO_WRITES);
    } catch (CommandError e) {
      return false; // The error is reported when the script runs.
    }
  }

  private Lua world() {
    if (world == null) {
      world = RedisApi.world(runner, runner::watch);
    }
    return world;
  }

  private void run(Call call, Function<String, Script> source) {
    Object[] parameters = Runner.parameters(call.args(), call.args().number(2));
    Script script = source.apply(Sources.text(call.args(), 1));
    world().globals().force("KEYS", parameters[0]);
    world().globals().force("ARGV", parameters[1]);
    runner.run(world(), script, call, Values.several());
  }

  private Script find(String sha) {
    return known
        .find(sha.toLowerCase(Locale.ROOT))
        .orElseThrow(() -> CommandError.of("NOSCRIPT No matching script. Please use EVAL."));
  }

  private Script load(String source) {
    if (!HeapRoom.OF_PROCESS.has(source.length())) {
      throw CommandError.of("OOM not enough Java heap to cache another script: run SCRIPT FLUSH");
    }
    return known.load(source);
  }

  private Script compile(String sha, String source) {
    Set<Script.Flag> flags = flags(source);
    try {
      LuaFunction body = world().compile(Sources.withoutShebang(source), CHUNK);
      return new Script(sha, body, flags, source.startsWith("#!"));
    } catch (LuaError e) {
      throw CommandError.latin("ERR Error compiling script (new function): " + e.getMessage());
    }
  }

  private static Set<Script.Flag> flags(String source) {
    if (!source.startsWith("#!")) {
      return Set.of();
    }
    List<String> shebang = Sources.shebang(source, "ERR Invalid script shebang");
    if (!shebang.get(0).equals("#!lua")) {
      throw CommandError.latin("ERR Unexpected engine in script shebang: " + shebang.get(0));
    }
    Set<Script.Flag> flags = EnumSet.noneOf(Script.Flag.class);
    for (String option : shebang.subList(1, shebang.size())) {
      if (!option.startsWith(FLAGS)) {
        throw CommandError.latin("ERR Unknown lua shebang option: " + option);
      }
      Stream.of(option.substring(FLAGS.length()).split(","))
          .filter(word -> !word.isEmpty())
          .map(ScriptCommands::flag)
          .forEach(flags::add);
    }
    return flags;
  }

  private static Script.Flag flag(String word) {
    return Script.Flag.of(word)
        .orElseThrow(() -> CommandError.latin("ERR Unexpected flag in script shebang: " + word));
  }

  private static void debug(Call call) {
    if (!call.args().is(2, "NO")) {
      throw CommandError.of("ERR This server has no Lua debugger: use redis.log");
    }
    call.reply().ok();
  }

  private void exists(Call call) {
    call.reply().array(call.args().count() - 2);
    for (int i = 2; i < call.args().count(); i++) {
      call.reply()
          .integer(
              known.source(Sources.text(call.args(), i).toLowerCase(Locale.ROOT)).isPresent()
                  ? 1
                  : 0);
    }
  }

  private void flush(Call call) {
    checkFlush(call, "SCRIPT");
    known = new ScriptCache(this::compile);
    world = null;
    call.reply().ok();
  }

  /** Validates the SYNC or ASYNC option of SCRIPT FLUSH and FUNCTION FLUSH. */
  static void checkFlush(Call call, String container) {
    boolean known =
        call.args().count() == 2
            || (call.args().count() == 3
                && (call.args().is(2, "SYNC") || call.args().is(2, "ASYNC")));
    if (!known) {
      String verb = container.equals("SCRIPT") ? " FLUSH only support" : " FLUSH only supports";
      throw CommandError.of("ERR " + container + verb + " SYNC|ASYNC option");
    }
  }
}
