package io.sentinelha.server.lua;

import org.jspecify.annotations.Nullable;

/** The stack frame of one Lua function call: locals, upvalues and results. */
final class Frame {

  final LuaState lua;
  final Object[] slots;
  final Variable.Cell[] upvalues;
  Object[] varargs = LuaValues.NONE;

  /** What it returns, or the arguments of its tail call. */
  Object[] results = LuaValues.NONE;

  @Nullable Closure tailCall;
  int line;

  Frame(LuaState lua, int slots, Variable.Cell[] upvalues) {
    this.lua = lua;
    this.slots = new Object[slots];
    this.upvalues = upvalues;
  }

  /** Records the source line of the next operation, for error messages. */
  LuaState at(int number) {
    line = number;
    lua.line = number;
    return lua;
  }
}
