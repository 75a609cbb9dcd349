package io.sentinelha.server.lua;

import java.util.Arrays;
import java.util.List;

/** A Lua function with the variables that it has captured. */
final class Closure implements LuaFunction {

  /** A parsed function. {@code depth} is that of its syntax tree, which bounds its stack use. */
  record Code(
      String chunk,
      List<Variable.Local> parameters,
      boolean hasVarargs,
      int slots,
      int depth,
      LuaStatement body) {}

  private final LuaState lua;
  private final Code code;
  private final Variable.Cell[] upvalues;

  Closure(LuaState lua, Code code, Variable.Cell[] upvalues) {
    this.lua = lua;
    this.code = code;
    this.upvalues = upvalues;
  }

  @Override
  public Object[] call(Object[] arguments) {
    Frame frame = run(arguments);
    while (frame.tailCall != null) {
      lua.step();
      frame = frame.tailCall.run(frame.results);
    }
    return frame.results;
  }

  private Frame run(Object[] arguments) {
    Frame frame = new Frame(lua, code.slots, upvalues);
    Variable.Local.declare(frame, code.parameters, arguments);
    if (code.hasVarargs && arguments.length > code.parameters.size()) {
      frame.varargs = Arrays.copyOfRange(arguments, code.parameters.size(), arguments.length);
    }
    lua.enter(code.depth);
    try {
      code.body.run(frame);
      return frame;
    } catch (LuaError e) {
      e.unwindThrough(code.chunk, frame.line);
      throw e;
    } finally {
      lua.leave(code.depth);
    }
  }
}
