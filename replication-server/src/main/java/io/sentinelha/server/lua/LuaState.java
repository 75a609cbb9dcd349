package io.sentinelha.server.lua;

import static io.sentinelha.server.lua.LuaValues.NIL;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A Lua interpreter state: globals, stack and step accounting, and operations with metamethods. */
public final class LuaState {

  private static final int STEPS_PER_CHECK = 512;
  private static final int LONGEST_META_CHAIN = 100;

  /** The maximum depth in syntax tree nodes; far below what the data thread's stack holds. */
  private static final int MAX_DEPTH = 60_000;

  private final LuaTable globals = new LuaTable();
  private final LuaTable stringMetatable = new LuaTable();
  private final Runnable watchdog;
  private int steps;
  private int depth;
  int line;

  /**
   * Creates a state without libraries.
   *
   * @param watchdog called every 512 steps of a script; what it throws ends the script, and only a
   *     {@link LuaError} can be caught there
   */
  public LuaState(Runnable watchdog) {
    this.watchdog = watchdog;
  }

  public LuaTable globals() {
    return globals;
  }

  public LuaTable stringMetatable() {
    return stringMetatable;
  }

  /** The source line that is running or ran last. */
  public int line() {
    return line;
  }

  /** Throws a {@link LuaError} with the position of a syntax error. */
  public LuaFunction compile(String source, String chunk) {
    return compile(source, chunk, name -> {});
  }

  /** Like {@link #compile(String, String)}, and reports each global that the source refers to. */
  public LuaFunction compile(String source, String chunk, Consumer<String> onGlobal) {
    return new Closure(
        this,
        new StatementParser(new Lexer(source, chunk), onGlobal).chunk(),
        new Variable.Cell[0]);
  }

  /** Call in every loop whose length a script controls, so that the script can be interrupted. */
  public void step() {
    if (++steps == STEPS_PER_CHECK) {
      steps = 0;
      watchdog.run();
      ScriptHeapGuard.check(0);
    }
  }

  /** Limits the depth, so that the JVM stack never overflows in the middle of a command. */
  void enter(int nodes) {
    if (depth + nodes > MAX_DEPTH) {
      throw new LuaError("stack overflow");
    }
    depth += nodes;
  }

  void leave(int nodes) {
    depth -= nodes;
  }

  public @Nullable LuaTable metatable(Object value) {
    if (value instanceof LuaTable table) {
      return table.metatable();
    }
    return value instanceof String ? stringMetatable : null;
  }

  public Object metamethod(Object value, String name) {
    LuaTable metatable = metatable(value);
    return metatable == null ? NIL : metatable.get(name);
  }

  /** Returns the first result. */
  public Object apply(Object function, Object... arguments) {
    return LuaValues.at(call(function, arguments), 0);
  }

  public Object[] call(Object function, Object[] arguments) {
    return call(function, arguments, "");
  }

  Object[] call(Object callee, Object[] arguments, String name) {
    step();
    enter(2);
    try {
      if (callee instanceof LuaFunction function) {
        return function.call(arguments);
      }
      if (metamethod(callee, "__call") instanceof LuaFunction function) {
        return function.call(prepend(callee, arguments));
      }
      throw typeError("call", callee, name);
    } finally {
      leave(2);
    }
  }

  public static Object[] prepend(Object first, Object[] rest) {
    Object[] all = new Object[rest.length + 1];
    all[0] = first;
    System.arraycopy(rest, 0, all, 1, rest.length);
    return all;
  }

  /** {@code container[key]}; the name of the container is for errors, and may be empty. */
  public Object index(Object container, Object key, String name) {
    Object at = container;
    for (int i = 0; i < LONGEST_META_CHAIN; i++) {
      Object value = at instanceof LuaTable table ? table.get(key) : NIL;
      Object handler = value == NIL ? metamethod(at, "__index") : NIL;
      if (handler == NIL) {
        if (at instanceof LuaTable) {
          return value;
        }
        throw typeError("index", at, name);
      }
      if (handler instanceof LuaFunction) {
        return apply(handler, at, key);
      }
      at = handler;
    }
    throw new LuaError("loop in gettable");
  }

  void assign(Object container, Object key, Object value, String name) {
    Object at = container;
    for (int i = 0; i < LONGEST_META_CHAIN; i++) {
      Object handler = metamethod(at, "__newindex");
      if (at instanceof LuaTable table && (handler == NIL || table.get(key) != NIL)) {
        table.set(key, value);
        return;
      }
      if (handler == NIL) {
        throw typeError("index", at, name);
      }
      if (handler instanceof LuaFunction) {
        apply(handler, at, key, value);
        return;
      }
      at = handler;
    }
    throw new LuaError("loop in settable");
  }

  boolean isEqual(Object a, Object b) {
    if (LuaValues.rawEqual(a, b)) {
      return true;
    }
    Object handler = a instanceof LuaTable ? common(a, b, "__eq") : NIL;
    return handler != NIL && LuaValues.isTrue(apply(handler, a, b));
  }

  public boolean isLess(Object a, Object b, boolean orEqual) {
    if (a instanceof Double x && b instanceof Double y) {
      return orEqual ? x <= y : x < y;
    }
    if (a instanceof String x && b instanceof String y) {
      return orEqual ? x.compareTo(y) <= 0 : x.compareTo(y) < 0;
    }
    Object handler = common(a, b, orEqual ? "__le" : "__lt");
    if (handler != NIL) {
      return LuaValues.isTrue(apply(handler, a, b));
    }
    if (orEqual && common(a, b, "__lt") != NIL) {
      return !isLess(b, a, false);
    }
    String left = LuaValues.type(a);
    String right = LuaValues.type(b);
    throw new LuaError(
        "attempt to compare "
            + (left.equals(right) ? "two " + left + " values" : left + " with " + right));
  }

  @SuppressWarnings("ReferenceEquality") // Lua compares functions by identity.
  private Object common(Object a, Object b, String name) {
    Object handler = metamethod(a, name);
    return handler == metamethod(b, name) ? handler : NIL;
  }

  static LuaError typeError(String action, Object value, String name) {
    String kind = "a " + LuaValues.type(value) + " value";
    return new LuaError(
        "attempt to " + action + " " + (name.isEmpty() ? kind : name + " (" + kind + ")"));
  }
}
