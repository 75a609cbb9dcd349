package io.sentinelha.server.script;

import static io.sentinelha.server.script.RedisApi.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.library.LuaArguments;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One compiled FUNCTION LOAD library, with its own Lua state and the functions it registered. */
final class FunctionLibrary {

  static final String CHUNK = "user_function";

  private static final String NAME_RULE =
      "Library names can only contain letters, numbers, or underscores(_)"
          + " and must be at least one character long";
  private static final List<String> ARGUMENTS =
      List.of("function_name", "callback", "flags", "description");

  /** Globals that Redis or Valkey provide and this interpreter lacks. */
  private static final Set<String> UNSUPPORTED_GLOBALS =
      Set.of("coroutine", "gcinfo", "load", "os");

  /** One function of a library. */
  record RegisteredFunction(
      FunctionLibrary library, CompiledScript script, @Nullable String description) {}

  final String name;
  final byte[] source;
  final LuaState lua;

  /** By lower-case name, because FCALL ignores case. */
  final Map<String, RegisteredFunction> members = new LinkedHashMap<>();

  /** The unsupported globals that the source refers to. A call fails when it reaches one. */
  final Set<String> missingGlobals = new TreeSet<>();

  private final LuaScriptRunner runner;
  private OptionalLong loadEndsNanos = OptionalLong.empty();

  /** Throws a {@link CommandError} that says what is wrong with the source. */
  FunctionLibrary(byte[] source, LuaScriptRunner runner, Duration timeout) {
    String text = new String(source, ISO_8859_1);
    this.name = nameOf(text);
    this.source = source;
    this.runner = runner;
    this.lua = RedisApi.newState(runner, this::watch);
    try {
      load(lua.compile(ScriptText.withoutShebang(text), CHUNK, missingGlobals::add), timeout);
      missingGlobals.retainAll(UNSUPPORTED_GLOBALS);
    } catch (LuaError e) {
      throw CommandError.latin("ERR Error compiling function: " + e.getMessage());
    }
    refuseUnless(!members.isEmpty(), "No functions registered");
  }

  static String nameOf(String source) {
    refuseUnless(source.startsWith("#!"), "Missing library metadata");
    List<String> words = ScriptText.shebang(source, "ERR Invalid library metadata");
    for (String word : words.subList(1, words.size())) {
      refuseUnless(
          word.toLowerCase(Locale.ROOT).startsWith("name="),
          "Invalid metadata value given: " + word);
    }
    refuseUnless(
        words.size() <= 2, "Invalid metadata value, name argument was given multiple times");
    refuseUnless(words.size() == 2, "Library name was not given");
    String name = words.get(1).substring("name=".length());
    refuseUnless(name.matches("\\w+"), NAME_RULE);
    refuseUnless(
        words.get(0).equalsIgnoreCase("#!lua"),
        "Engine '" + words.get(0).substring(2) + "' not found");
    return name;
  }

  private static void refuseUnless(boolean condition, String otherwise) {
    if (!condition) {
      throw CommandError.latin("ERR " + otherwise);
    }
  }

  /**
   * While loading, only a minimal {@code redis} table is visible, as in Redis. Otherwise a Redis
   * replica might fail to load the library.
   */
  private void load(LuaFunction chunk, Duration timeout) {
    Map<String, Object> hidden = new LinkedHashMap<>();
    lua.globals().keys().forEach(key -> hidden.put((String) key, lua.globals().get(key)));
    hidden.keySet().forEach(key -> lua.globals().force(key, LuaValues.NIL));
    LuaTable redis = RedisApi.basics();
    LuaArguments.define(redis, "register_function", this::register);
    RedisApi.seal(redis);
    RedisApi.install(lua, redis);
    loadEndsNanos = OptionalLong.of(System.nanoTime() + timeout.toNanos());
    try {
      lua.apply(chunk);
    } catch (LuaError e) {
      throw CommandError.latin("ERR Error registering functions: " + RedisApi.message(e));
    }
    loadEndsNanos = OptionalLong.empty();
    hidden.forEach(lua.globals()::force);
  }

  private void watch() {
    loadEndsNanos.ifPresentOrElse(
        end -> require(System.nanoTime() - end < 0, "FUNCTION LOAD timeout"), runner::watch);
  }

  private Object register(LuaArguments a) {
    require(
        loadEndsNanos.isPresent(),
        "redis.register_function can only be called on FUNCTION LOAD command");
    require(
        a.count() == 1 || a.count() == 2, "wrong number of arguments to redis.register_function");
    if (a.count() == 2) {
      require(
          LuaValues.text(a.get(1)) != null,
          "first argument to redis.register_function must be a string");
      require(
          a.get(2) instanceof LuaFunction,
          "second argument to redis.register_function must be a function");
      add(LuaTable.of("function_name", a.get(1)).set("callback", a.get(2)));
    } else {
      require(
          a.get(1) instanceof LuaTable,
          "calling redis.register_function with a single argument is only applicable"
              + " to Lua table (representing named arguments).");
      add((LuaTable) a.get(1));
    }
    return LuaValues.results();
  }

  private void add(LuaTable given) {
    LuaTable named = new LuaTable();
    given
        .keys()
        .forEach(key -> named.set(LuaValues.show(key).toLowerCase(Locale.ROOT), given.get(key)));
    require(
        named.keys().allMatch(key -> ARGUMENTS.contains(LuaValues.show(key))),
        "unknown argument given to redis.register_function");
    Object function = typed(named, "function_name", "string");
    Object callback = typed(named, "callback", "function");
    Object description = typed(named, "description", "string");
    require(function != LuaValues.NIL, "redis.register_function must get a function name argument");
    require(callback != LuaValues.NIL, "redis.register_function must get a callback argument");
    CompiledScript script =
        new CompiledScript(
            LuaValues.show(function), (LuaFunction) callback, flags(named.get("flags")), true);
    require(script.name().matches("\\w+"), NAME_RULE);
    RegisteredFunction before =
        members.put(
            script.name().toLowerCase(Locale.ROOT),
            new RegisteredFunction(this, script, LuaValues.text(description)));
    require(before == null, "Function already exists in the library");
  }

  private static Object typed(LuaTable named, String key, String type) {
    Object value = Objects.requireNonNullElse(LuaValues.text(named.get(key)), named.get(key));
    require(
        value == LuaValues.NIL || LuaValues.type(value).equals(type),
        key + " argument given to redis.register_function must be a " + type);
    return value;
  }

  private static Set<CompiledScript.Flag> flags(Object given) {
    require(
        given == LuaValues.NIL || given instanceof LuaTable,
        "flags argument to redis.register_function must be a table representing function flags");
    Set<CompiledScript.Flag> flags = EnumSet.noneOf(CompiledScript.Flag.class);
    for (int i = 1; given instanceof LuaTable words && words.at(i) != LuaValues.NIL; i++) {
      flags.add(
          CompiledScript.Flag.of(LuaValues.show(words.at(i)))
              .orElseThrow(() -> RedisApi.error("unknown flag given")));
    }
    return flags;
  }
}
