package io.sentinelha.server.lua;

import java.util.List;
import java.util.function.Consumer;

/** A Lua statement: a syntax tree node that executes itself. */
@FunctionalInterface
interface LuaStatement {

  enum Flow {
    NEXT,
    BREAK,
    RETURN;

    Flow afterLoop() {
      return this == BREAK ? NEXT : this;
    }
  }

  Flow run(Frame frame);

  static LuaStatement of(Consumer<Frame> action) {
    return frame -> {
      action.accept(frame);
      return Flow.NEXT;
    };
  }

  static LuaStatement block(LuaStatement[] statements) {
    return frame -> {
      Flow flow = Flow.NEXT;
      for (int i = 0; i < statements.length && flow == Flow.NEXT; i++) {
        flow = statements[i].run(frame);
      }
      return flow;
    };
  }

  static LuaStatement branches(List<Expression> conditions, List<LuaStatement> bodies) {
    return frame -> {
      int i = 0;
      while (i < conditions.size() && !LuaValues.isTrue(conditions.get(i).value(frame))) {
        i++;
      }
      return i < bodies.size() ? bodies.get(i).run(frame) : Flow.NEXT;
    };
  }

  /** A {@code while} or {@code repeat} loop. */
  static LuaStatement loop(Expression onlyIf, LuaStatement body, Expression until, int line) {
    return frame -> {
      Flow flow = Flow.NEXT;
      while (LuaValues.isTrue(onlyIf.value(frame))) {
        frame.at(line).step();
        flow = body.run(frame);
        if (flow != Flow.NEXT || LuaValues.isTrue(until.value(frame))) {
          break;
        }
      }
      return flow.afterLoop();
    };
  }

  static LuaStatement numericFor(
      Variable.Local counter,
      Expression from,
      Expression to,
      Expression by,
      LuaStatement body,
      int line) {
    return frame -> {
      frame.at(line);
      double first = bound(from.value(frame), "initial value");
      double limit = bound(to.value(frame), "limit");
      double step = bound(by.value(frame), "step");
      first = first - step + step; // Lua starts one step early, which affects rounding.
      Flow flow = Flow.NEXT;
      for (double i = first; flow == Flow.NEXT && (step > 0 ? i <= limit : i >= limit); i += step) {
        frame.lua.step();
        frame.slots[counter.slot()] = i;
        flow = body.run(frame);
      }
      return flow.afterLoop();
    };
  }

  private static double bound(Object value, String what) {
    Double number = LuaValues.number(value);
    if (number == null) {
      throw new LuaError("'for' " + what + " must be a number");
    }
    return number;
  }

  static LuaStatement genericFor(
      List<Variable.Local> names, List<Expression> source, LuaStatement body, int line) {
    return frame -> {
      Object[] start = Expression.values(frame, source);
      Object control = LuaValues.at(start, 2);
      Flow flow = Flow.NEXT;
      while (flow == Flow.NEXT) {
        Object[] next =
            frame
                .at(line)
                .call(LuaValues.at(start, 0), LuaValues.results(LuaValues.at(start, 1), control));
        control = LuaValues.at(next, 0);
        Variable.Local.declare(frame, names, next);
        flow = control == LuaValues.NIL ? Flow.BREAK : body.run(frame);
      }
      return flow.afterLoop();
    };
  }

  static LuaStatement returnStatement(List<Expression> results) {
    return frame -> {
      frame.results =
          results.size() == 1 && results.get(0) instanceof Expression.Invocation call
              ? call.invoke(frame, true)
              : Expression.values(frame, results);
      return Flow.RETURN;
    };
  }

  /** Everything on both sides is evaluated before anything is assigned. */
  static LuaStatement assign(List<Expression> targets, List<Expression> sources) {
    if (targets.size() == 1 && sources.size() == 1 && targets.get(0) instanceof Variable variable) {
      Expression source = sources.get(0);
      return of(frame -> variable.set(frame, source.value(frame)));
    }
    return of(frame -> {
      Object[] places = new Object[2 * targets.size()];
      for (int i = 0; i < targets.size(); i++) {
        if (targets.get(i) instanceof Expression.Index index) {
          places[2 * i] = index.container().value(frame);
          places[2 * i + 1] = index.key().value(frame);
        }
      }
      Object[] values = Expression.values(frame, sources);
      for (int i = targets.size() - 1; i >= 0; i--) {
        if (targets.get(i) instanceof Expression.Index index) {
          frame
              .at(index.line())
              .assign(
                  places[2 * i],
                  places[2 * i + 1],
                  LuaValues.at(values, i),
                  index.container().name());
        } else {
          ((Variable) targets.get(i)).set(frame, LuaValues.at(values, i));
        }
      }
    });
  }
}
