package io.sentinelha.server.lua;

import org.jspecify.annotations.Nullable;

/** One call of a Lua function. */
final class Frame {

  final Lua lua;
  final Object[] slots;
  final Variable.Cell[] upvalues;
  Object[] varargs = Values.NONE;

  /** What it returns, or the arguments of its tail call. */
  Object[] results = Values.NONE;

  @Nullable Closure tailCall;
  int line;

  Frame(Lua lua, int slots, Variable.Cell[] upvalues) {
    this.lua = lua;
    this.slots = new Object[slots];
    this.upvalues = upvalues;
  }

  /** Notes where the next operation stands, in case it fails. */
  Lua at(int number) {
    line = number;
    lua.line = number;
    return lua;
  }
}
