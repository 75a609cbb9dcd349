package io.sentinelha.server.script;

import static io.sentinelha.server.script.RedisApi.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.CommandError;
import io.sentinelha.server.lua.Lua;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.Values;
import io.sentinelha.server.lua.library.Given;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One compiled FUNCTION LOAD library, with its own Lua state and the functions it registered. */
final class Library {

  static final String CHUNK = "user_function";

  private static final String NAME_RULE =
      "Library names can only contain letters, numbers, or underscores(_)"
          + " and must be at least one character long";
  private static final List<String> ARGUMENTS =
      List.of("function_name", "callback", "flags", "description");

  /** One function of a library. */
  record Member(Library library, Script script, @Nullable String description) {}

  final String name;
  final byte[] source;
  final Lua lua;

  /** By lower-case name, because FCALL ignores case. */
  final Map<String, Member> members = new LinkedHashMap<>();

  private final Runner runner;
  private OptionalLong loadEndsNanos = OptionalLong.empty();

  /** Throws a {@link CommandError} that says what is wrong with the source. */
  Library(byte[] source, Runner runner, Duration patience) {
    String text = new String(source, ISO_8859_1);
    this.name = nameOf(text);
    this.source = source;
    this.runner = runner;
    this.lua = RedisApi.world(runner, this::watch);
    try {
      load(lua.compile(Sources.withoutShebang(text), CHUNK), patience);
    } catch (LuaError e) {
      throw CommandError.latin("ERR Error compiling function: " + e.getMessage());
    }
    refuseUnless(!members.isEmpty(), "No functions registered");
  }

  static String nameOf(String source) {
    refuseUnless(source.startsWith("#!"), "Missing library metadata");
    List<String> words = Sources.shebang(source, "ERR Invalid library metadata");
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
  private void load(LuaFunction chunk, Duration patience) {
    Map<String, Object> hidden = new LinkedHashMap<>();
    lua.globals().keys().forEach(key -> hidden.put((String) key, lua.globals().get(key)));
    hidden.keySet().forEach(key -> lua.globals().force(key, Values.NIL));
    LuaTable redis = RedisApi.basics();
    Given.define(redis, "register_function", this::register);
    RedisApi.seal(redis);
    lua.globals().force("redis", redis);
    loadEndsNanos = OptionalLong.of(System.nanoTime() + patience.toNanos());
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

  private Object register(Given a) {
    require(
        loadEndsNanos.isPresent(),
        "redis.register_function can only be called on FUNCTION LOAD command");
    require(
        a.count() == 1 || a.count() == 2, "wrong number of arguments to redis.register_function");
    if (a.count() == 2) {
      require(
          Values.text(a.get(1)) != null,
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
    return Values.several();
  }

  private void add(LuaTable given) {
    LuaTable named = new LuaTable();
    given
        .keys()
        .forEach(key -> named.set(Values.show(key).toLowerCase(Locale.ROOT), given.get(key)));
    require(
        named.keys().allMatch(key -> ARGUMENTS.contains(Values.show(key))),
        "unknown argument given to redis.register_function");
    Object function = typed(named, "function_name", "string");
    Object callback = typed(named, "callback", "function");
    Object description = typed(named, "description", "string");
    require(function != Values.NIL, "redis.register_function must get a function name argument");
    require(callback != Values.NIL, "redis.register_function must get a callback argument");
    Script script =
        new Script(Values.show(function), (LuaFunction) callback, flags(named.get("flags")), true);
    require(script.name().matches("\\w+"), NAME_RULE);
    Member before =
        members.put(
            script.name().toLowerCase(Locale.ROOT),
            new Member(this, script, Values.text(description)));
    require(before == null, "Function already exists in the library");
  }

  private static Object typed(LuaTable named, String key, String type) {
    Object value = Objects.requireNonNullElse(Values.text(named.get(key)), named.get(key));
    require(
        value == Values.NIL || Values.type(value).equals(type),
        key + " argument given to redis.register_function must be a " + type);
    return value;
  }

  private static Set<Script.Flag> flags(Object given) {
    require(
        given == Values.NIL || given instanceof LuaTable,
        "flags argument to redis.register_function must be a table representing function flags");
    Set<Script.Flag> flags = EnumSet.noneOf(Script.Flag.class);
    for (int i = 1; given instanceof LuaTable words && words.at(i) != Values.NIL; i++) {
      flags.add(
          Script.Flag.of(Values.show(words.at(i)))
              .orElseThrow(() -> RedisApi.error("unknown flag given")));
    }
    return flags;
  }
}
