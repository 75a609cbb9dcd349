package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.NIL;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a Lua library function written in Java, with type checks. Positions start at 1.
 */
public final class LuaArguments {

  /** The most values that a function returns, as in Lua's C interface. */
  static final int MAX_RESULTS = 8_000;

  private final String function;
  private final Object[] values;

  private LuaArguments(String function, Object[] values) {
    this.function = function;
    this.values = values;
  }

  /** Adds a function to a table. Its body returns one value, or an array for multiple results. */
  public static void define(LuaTable table, String name, Function<LuaArguments, Object> body) {
    table.set(name, function(name, body));
  }

  static LuaFunction function(String name, Function<LuaArguments, Object> body) {
    return values -> {
      Object result = body.apply(new LuaArguments(name, values));
      return result instanceof Object[] several ? several : LuaValues.results(result);
    };
  }

  public int count() {
    return values.length;
  }

  public Object get(int position) {
    return LuaValues.at(values, position - 1);
  }

  boolean has(int position) {
    return get(position) != NIL;
  }

  public Object[] from(int position) {
    return Arrays.copyOfRange(values, Math.min(position - 1, count()), count());
  }

  Object any(int position) {
    require(position <= count(), position, "value expected");
    return get(position);
  }

  String text(int position) {
    return expect(LuaValues.text(get(position)), position, "string");
  }

  double number(int position) {
    return expect(LuaValues.number(get(position)), position, "number");
  }

  int integer(int position) {
    return (int) number(position);
  }

  int integer(int position, int otherwise) {
    return has(position) ? integer(position) : otherwise;
  }

  LuaTable table(int position) {
    return expect(get(position) instanceof LuaTable table ? table : null, position, "table");
  }

  private <T> T expect(@Nullable T value, int position, String type) {
    if (value == null) {
      throw bad(
          position,
          type
              + " expected, got "
              + (position > count() ? "no value" : LuaValues.type(get(position))));
    }
    return value;
  }

  void require(boolean condition, int position, String otherwise) {
    if (!condition) {
      throw bad(position, otherwise);
    }
  }

  LuaError bad(int position, String why) {
    return new LuaError("bad argument #" + position + " to '" + function + "' (" + why + ")");
  }
}
