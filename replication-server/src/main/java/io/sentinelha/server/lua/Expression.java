package io.sentinelha.server.lua;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Lua expression: a syntax tree node that evaluates itself. */
@FunctionalInterface
interface Expression {

  Object value(Frame frame);

  /** Its name in error messages, such as {@code local 'x'}; empty if it has none. */
  default String name() {
    return "";
  }

  /** Evaluates a list, whose last expression may yield any number of values. */
  static Object[] values(Frame frame, List<Expression> list) {
    Object[] values = new Object[list.size()];
    for (int i = 0; i < values.length; i++) {
      if (i == values.length - 1 && list.get(i) instanceof MultiValue several) {
        Object[] rest = several.all(frame);
        ScriptHeapGuard.reserve((long) Long.BYTES * rest.length);
        Object[] all = Arrays.copyOf(values, i + rest.length);
        System.arraycopy(rest, 0, all, i, rest.length);
        return all;
      }
      values[i] = list.get(i).value(frame);
    }
    return values;
  }

  /** An expression with multiple results: a call or {@code ...}. */
  interface MultiValue extends Expression {
    Object[] all(Frame frame);

    @Override
    default Object value(Frame frame) {
      return LuaValues.at(all(frame), 0);
    }
  }

  record Constant(Object constant) implements Expression {
    @Override
    public Object value(Frame frame) {
      return constant;
    }
  }

  record Index(Expression container, Expression key, String name, int line) implements Expression {
    @Override
    public Object value(Frame frame) {
      Object table = container.value(frame);
      Object at = key.value(frame);
      return frame.at(line).index(table, at, container.name());
    }
  }

  /** A function call, or a method call {@code target:method(arguments)}. */
  record Invocation(
      Expression target, @Nullable String method, List<Expression> arguments, int line)
      implements MultiValue {
    @Override
    public Object[] all(Frame frame) {
      return invoke(frame, false);
    }

    /** A tail call of a Lua function is left in the frame, and its arguments are returned. */
    Object[] invoke(Frame frame, boolean isTail) {
      Object self = target.value(frame);
      Object callee = method == null ? self : frame.at(line).index(self, method, target.name());
      Object[] given = Expression.values(frame, arguments);
      Object[] all = method == null ? given : LuaState.prepend(self, given);
      if (isTail && callee instanceof Closure closure) {
        frame.tailCall = closure;
        return all;
      }
      return frame
          .at(line)
          .call(callee, all, method == null ? target.name() : "method '" + method + "'");
    }
  }

  /** A table constructor. A field without a key takes the next position. */
  record NewTable(List<Optional<Expression>> keys, List<Expression> fields, int line)
      implements Expression {
    @Override
    public Object value(Frame frame) {
      ScriptHeapGuard.reserve((long) LuaTable.BYTES_PER_FIELD * fields.size());
      List<Object> items = new ArrayList<>();
      List<Object> pairs = new ArrayList<>();
      for (int i = 0; i < fields.size(); i++) {
        Optional<Expression> key = keys.get(i);
        if (key.isPresent()) {
          pairs.add(key.get().value(frame));
          pairs.add(fields.get(i).value(frame));
        } else if (i == fields.size() - 1 && fields.get(i) instanceof MultiValue several) {
          Collections.addAll(items, several.all(frame));
        } else {
          items.add(fields.get(i).value(frame));
        }
      }
      frame.at(line);
      LuaTable table = new LuaTable(items.toArray());
      for (int i = 0; i < pairs.size(); i += 2) {
        boolean isTaken =
            pairs.get(i) instanceof Double n && n >= 1 && n <= items.size() && n % 1 == 0;
        if (!isTaken) {
          table.set(pairs.get(i), pairs.get(i + 1));
        }
      }
      return table;
    }
  }
}
