package io.sentinelha.server.lua;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Parses statements and function bodies by the grammar of the Lua 5.1 manual. */
final class StatementParser {

  private static final int MAX_LOCALS = 200;
  private static final int MAX_NESTING = 1_000;
  private static final int MAX_TREE_DEPTH = 20_000;
  private static final Set<String> BLOCK_ENDS = Set.of("end", "else", "elseif", "until", Lexer.END);

  private final Lexer in;
  private final ExpressionParser expressions;
  private Scope scope = new Scope(null);
  private int depth;

  StatementParser(Lexer in, Consumer<String> onGlobal) {
    this.in = in;
    this.expressions = new ExpressionParser(in, this, onGlobal);
  }

  Closure.Code chunk() {
    scope.hasVarargs = true;
    Closure.Code code = code(List.of(), statements());
    in.expect(Lexer.END);
    return code;
  }

  Scope scope() {
    return scope;
  }

  /** Enters a nesting level; returns the level to pass to {@link #ascendTo}. */
  int descend() {
    if (depth == MAX_NESTING) {
      throw in.error("chunk has too many syntax levels");
    }
    scope.deepest = Math.max(scope.deepest, depth + 1);
    return depth++;
  }

  /**
   * Begins a chain such as {@code a + b + c} or {@code a.b().c}, whose tree grows at its root.
   *
   * @return the argument for {@link #endChain}
   */
  int beginChain() {
    int before = scope.deepest;
    scope.deepest = depth;
    return before;
  }

  /** Accounts for one more link, which deepens the whole chain. */
  void lengthenChain() {
    if (++scope.deepest > MAX_TREE_DEPTH) {
      throw in.error("chunk has too many syntax levels");
    }
  }

  void endChain(int before) {
    scope.deepest = Math.max(scope.deepest, before);
  }

  void ascendTo(int level) {
    depth = level;
  }

  /** Parses a function, starting at its parameter list. */
  Expression function(boolean isMethod, int line) {
    Scope outer = scope;
    scope = new Scope(outer);
    List<String> names = new ArrayList<>(isMethod ? List.of("self") : List.of());
    in.expect("(");
    for (boolean more = !in.is(")"); more; more = !scope.hasVarargs && in.accept(",")) {
      scope.hasVarargs = in.accept("...");
      if (!scope.hasVarargs) {
        names.add(in.expect(Lexer.NAME));
      }
    }
    in.expect(")");
    Closure.Code code = code(declare(names), scope.hasVarargs ? varargBody() : statements());
    in.close("end", "function", line);
    List<Variable> captured = scope.captured;
    scope = outer;
    return frame -> {
      Variable.Cell[] cells = new Variable.Cell[captured.size()];
      Arrays.setAll(cells, i -> captured.get(i).cell(frame));
      return new Closure(frame.lua, code, cells);
    };
  }

  /** As in Lua 5.0, a vararg function that never uses {@code ...} gets a table {@code arg}. */
  private LuaStatement varargBody() {
    int arg = scope.declare("arg").slot();
    LuaStatement body = statements();
    boolean hasTable = !scope.usesVarargs;
    return frame -> {
      frame.slots[arg] =
          hasTable
              ? new LuaTable(frame.varargs).set("n", (double) frame.varargs.length)
              : LuaValues.NIL;
      return body.run(frame);
    };
  }

  private Closure.Code code(List<Variable.Local> parameters, LuaStatement body) {
    return new Closure.Code(
        in.chunk, parameters, scope.hasVarargs, scope.slots, scope.deepest - depth, body);
  }

  private List<Variable.Local> declare(List<String> names) {
    if (scope.size() + names.size() > MAX_LOCALS) {
      throw in.error("function has more than " + MAX_LOCALS + " local variables");
    }
    return names.stream().map(scope::declare).toList();
  }

  private List<String> names() {
    List<String> names = new ArrayList<>();
    do {
      names.add(in.expect(Lexer.NAME));
    } while (in.accept(","));
    return names;
  }

  private LuaStatement statements() {
    int level = descend();
    List<LuaStatement> all = new ArrayList<>();
    boolean wasLast = false;
    while (!wasLast && !BLOCK_ENDS.contains(in.kind())) {
      wasLast = in.is("return") || in.is("break");
      all.add(in.accept("local") ? local() : scoped(this::statement));
      in.accept(";");
    }
    ascendTo(level);
    return LuaStatement.block(all.toArray(LuaStatement[]::new));
  }

