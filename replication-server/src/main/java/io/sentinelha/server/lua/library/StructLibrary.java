package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.ArrayList;
import java.util.List;

/** The Lua library {@code struct}, which packs binary data with the type sizes of 64-bit Linux. */
final class StructLibrary {

  private static final int LARGEST_INTEGER = 32;

  private final LuaArguments given;
  private final String format;
  private int read;
  private boolean isBigEndian;
  private int alignment = 1;
  private char option;
  private int size;

  private StructLibrary(LuaArguments given) {
    this.given = given;
    this.format = given.text(1);
  }

  static LuaTable library() {
    LuaTable library = new LuaTable();
    define(library, "pack", a -> new StructLibrary(a).pack());
    define(library, "unpack", a -> new StructLibrary(a).unpack());
    define(library, "size", a -> new StructLibrary(a).total());
    return library;
  }

  private boolean nextField() {
    while (read < format.length()) {
      option = format.charAt(read++);
      switch (option) {
        case ' ' -> {}
        case '<', '>' -> isBigEndian = option == '>';
        case '!' -> {
          alignment = count(Long.BYTES);
          if (Integer.bitCount(alignment) != 1) {
            throw new LuaError("alignment " + alignment + " is not a power of 2");
          }
        }
        default -> {
          size = fieldSize();
          if (option != 'c' && size > LARGEST_INTEGER) {
            throw new LuaError(
                "integral size " + size + " is larger than limit of " + LARGEST_INTEGER);
          }
          return true;
        }
      }
    }
    return false;
  }

  private int fieldSize() {
    return switch (option) {
      case 's' -> 0;
      case 'b', 'B', 'x' -> 1;
      case 'h', 'H' -> 2;
      case 'f' -> 4;
      case 'l', 'L', 'T', 'd' -> 8;
      case 'c' -> count(1);
      case 'i', 'I' -> count(4);
      default -> throw given.bad(1, "invalid format option '" + option + "'");
    };
  }

  private int count(int otherwise) {
    int start = read;
    while (read < format.length() && Character.isDigit(format.charAt(read))) {
      read++;
    }
    try {
      return read == start ? otherwise : Integer.parseInt(format, start, read, 10);
    } catch (NumberFormatException e) {
      throw new LuaError("integral size overflow");
    }
  }

  private int padding(long offset) {
    return size == 0 || option == 'c' ? 0 : Math.floorMod(-offset, Math.min(size, alignment));
  }

  private String ordered(String bytes) {
    return isBigEndian ? bytes : new StringBuilder(bytes).reverse().toString();
  }

  private String pack() {
    StringBuilder out = new StringBuilder();
    int position = 1;
    while (nextField()) {
      out.append("\0".repeat(padding(out.length())));
      ScriptHeapGuard.append(out, option == 'x' ? "\0" : field(++position));
    }
    return out.toString();
  }

  private String field(int position) {
    return switch (option) {
      case 's' -> given.text(position) + "\0";
      case 'c' -> {
        String text = given.text(position);
        given.require(text.length() >= size, position + 1, "string too short");
        yield size == 0 ? text : text.substring(0, size);
      }
      case 'f', 'd' -> ordered(BinaryNumbers.writeReal(given.number(position), size));
      default -> ordered(BinaryNumbers.write(BinaryNumbers.bits(given.number(position)), size));
    };
  }

  private Object[] unpack() {
    String data = given.text(2);
    given.require(given.integer(3, 1) >= 1, 3, "offset must be 1 or greater");
    int at = given.integer(3, 1) - 1;
    List<Object> values = new ArrayList<>();
    ScriptHeapGuard.reserve(data.length() + 32L * format.length());
    for (; nextField(); at += size) {
      at += padding(at);
      measure(data, at, values);
      given.require(at >= 0 && size >= 0 && size <= data.length() - at, 2, "data string too short");
      if (option != 'x') {
        values.add(value(data.substring(at, at + size)));
      }
    }
    values.add(at + 1.0);
    return values.toArray();
  }

  /** Determines the size of a variable-length string field. */
  private void measure(String data, int at, List<Object> values) {
    if (option == 's') {
      size = data.indexOf('\0', at) + 1 - at;
      LuaError.require(size > 0, "unfinished string in data");
    } else if (option == 'c' && size == 0) {
      Double length = values.isEmpty() ? null : LuaValues.number(values.removeLast());
      if (length == null) {
        throw new LuaError("format 'c0' needs a previous size");
      }
      size = length.intValue();
    }
  }

  private Object value(String bytes) {
    return switch (option) {
      case 'c' -> bytes;
      case 's' -> bytes.substring(0, size - 1);
      case 'f', 'd' -> BinaryNumbers.real(ordered(bytes));
      case 'b', 'h', 'i', 'l' -> BinaryNumbers.signed(ordered(bytes));
      default -> BinaryNumbers.unsigned(ordered(bytes));
    };
  }

  private double total() {
    long total = 0;
    while (nextField()) {
      given.require(size > 0, 1, "option '" + (option == 's' ? "s" : "c0") + "' has no fixed size");
      total += padding(total) + (long) size;
    }
    return (double) total;
  }
}
