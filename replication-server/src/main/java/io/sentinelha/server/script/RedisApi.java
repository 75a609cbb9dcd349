package io.sentinelha.server.script;

import static io.sentinelha.server.lua.library.LuaArguments.define;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.server.Command;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import io.sentinelha.server.lua.library.BaseLibrary;
import io.sentinelha.server.lua.library.LuaArguments;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The {@code redis} table that Lua scripts see: {@code redis.call}, {@code redis.log} and so on.
 */
record RedisApi(LuaScriptRunner runner) {

  private static final Logger log = LoggerFactory.getLogger(RedisApi.class);
  private static final List<Level> LEVELS =
      List.of(Level.TRACE, Level.DEBUG, Level.INFO, Level.WARN);
  private static final double REPL_ALL = 3;

  /** Creates a Lua state with all libraries and read-only globals. */
  static LuaState newState(LuaScriptRunner runner, Runnable watchdog) {
    LuaState lua = new LuaState(watchdog);
    BaseLibrary.install(lua, runner.random);
    install(lua, new RedisApi(runner).table());
    seal(lua.globals());
    return lua;
  }

  /** Makes the API visible under the names of both Redis and Valkey. */
  static void install(LuaState lua, LuaTable api) {
    lua.globals().force("redis", api);
    lua.globals().force("server", api);
  }

  /** Makes a table read-only, and makes reading a missing name an error. */
  static void seal(LuaTable names) {
    LuaTable metatable = new LuaTable();
    define(
        metatable,
        "__index",
        a -> {
          throw new LuaError(
              "Script attempted to access nonexistent global variable '"
                  + LuaError.abbreviate(a.get(2))
                  + "'");
        });
    names.metatable(metatable);
    names.freeze();
  }

  /** The part of the API that is also available during FUNCTION LOAD. */
  static LuaTable basics() {
    double version =
        Stream.of(DataEngine.REDIS_VERSION.split("\\."))
            .mapToInt(Integer::parseInt)
            .reduce(0, (high, low) -> 256 * high + low);
    LuaTable redis =
        LuaTable.of("REDIS_VERSION", DataEngine.REDIS_VERSION).set("REDIS_VERSION_NUM", version);
    define(redis, "log", RedisApi::writeLog);
    return redis
        .set("LOG_DEBUG", 0.0)
        .set("LOG_VERBOSE", 1.0)
        .set("LOG_NOTICE", 2.0)
        .set("LOG_WARNING", 3.0);
  }

  private LuaTable table() {
    LuaTable redis =
        basics()
            .set("REPL_NONE", 0.0)
            .set("REPL_AOF", 1.0)
            .set("REPL_SLAVE", 2.0)
            .set("REPL_REPLICA", 2.0)
            .set("REPL_ALL", REPL_ALL);
    define(redis, "pcall", this::command);
    define(redis, "call", a -> raised(command(a)));
    define(
        redis,
        "sha1hex",
        a -> {
          require(a.count() == 1, "wrong number of arguments");
          return ScriptText.sha1(Objects.requireNonNullElse(LuaValues.text(a.get(1)), ""));
        });
    define(redis, "status_reply", a -> reply(a, text -> LuaTable.of("ok", text)));
    define(redis, "error_reply", a -> reply(a, RedisApi::errorReply));
    define(redis, "setresp", this::setProtocol);
    define(redis, "set_repl", this::setReplication);
    define(redis, "acl_check_cmd", this::isAllowed);
    define(redis, "replicate_commands", a -> true); // Effects replication is always on.
    define(redis, "breakpoint", a -> false); // As in Redis while no debugger is attached.
    define(redis, "debug", a -> LuaValues.results());
    return redis;
  }

  /** The error reply for an uncaught Lua error. */
  static String message(LuaError error) {
    if (error.value() instanceof LuaTable table) {
      return table.get("err") instanceof String text
          ? LuaError.abbreviate(text)
          : "ERR unknown error";
    }
    return "ERR " + error.getMessage();
  }

  static LuaError error(String text) {
    return new LuaError(LuaTable.of("err", "ERR " + text), 0);
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw error(otherwise);
    }
  }

  private static Object raised(Object reply) {
    if (reply instanceof LuaTable table && table.get("err") != LuaValues.NIL) {
      throw new LuaError(table, 0);
    }
    return reply;
  }

  private ScriptRun run() {
    ScriptRun run = runner.running();
    if (run == null) {
      throw error("redis.call/pcall can only be called inside a script invocation");
    }
    return run;
  }

  private Object command(LuaArguments a) {
    try {
      return run().execute(request(a));
    } catch (LuaError e) {
      return LuaTable.of("err", message(e));
    }
  }

  private static Args request(LuaArguments a) {
    require(a.count() > 0, "Please specify at least one argument for this redis lib call");
    byte[][] words = new byte[a.count()][];
    long bytes = 0;
    for (int i = 0; i < words.length; i++) {
      Object word =
          a.get(i + 1) instanceof Double number ? DoubleFormat.format(number) : a.get(i + 1);
      if (!(word instanceof String text)) {
        throw error("Lua redis lib command arguments must be strings or integers");
      }
      bytes += text.length();
      ScriptHeapGuard.reserve(
          4 * bytes); // Copied to the request, the dataset, the AOF and replicas.
      words[i] = text.getBytes(ISO_8859_1);
    }
    return Args.of(words);
  }

  private static Object reply(LuaArguments a, Function<String, LuaTable> maker) {
    return (a.count() == 1 && a.get(1) instanceof String text)
        ? maker.apply(text)
        : error("wrong number or type of arguments").value();
  }

  private static LuaTable errorReply(String message) {
    String given = LuaError.abbreviate(message);
    String text = given.startsWith("-") ? given.substring(1) : given;
    return LuaTable.of("err", text.contains(" ") ? text : "ERR " + text);
  }

  private static int choice(LuaArguments a) {
    return Objects.requireNonNullElse(LuaValues.number(a.get(1)), -1.0).intValue();
  }

  private Object setProtocol(LuaArguments a) {
    require(a.count() == 1, "redis.setresp() requires one argument.");
    require(choice(a) == 2 || choice(a) == 3, "RESP version must be 2 or 3.");
    run().client.protocol(choice(a));
    return LuaValues.results();
  }

  private Object setReplication(LuaArguments a) {
    require(
        choice(a) == 0 || choice(a) == REPL_ALL,
        "Invalid replication flags. This server supports only REPL_ALL and REPL_NONE.");
    run().call.engine().propagator().mute(choice(a) == 0);
    return LuaValues.results();
  }

  private Object isAllowed(LuaArguments a) {
    Args args = request(a);
    try {
      DataCall call = run().call;
      Command command = run().find(args);
      return call.engine().access().checkForScript(call.client(), command, args, false) == null;
    } catch (CommandError e) {
      throw error("Invalid command passed to redis.acl_check_cmd()");
    }
  }

  private static Object writeLog(LuaArguments a) {
    require(a.count() >= 2, "redis.log() requires two arguments or more.");
    require(LuaValues.number(a.get(1)) != null, "First argument must be a number (log level).");
    require(choice(a) >= 0 && choice(a) < LEVELS.size(), "Invalid debug level.");
    String line =
        Stream.of(a.from(2))
            .map(word -> String.format("%.1024s", LuaValues.show(word)))
            .collect(Collectors.joining(" "));
    log.atLevel(LEVELS.get(choice(a))).log("{}", new String(line.getBytes(ISO_8859_1), UTF_8));
    return LuaValues.results();
  }
}
