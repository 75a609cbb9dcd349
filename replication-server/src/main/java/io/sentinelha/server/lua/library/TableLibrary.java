package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.NIL;
import static io.sentinelha.server.lua.LuaValues.results;
import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** The Lua library {@code table}: insert, remove, concat, sort and their older relatives. */
record TableLibrary(LuaState lua) {

  static LuaTable of(LuaState lua) {
    TableLibrary tables = new TableLibrary(lua);
    LuaTable library = new LuaTable();
    define(library, "getn", a -> (double) a.table(1).length());
    define(
        library,
        "maxn",
        a ->
            a.table(1)
                .keys()
                .mapToDouble(key -> key instanceof Double n ? n : 0)
                .reduce(0, Math::max));
    define(library, "insert", tables::insert);
    define(library, "remove", TableLibrary::remove);
    define(library, "concat", TableLibrary::concat);
    define(library, "sort", tables::sort);
    define(library, "foreach", a -> tables.visit(a, a.table(1).keys().iterator()));
    define(
        library,
        "foreachi",
        a ->
            tables.visit(
                a, IntStream.rangeClosed(1, a.table(1).length()).asDoubleStream().iterator()));
    return library;
  }

  private Object insert(LuaArguments a) {
    LuaTable table = a.table(1);
    LuaError.require(a.count() == 2 || a.count() == 3, "wrong number of arguments to 'insert'");
    int end = table.length() + 1;
    int position = a.count() == 2 ? end : a.integer(2);
    for (int i = end; i > position; i--) {
      lua.step();
      table.setAt(i, table.at(i - 1));
    }
    table.setAt(position, a.get(a.count()));
    return results();
  }

  private static Object remove(LuaArguments a) {
    LuaTable table = a.table(1);
    int last = table.length();
    int position = a.integer(2, last);
    if (position < 1 || position > last) {
      return results();
    }
    Object removed = table.at(position);
    for (int i = position; i <= last; i++) {
      table.setAt(i, table.at(i + 1));
    }
    return removed;
  }

  private static Object concat(LuaArguments a) {
    LuaTable table = a.table(1);
    String separator = a.has(2) ? a.text(2) : "";
    int last = a.integer(4, table.length());
    StringBuilder all = new StringBuilder();
    for (long i = a.integer(3, 1); i <= last; i++) {
      Object item = table.at((int) i);
      String text = LuaValues.text(item);
      if (text == null) {
        throw new LuaError(
            "invalid value (%s) at index %s in table for 'concat'"
                .formatted(LuaValues.type(item), i));
      }
      ScriptHeapGuard.append(all, text);
      ScriptHeapGuard.append(all, i < last ? separator : "");
    }
    return all.toString();
  }

  private Object sort(LuaArguments a) {
    LuaTable table = a.table(1);
    BiPredicate<Object, Object> isLess =
        a.has(2)
            ? (x, y) -> LuaValues.isTrue(lua.apply(a.get(2), x, y))
            : (x, y) -> lua.isLess(x, y, false);
    ScriptHeapGuard.reserve(2L * Long.BYTES * table.length());
    Object[] items = IntStream.rangeClosed(1, table.length()).mapToObj(table::at).toArray();
    try {
      Arrays.sort(items, (x, y) -> isLess.test(x, y) ? -1 : isLess.test(y, x) ? 1 : 0);
    } catch (IllegalArgumentException e) {
      throw new LuaError("invalid order function for sorting");
    }
    for (int i = 0; i < items.length; i++) {
      table.setAt(i + 1, items[i]);
    }
    return results();
  }

  private Object visit(LuaArguments a, Iterator<?> keys) {
    while (keys.hasNext()) {
      Object key = keys.next();
      Object result = lua.apply(a.get(2), key, a.table(1).get(key));
      if (result != NIL) {
        return result;
      }
    }
    return results();
  }
}
