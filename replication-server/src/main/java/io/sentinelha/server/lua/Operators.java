package io.sentinelha.server.lua;

import static io.sentinelha.server.lua.LuaValues.NIL;

import java.util.function.DoubleBinaryOperator;

/** Builds the expressions for Lua's operators and defines their precedence. */
record Operators(Expression left, Expression right, int line) {

  static final int UNARY_PRIORITY = 7;

  private interface Operation {
    Object apply(LuaState lua, Object a, Object b);
  }

  /** Returns 0 if the symbol is not a binary operator. */
  static int priority(String symbol) {
    return switch (symbol) {
      case "or" -> 1;
      case "and" -> 2;
      case "<", ">", "<=", ">=", "==", "~=" -> 3;
      case ".." -> 4;
      case "+", "-" -> 5;
      case "*", "/", "%" -> 6;
      case "^" -> 8;
      default -> 0;
    };
  }

  static Expression unary(String symbol, Expression operand, int line) {
    Operators of = new Operators(operand, new Expression.Constant(0.0), line);
    return switch (symbol) {
      case "not" -> frame -> !LuaValues.isTrue(operand.value(frame));
      case "-" -> of.arithmetic("__unm", (a, _) -> -a);
      default -> of.strict((lua, a, _) -> of.length(a));
    };
  }

  static Expression binary(String symbol, Expression left, Expression right, int line) {
    Operators of = new Operators(left, right, line);
    return switch (symbol) {
      case "or" -> of.lazy(true);
      case "and" -> of.lazy(false);
      case "==" -> of.strict(LuaState::isEqual);
      case "~=" -> of.strict((lua, a, b) -> !lua.isEqual(a, b));
      case "<" -> of.strict((lua, a, b) -> lua.isLess(a, b, false));
      case "<=" -> of.strict((lua, a, b) -> lua.isLess(a, b, true));
      case ">" -> of.strict((lua, x, y) -> lua.isLess(y, x, false));
      case ">=" -> of.strict((lua, x, y) -> lua.isLess(y, x, true));
      case ".." -> of.strict(of::concatenate);
      case "+" -> of.arithmetic("__add", (a, b) -> a + b);
      case "-" -> of.arithmetic("__sub", (a, b) -> a - b);
      case "*" -> of.arithmetic("__mul", (a, b) -> a * b);
      case "/" -> of.arithmetic("__div", (a, b) -> a / b);
      case "%" -> of.arithmetic("__mod", (a, b) -> a - Math.floor(a / b) * b);
      default -> of.arithmetic("__pow", LuaValues::power);
    };
  }

  private Expression lazy(boolean decisive) {
    return frame -> {
      Object first = left.value(frame);
      return LuaValues.isTrue(first) == decisive ? first : right.value(frame);
    };
  }

  private Expression strict(Operation operation) {
    return frame -> {
      Object a = left.value(frame);
      Object b = right.value(frame);
      return operation.apply(frame.at(line), a, b);
    };
  }

  private Expression arithmetic(String metamethod, DoubleBinaryOperator operation) {
    return strict((lua, a, b) -> {
      Double x = LuaValues.number(a);
      Double y = LuaValues.number(b);
      return x != null && y != null
          ? operation.applyAsDouble(x, y)
          : fallBack(lua, metamethod, a, b, x == null);
    });
  }

  private Object concatenate(LuaState lua, Object a, Object b) {
    String x = LuaValues.text(a);
    String y = LuaValues.text(b);
    if (x == null || y == null) {
      return fallBack(lua, "__concat", a, b, x == null);
    }
    ScriptHeapGuard.reserve((long) x.length() + y.length());
    return x.concat(y);
  }

  private Object fallBack(
      LuaState lua, String metamethod, Object a, Object b, boolean isLeftWrong) {
    Object handler = lua.metamethod(lua.metamethod(a, metamethod) == NIL ? b : a, metamethod);
    if (handler == NIL) {
      String action = metamethod.equals("__concat") ? "concatenate" : "perform arithmetic on";
      throw LuaState.typeError(action, isLeftWrong ? a : b, (isLeftWrong ? left : right).name());
    }
    return lua.apply(handler, a, metamethod.equals("__unm") ? a : b);
  }

  private double length(Object value) {
    if (value instanceof String text) {
      return text.length();
    }
    if (value instanceof LuaTable table) {
      return table.length();
    }
    throw LuaState.typeError("get length of", value, left.name());
  }
}