  private LuaStatement scoped(Supplier<LuaStatement> part) {
    int visible = scope.size();
    LuaStatement statement = part.get();
    scope.shrinkTo(visible);
    return statement;
  }

  private LuaStatement statement() {
    int line = in.line();
    return switch (in.kind()) {
      case "if" -> branches(line);
      case "do" -> doBlock("do", line, this::statements);
      case "while", "repeat", "for", "function", "return", "break" -> after(in.take().kind(), line);
      default -> callOrAssignment();
    };
  }

  private LuaStatement after(String keyword, int line) {
    return switch (keyword) {
      case "while" ->
          LuaStatement.loop(
              expressions.one(), doBlock(keyword, line, this::loopBody), frame -> false, line);
      case "repeat" -> {
        LuaStatement body = loopBody();
        in.close("until", keyword, line);
        yield LuaStatement.loop(frame -> true, body, expressions.one(), line);
      }
      case "for" -> forLoop(line);
      case "function" -> namedFunction(line);
      case "return" ->
          LuaStatement.returnStatement(
              BLOCK_ENDS.contains(in.kind()) || in.is(";") ? List.of() : expressions.list());
      default -> {
        if (scope.loops == 0) {
          throw in.error("no loop to break");
        }
        yield frame -> LuaStatement.Flow.BREAK;
      }
    };
  }

  private LuaStatement doBlock(String opener, int line, Supplier<LuaStatement> content) {
    in.expect("do");
    LuaStatement body = content.get();
    in.close("end", opener, line);
    return body;
  }

  private LuaStatement loopBody() {
    scope.loops++;
    LuaStatement body = statements();
    scope.loops--;
    return body;
  }

  private LuaStatement branches(int line) {
    List<Expression> conditions = new ArrayList<>();
    List<LuaStatement> bodies = new ArrayList<>();
    in.take();
    do {
      conditions.add(expressions.one());
      in.expect("then");
      bodies.add(scoped(this::statements));
    } while (in.accept("elseif"));
    if (in.accept("else")) {
      bodies.add(statements());
    }
    in.close("end", "if", line);
    return LuaStatement.branches(conditions, bodies);
  }

  private LuaStatement forLoop(int line) {
    List<String> names = names();
    if (names.size() == 1 && in.accept("=")) {
      Expression from = expressions.one();
      in.expect(",");
      Expression to = expressions.one();
      Expression by = in.accept(",") ? expressions.one() : new Expression.Constant(1.0);
      return LuaStatement.numericFor(
          declare(names).get(0), from, to, by, doBlock("for", line, this::loopBody), line);
    }
    if (!in.accept("in")) {
      throw in.error(names.size() == 1 ? "'=' or 'in' expected" : "'in' expected");
    }
    List<Expression> source = expressions.list();
    return LuaStatement.genericFor(
        declare(names), source, doBlock("for", line, this::loopBody), line);
  }

  private LuaStatement namedFunction(int line) {
    int level = depth;
    Expression target = expressions.variable();
    boolean isMethod = false;
    while (!isMethod && (in.is(".") || in.is(":"))) {
      descend();
      isMethod = in.take().kind().equals(":");
      target = expressions.field(target);
    }
    ascendTo(level);
    return LuaStatement.assign(List.of(target), List.of(function(isMethod, line)));
  }

  private LuaStatement local() {
    if (in.accept("function")) {
      List<Variable.Local> self = declare(List.of(in.expect(Lexer.NAME)));
      Expression function = function(false, in.line());
      return LuaStatement.of(frame -> {
        Variable.Local.declare(frame, self, LuaValues.NONE);
        self.get(0).set(frame, function.value(frame));
      });
    }
    List<String> names = names();
    List<Expression> sources = in.accept("=") ? expressions.list() : List.of();
    List<Variable.Local> locals = declare(names);
    return LuaStatement.of(
        frame -> Variable.Local.declare(frame, locals, Expression.values(frame, sources)));
  }

  private LuaStatement callOrAssignment() {
    List<Expression> targets = new ArrayList<>();
    do {
      Expression target = expressions.suffixed();
      if (targets.isEmpty() && target instanceof Expression.Invocation call) {
        return LuaStatement.of(call::all);
      }
      if (!(target instanceof Variable || target instanceof Expression.Index)) {
        throw in.error("syntax error");
      }
      targets.add(target);
    } while (in.accept(","));
    in.expect("=");
    return LuaStatement.assign(targets, expressions.list());
  }
}
