package io.sentinelha.server.lua;

/** A function, written in Lua or in Java. */
@FunctionalInterface
public interface LuaFunction {

  /** Returns all its results. */
  Object[] call(Object[] arguments);
}
