package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.NIL;
import static io.sentinelha.server.lua.LuaValues.results;
import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Lua's global functions, such as {@code pcall} and {@code pairs}. Also installs the other
 * libraries. None of them gives access to files, processes or Java.
 */
public record BaseLibrary(LuaState lua) {

  public static void install(LuaState lua, LuaRandom random) {
    LuaTable globals = lua.globals();
    LuaTable strings = StringLibrary.of(lua);
    lua.stringMetatable().set("__index", strings).freeze();
    globals
        .set("_G", globals)
        .set("_VERSION", "Lua 5.1")
        .set("string", strings)
        .set("table", TableLibrary.of(lua))
        .set("math", MathLibrary.math(random))
        .set("bit", MathLibrary.bit())
        .set("struct", StructLibrary.library())
        .set("cjson", JsonLibrary.of(lua))
        .set("cmsgpack", MessagePackLibrary.library(lua));
    new BaseLibrary(lua).functions(globals);
    iterators(globals);
  }

  private void functions(LuaTable globals) {
    define(globals, "type", a -> LuaValues.type(a.any(1)));
    define(globals, "tostring", a -> show(a.any(1)));
    define(globals, "tonumber", BaseLibrary::toNumber);
    define(globals, "rawget", a -> a.table(1).get(a.any(2)));
    define(globals, "rawset", a -> a.table(1).set(a.any(2), a.any(3)));
    define(globals, "rawequal", a -> LuaValues.rawEqual(a.any(1), a.any(2)));
    define(globals, "select", BaseLibrary::select);
    define(globals, "unpack", BaseLibrary::unpack);
    define(globals, "getmetatable", a -> metatable(a.any(1)));
    define(globals, "setmetatable", this::setMetatable);
    define(globals, "error", a -> raise(a.get(1), a.integer(2, 1)));
    define(
        globals,
        "assert",
        a ->
            LuaValues.isTrue(a.any(1))
                ? a.from(1)
                : raise(a.has(2) ? a.text(2) : "assertion failed!", 1));
    define(globals, "pcall", a -> attempt(a.any(1), a.from(2), BaseLibrary::messageOf));
    define(globals, "xpcall", a -> attempt(a.get(1), results(), error -> handle(a.any(2), error)));
    define(globals, "loadstring", this::load);
    // A no-op: the JVM collects garbage.
    define(globals, "collectgarbage", a -> 0.0);
  }

  private static void iterators(LuaTable globals) {
    LuaFunction next = LuaArguments.function("next", a -> a.table(1).next(a.get(2)));
    LuaFunction following =
        LuaArguments.function(
            "ipairs",
            a -> {
              Object value = a.table(1).at(a.integer(2) + 1);
              return value == NIL ? results() : results(a.integer(2) + 1.0, value);
            });
    globals.set("next", next);
    define(globals, "pairs", a -> results(next, a.table(1), NIL));
    define(globals, "ipairs", a -> results(following, a.table(1), 0.0));
  }

  private static Object raise(Object value, int level) {
    throw new LuaError(value, level);
  }

  private Object handle(Object handler, Object error) {
    try {
      return lua.apply(handler, error);
    } catch (LuaError e) {
      return "error in error handling";
    }
  }

  private Object[] attempt(Object function, Object[] arguments, UnaryOperator<Object> handler) {
    try {
      return LuaState.prepend(true, lua.call(function, arguments));
    } catch (LuaError e) {
      return results(false, handler.apply(e.value()));
    }
  }

  /** As in Redis, pcall gives the error of a command as a string. */
  private static Object messageOf(Object error) {
    return error instanceof LuaTable table && table.get("err") instanceof String text
        ? text
        : error;
  }

  private Object show(Object value) {
    Object handler = lua.metamethod(value, "__tostring");
    return handler == NIL ? LuaValues.show(value) : lua.apply(handler, value);
  }

  private static Object toNumber(LuaArguments a) {
    int base = a.integer(2, 10);
    if (base == 10) {
      return Objects.requireNonNullElse(LuaValues.number(a.any(1)), NIL);
    }
    a.require(base >= 2 && base <= 36, 2, "base out of range");
    String digits = a.text(1).strip().replaceFirst(base == 16 ? "^\\+?(0[xX])?" : "^\\+", "");
    if (digits.isEmpty() || digits.chars().anyMatch(c -> Character.digit(c, base) < 0)) {
      return NIL;
    }
    try {
      return Double.valueOf(Long.toUnsignedString(Long.parseUnsignedLong(digits, base)));
    } catch (NumberFormatException tooLarge) {
      return 0x1p64;
    }
  }

  private static Object select(LuaArguments a) {
    if (a.get(1).equals("#")) {
      return a.count() - 1.0;
    }
    int index = a.integer(1) < 0 ? a.count() + a.integer(1) : Math.min(a.integer(1), a.count());
    a.require(index >= 1, 1, "index out of range");
    return a.from(index + 1);
  }

  private static Object unpack(LuaArguments a) {
    LuaTable table = a.table(1);
    int from = a.integer(2, 1);
    int to = a.integer(3, table.length());
    LuaError.require(1L + to - from < LuaArguments.MAX_RESULTS, "too many results to unpack");
    return IntStream.rangeClosed(from, to).mapToObj(table::at).toArray();
  }

  private Object metatable(Object value) {
    Object shown = lua.metamethod(value, "__metatable");
    return shown != NIL ? shown : Objects.requireNonNullElse(lua.metatable(value), NIL);
  }

  private Object setMetatable(LuaArguments a) {
    LuaTable table = a.table(1);
    a.require(
        a.count() >= 2 && (!a.has(2) || a.get(2) instanceof LuaTable), 2, "nil or table expected");
    LuaError.require(
        lua.metamethod(table, "__metatable") == NIL, "cannot change a protected metatable");
    table.metatable(a.has(2) ? a.table(2) : null);
    return table;
  }

  private Object load(LuaArguments a) {
    String source = a.text(1);
    String name = a.text(a.has(2) ? 2 : 1).replaceFirst("(?s)^([^\r\n]{0,43}+).+", "$1...");
    try {
      return lua.compile(source, "[string \"" + name + "\"]");
    } catch (LuaError e) {
      return results(NIL, e.value());
    }
  }
}
