package io.sentinelha.server.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.sentinelha.resp.server.loop.NullTransport;
import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.NumberText;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transport behind {@code redis.call}: buffers a RESP reply and converts it to a Lua value. */
final class ScriptTransport extends NullTransport {

  private final List<String> parts = new ArrayList<>();
  private @Nullable LuaError overflow;
  private String reply = "";
  private long replyBytes;
  private int at;

  @Override
  public void write(byte[] bytes, int from, int length) {
    try {
      if (overflow == null) {
        ScriptHeapGuard.reserve(length);
        parts.add(new String(bytes, from, length, ISO_8859_1));
        replyBytes += length;
      }
    } catch (LuaError e) {
      overflow = e; // Thrown later, because the command must finish first.
    }
  }

  /** It holds one reply at a time, so all of it is taken back. */
  @Override
  public void retract(long bytes) {
    parts.clear();
    replyBytes = 0;
    overflow = null;
  }

  /** As MONITOR shows it. */
  @Override
  public String remote() {
    return "lua";
  }

  Object take() {
    try {
      if (overflow != null) {
        throw overflow;
      }
      ScriptHeapGuard.reserve(2 * replyBytes);
      reply = parts.size() == 1 ? parts.get(0) : String.join("", parts);
      return reply.isEmpty() ? false : value();
    } finally {
      retract(replyBytes);
      reply = "";
      at = 0;
    }
  }

  private Object value() {
    char type = reply.charAt(at++);
    String line = text(reply.indexOf('\r', at) - at);
    return switch (type) {
      case '+' -> LuaTable.of("ok", line);
      case '-' -> LuaTable.of("err", line);
      case ':' -> (double) Long.parseLong(line);
      case ',' -> LuaTable.of("double", requireNonNull(NumberText.parse(line)));
      case '(' -> LuaTable.of("big_number", line);
      case '#' -> line.equals("t");
      case '_' -> LuaValues.NIL;
      default -> line.equals("-1") ? false : sized(type, Integer.parseInt(line));
    };
  }

  private Object sized(char type, int size) {
    if (type == '$') {
      return text(size);
    }
    if (type == '=') {
      String text = text(size);
      return LuaTable.of(
          "verbatim_string",
          LuaTable.of("string", text.substring(4)).set("format", text.substring(0, 3)));
    }
    ScriptHeapGuard.reserve(64L * size);
    if (type == '*') {
      Object[] items = new Object[size];
      Arrays.setAll(items, _ -> value());
      return new LuaTable(items);
    }
    LuaTable members = new LuaTable();
    for (int i = 0; i < size; i++) {
      members.set(value(), type == '%' ? value() : true);
    }
    return LuaTable.of(type == '%' ? "map" : "set", members);
  }

  private String text(int length) {
    String text = reply.substring(at, at + length);
    at += length + 2;
    return text;
  }
}
