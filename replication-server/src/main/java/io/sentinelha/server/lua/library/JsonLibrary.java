package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaFunction;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.NumberText;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.HexFormat;
import java.util.Iterator;

/** The Lua library {@code cjson}: its settings and its encoder. */
final class JsonLibrary {

  private static final int MAX_DEPTH = 5_000;

  private final LuaState lua;
  private final LuaTable library = LuaTable.of("null", LuaValues.NULL);
  private final Object[] sparse =
      setting("encode_sparse_array", 0, Integer.MAX_VALUE, false, 2.0, 10.0);
  private final Object[] encodeDepth = setting("encode_max_depth", 1, MAX_DEPTH, 1_000.0);
  private final Object[] decodeDepth = setting("decode_max_depth", 1, MAX_DEPTH, 1_000.0);
  private final Object[] precision = setting("encode_number_precision", 1, 14, 14.0);
  private final Object[] encodesInvalid = setting("encode_invalid_numbers", 0, 0, false);
  private final Object[] decodesInvalid = setting("decode_invalid_numbers", 0, 0, true);

  private JsonLibrary(LuaState lua) {
    this.lua = lua;
  }

  static LuaTable of(LuaState lua) {
    JsonLibrary json = new JsonLibrary(lua);
    json.setting("encode_keep_buffer", 0, 0, true);
    define(json.library, "encode", json::encode);
    define(json.library, "decode", json::decode);
    define(json.library, "new", a -> of(lua));
    return json.library;
  }

  /** Defines a function that sets and returns these values. The bounds apply to numbers. */
  private Object[] setting(String name, int least, int most, Object... values) {
    define(
        library,
        name,
        a -> {
          a.require(a.count() <= values.length, values.length + 1, "found too many arguments");
          for (int i = 1; i <= values.length; i++) {
            if (a.has(i) && values[i - 1] instanceof Double) {
              a.require(
                  a.integer(i) >= least && a.integer(i) <= most,
                  i,
                  "expected integer between " + least + " and " + most);
              values[i - 1] = a.number(i);
            } else if (a.has(i)) {
              values[i - 1] =
                  a.get(i).equals("null")
                      ? "null"
                      : (Object) (a.get(i).equals(true) || a.get(i).equals("on"));
            }
          }
          return values.clone();
        });
    return values;
  }

  private static int whole(Object setting) {
    return ((Double) setting).intValue();
  }

  private Object decode(LuaArguments a) {
    a.require(a.count() == 1, 1, "expected 1 argument");
    return new JsonReader(
            lua, a.text(1), whole(decodeDepth[0]), LuaValues.isTrue(decodesInvalid[0]))
        .document();
  }

  private Object encode(LuaArguments a) {
    a.require(a.count() == 1, 1, "expected 1 argument");
    StringBuilder out = new StringBuilder();
    write(out, a.get(1), 1);
    return out.toString();
  }

  private void write(StringBuilder out, Object value, int depth) {
    lua.step();
    switch (value) {
      case LuaTable table -> table(out, table, depth);
      case String text -> ScriptHeapGuard.append(out, quoted(text));
      case Double number -> ScriptHeapGuard.append(out, number(number));
      case LuaFunction _ -> throw encodeError(value, "type not supported");
      default -> ScriptHeapGuard.append(out, value instanceof Boolean ? value.toString() : "null");
    }
  }

  private void table(StringBuilder out, LuaTable table, int depth) {
    if (depth > whole(encodeDepth[0])) {
      throw new LuaError("Cannot serialise, excessive nesting (" + depth + ")");
    }
    int length = arrayLength(table);
    if (length > 0) {
      for (int i = 0; i < length; i++) {
        ScriptHeapGuard.append(out, i == 0 ? "[" : ",");
        write(out, table.at(i + 1), depth + 1);
      }
      ScriptHeapGuard.append(out, "]");
      return;
    }
    ScriptHeapGuard.append(out, "{");
    for (Iterator<Object> keys = table.keys().iterator(); keys.hasNext(); ) {
      Object key = keys.next();
      ScriptHeapGuard.append(out, name(key) + ":");
      write(out, table.get(key), depth + 1);
      ScriptHeapGuard.append(out, keys.hasNext() ? "," : "");
    }
    ScriptHeapGuard.append(out, "}");
  }

  /** 0 for a table that is written as an object. */
  private int arrayLength(LuaTable table) {
    int length = 0;
    long count = 0;
    for (Object key = table.next(LuaValues.NIL)[0];
        key != LuaValues.NIL;
        key = table.next(key)[0]) {
      lua.step();
      if (!(key instanceof Double n && n >= 1 && n % 1 == 0)) {
        return 0;
      }
      length = Math.max(length, whole(key));
      count++;
    }
    long ratio = whole(sparse[1]);
    boolean isSparse = ratio > 0 && length > ratio * count && length > whole(sparse[2]);
    if (isSparse && !LuaValues.isTrue(sparse[0])) {
      throw encodeError(table, "excessively sparse array");
    }
    return isSparse ? 0 : length;
  }

  private CharSequence name(Object key) {
    if (key instanceof Double number) {
      return quoted(number(number));
    }
    if (key instanceof String text) {
      return quoted(text);
    }
    throw encodeError(key, "table key must be a number or string");
  }

  private String number(double number) {
    if (Double.isFinite(number) || encodesInvalid[0].equals(true)) {
      return Double.isNaN(number) ? "nan" : NumberText.format(number, 'g', whole(precision[0]));
    }
    if (encodesInvalid[0].equals(false)) {
      throw encodeError(number, "must not be NaN or Inf");
    }
    return "null";
  }

  private static CharSequence quoted(String text) {
    ScriptHeapGuard.reserve(12L * text.length());
    StringBuilder out = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int known = JsonReader.ESCAPED.indexOf(c);
      if (known >= 0) {
        out.append('\\').append(JsonReader.ESCAPES.charAt(known));
      } else if (c < ' ' || c == 127) {
        out.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        out.append(c);
      }
    }
    return out.append('"');
  }

  private static LuaError encodeError(Object value, String why) {
    return new LuaError("Cannot serialise " + LuaValues.type(value) + ": " + why);
  }
}
