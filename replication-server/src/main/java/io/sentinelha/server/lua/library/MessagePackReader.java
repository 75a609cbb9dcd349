package io.sentinelha.server.lua.library;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaState;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Implements {@code cmsgpack.unpack}. As in Redis, binary and extension types are not supported.
 */
final class MessagePackReader {

  private static final int MAX_DEPTH = 4_000;

  private final LuaState lua;
  private final String data;
  private int at;

  /** Elements still expected by the enclosing arrays. Each needs at least one input byte. */
  private int expectedElements;

  MessagePackReader(LuaState lua, String data) {
    this.lua = lua;
    this.data = data;
  }

  /** Returns the next offset, or -1 at the end, followed by the values. */
  Object[] readFrom(int limit, int offset) {
    if (limit < 0 || offset < 0) {
      throw new LuaError(
          "Invalid request to unpack with offset of " + offset + " and limit of " + limit + ".");
    }
    if (offset > data.length()) {
      throw new LuaError(
          "Start offset " + offset + " greater than input length " + data.length() + ".");
    }
    if (limit == 0 && offset == 0) {
      return values(Integer.MAX_VALUE);
    }
    at = offset;
    Object[] values = values(limit);
    return LuaState.prepend(at == data.length() ? -1.0 : at, values);
  }

  Object[] values(int limit) {
    List<Object> values = new ArrayList<>();
    while (at < data.length() && values.size() < limit) {
      LuaError.require(
          values.size() < LuaArguments.MAX_RESULTS,
          "too many values at once; use unpack_one or unpack_limit");
      values.add(read(0));
    }
    return values.toArray();
  }

  private Object read(int depth) {
    lua.step();
    int code = take(1).charAt(0);
    if (code < 0x80 || code >= 0xe0) {
      return (double) (byte) code;
    }
    if (code < 0xc0) {
      return code >= 0xa0 ? take(code & 31) : table(code & 15, code < 0x90, depth);
    }
    return switch (code) {
      case 0xc0 -> LuaValues.NIL;
      case 0xc2, 0xc3 -> code == 0xc3;
      case 0xca, 0xcb -> BinaryNumbers.real(take(4L << (code & 1)));
      case 0xcc, 0xcd, 0xce, 0xcf -> BinaryNumbers.unsigned(take(1L << (code & 3)));
      case 0xd0, 0xd1, 0xd2, 0xd3 -> BinaryNumbers.signed(take(1L << (code & 3)));
      case 0xd9, 0xda, 0xdb -> take(BinaryNumbers.read(take(1L << (code - 0xd9))));
      case 0xdc, 0xdd, 0xde, 0xdf ->
          table(BinaryNumbers.read(take(2L << (code & 1))), code >= 0xde, depth);
      default -> throw new LuaError("Bad data format in input.");
    };
  }

  private LuaTable table(long size, boolean isMap, int depth) {
    LuaError.require(depth < MAX_DEPTH, "stack overflow (MessagePack data is nested too deeply)");
    // Presized, so that a nil element does not end the array.
    int items =
        isMap ? 0 : (int) Math.min(size, Math.max(0, data.length() - at - expectedElements));
    expectedElements += items;
    ScriptHeapGuard.reserve((long) Long.BYTES * items);
    LuaTable table = new LuaTable(Collections.nCopies(items, LuaValues.NIL).toArray());
    for (long i = 1; i <= size; i++) {
      expectedElements -= i <= items ? 1 : 0;
      table.set(isMap ? read(depth + 1) : (Object) (double) i, read(depth + 1));
    }
    return table;
  }

  private String take(long count) {
    LuaError.require(count <= data.length() - at, "Missing bytes in input.");
    ScriptHeapGuard.reserve(count);
    at += (int) count;
    return data.substring(at - (int) count, at);
  }
}
