package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.Iterator;

/** Converts a script's return value to a RESP reply. */
final class ResultWriter {

  private static final int MAX_DEPTH = 8_000;

  /** Tables can share subtables, so a small value can expand to an unbounded reply. */
  private static final long MAX_VALUES = 100_000_000;

  /** Line breaks are replaced, a header is added, and the result is converted to bytes. */
  private static final int COPIES_OF_A_LINE = 4;

  private final ReplyBuffer reply;
  private final boolean knowsBooleans;
  private long values;

  /** Booleans are sent as such once the script has called {@code redis.setresp(3)}. */
  ResultWriter(ReplyBuffer reply, boolean knowsBooleans) {
    this.reply = reply;
    this.knowsBooleans = knowsBooleans;
  }

  void write(Object value, int depth) {
    values = depth == MAX_DEPTH ? MAX_VALUES : values + 1;
    if (value instanceof String text) {
      if (reserve(text, 1)) {
        reply.bulk(text.getBytes(ISO_8859_1));
      }
    } else if (value instanceof Double number) {
      reply.integer(LuaValues.truncate(number));
    } else if (value instanceof LuaTable table) {
      table(table, depth + 1);
    } else if (value instanceof Boolean flag && knowsBooleans) {
      reply.bool(flag);
    } else if (value.equals(true)) {
      reply.integer(1);
    } else {
      reply.nil();
    }
  }

  private void table(LuaTable table, int depth) {
    if (values >= MAX_VALUES) {
      reply.error("ERR reached lua stack limit");
    } else if (table.get("err") instanceof String error) {
      reply.error(LuaError.abbreviate(error).getBytes(ISO_8859_1));
    } else if (table.get("ok") instanceof String status) {
      if (reserve(status, COPIES_OF_A_LINE)) {
        reply.simple(oneLine(status));
      }
    } else if (table.get("double") instanceof Double number) {
      reply.dbl(number);
    } else if (table.get("big_number") instanceof String digits) {
      if (reserve(digits, COPIES_OF_A_LINE)) {
        typed("(", oneLine(digits));
      }
    } else if (table.get("verbatim_string") instanceof LuaTable parts
        && parts.get("format") instanceof String format
        && parts.get("string") instanceof String text) {
      if (reserve(text, COPIES_OF_A_LINE)) {
        typed("=" + (text.length() + 4) + "\r\n" + String.format("%-3.3s:", format), text);
      }
    } else {
      collection(table, depth);
    }
  }

  private void collection(LuaTable table, int depth) {
    if (table.get("map") instanceof LuaTable map) {
      reply.map(map.keys().count());
      for (Iterator<Object> keys = map.keys().iterator(); keys.hasNext(); ) {
        Object key = keys.next();
        write(key, depth);
        write(map.get(key), depth);
      }
    } else if (table.get("set") instanceof LuaTable set) {
      reply.set(set.keys().count());
      set.keys().forEach(member -> write(member, depth));
    } else {
      int length = 0;
      while (table.at(length + 1) != LuaValues.NIL) {
        length++;
      }
      reply.array(length);
      for (int i = 1; i <= length; i++) {
        write(table.at(i), depth);
      }
    }
  }

  /**
   * Whether the heap can hold copies of a string. If not, an error takes its place in the reply.
   */
  private boolean reserve(String text, long copies) {
    try {
      ScriptHeapGuard.reserve(copies * text.length());
      return true;
    } catch (LuaError e) {
      reply.error(RedisApi.message(e));
      return false;
    }
  }

  private void typed(String resp3Header, String text) {
    if (reply.isResp3()) {
      reply.raw((resp3Header + text + "\r\n").getBytes(ISO_8859_1));
    } else {
      reply.bulk(text.getBytes(ISO_8859_1));
    }
  }

  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}
