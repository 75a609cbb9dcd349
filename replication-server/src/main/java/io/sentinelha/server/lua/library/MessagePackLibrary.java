package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.Iterator;
import java.util.stream.IntStream;

/**
 * The Lua library {@code cmsgpack} and its encoder. Type codes follow the msgpack specification.
 */
final class MessagePackLibrary {

  /** Deeper tables are written as nil, which also ends cycles. */
  private static final int MAX_DEPTH = 16;

  private final LuaState lua;
  private final StringBuilder out = new StringBuilder();

  private MessagePackLibrary(LuaState lua) {
    this.lua = lua;
  }

  static LuaTable library(LuaState lua) {
    LuaTable library = new LuaTable();
    define(library, "pack", a -> new MessagePackLibrary(lua).pack(a));
    define(library, "unpack", a -> new MessagePackReader(lua, a.text(1)).values(Integer.MAX_VALUE));
    define(
        library,
        "unpack_one",
        a -> new MessagePackReader(lua, a.text(1)).readFrom(1, a.integer(2, 0)));
    define(
        library,
        "unpack_limit",
        a -> new MessagePackReader(lua, a.text(1)).readFrom(a.integer(2), a.integer(3, 0)));
    return library;
  }

  private String pack(LuaArguments a) {
    a.require(a.count() > 0, 0, "MessagePack pack needs input.");
    for (Object value : a.from(1)) {
      write(value, 0);
    }
    return out.toString();
  }

  private void write(Object value, int depth) {
    lua.step();
    switch (value) {
      case String text -> {
        if (text.length() < 32) {
          code(0xa0 + text.length());
        } else {
          sized(0xd9, 1, text.length());
        }
        ScriptHeapGuard.append(out, text);
      }
      case Double number -> number(number);
      case LuaTable table when depth < MAX_DEPTH -> table(table, depth + 1);
      default -> code(value instanceof Boolean flag ? (flag ? 0xc3 : 0xc2) : 0xc0);
    }
  }

  private void number(double number) {
    long whole = LuaValues.truncate(number);
    if ((double) whole != number) {
      boolean isShort = (float) number == number;
      code(isShort ? 0xca : 0xcb);
      ScriptHeapGuard.append(
          out, BinaryNumbers.writeReal(number, isShort ? Float.BYTES : Double.BYTES));
    } else if (whole >= -32 && whole < 128) {
      code((int) whole);
    } else {
      sized(whole < 0 ? 0xd0 : 0xcc, 1, whole);
    }
  }

  private void table(LuaTable table, int depth) {
    int count = (int) table.keys().count();
    boolean isArray = IntStream.rangeClosed(1, count).allMatch(i -> table.at(i) != LuaValues.NIL);
    if (count < 16) {
      code((isArray ? 0x90 : 0x80) + count);
    } else {
      sized(isArray ? 0xdc : 0xde, 2, count);
    }
    for (Iterator<Object> keys = table.keys().iterator(); keys.hasNext(); ) {
      Object key = keys.next();
      if (!isArray) {
        write(key, depth);
      }
      write(table.get(key), depth);
    }
  }

  /** Writes the shortest form that fits. Each successive type code doubles the width. */
  private void sized(int code, int bytes, long number) {
    if (bytes == Long.BYTES || (number < 0 ? ~number << 1 : number) >>> (8 * bytes) == 0) {
      code(code);
      ScriptHeapGuard.append(out, BinaryNumbers.write(number, bytes));
    } else {
      sized(code + 1, 2 * bytes, number);
    }
  }

  private void code(int code) {
    ScriptHeapGuard.append(out, BinaryNumbers.write(code, 1));
  }
}
