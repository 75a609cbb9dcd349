package io.sentinelha.server.lua;

/** A function that scripts can call, implemented in Lua or in Java. */
@FunctionalInterface
public interface LuaFunction {

  /** Returns all its results. */
  Object[] call(Object[] arguments);
}
