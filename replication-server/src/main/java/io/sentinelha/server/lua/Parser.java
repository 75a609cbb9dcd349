package io.sentinelha.server.lua;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Parses statements and function bodies by the grammar of the Lua 5.1 manual. */
final class Parser {

  private static final int MOST_LOCALS = 200;
  private static final int DEEPEST = 1_000;
  private static final int DEEPEST_TREE = 20_000;
  private static final Set<String> BLOCK_ENDS = Set.of("end", "else", "elseif", "until", Lexer.END);

  private final Lexer in;
  private final ExpressionParser expressions;
  private Scope scope = new Scope(null);
  private int depth;

  Parser(Lexer in) {
    this.in = in;
    this.expressions = new ExpressionParser(in, this);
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
    if (depth == DEEPEST) {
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
    if (++scope.deepest > DEEPEST_TREE) {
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
  private Statement varargBody() {
    int arg = scope.declare("arg").slot();
    Statement body = statements();
    boolean hasTable = !scope.usesVarargs;
    return frame -> {
      frame.slots[arg] =
          hasTable
              ? new LuaTable(frame.varargs).set("n", (double) frame.varargs.length)
              : Values.NIL;
      return body.run(frame);
    };
  }

  private Closure.Code code(List<Variable.Local> parameters, Statement body) {
    return new Closure.Code(
        in.chunk, parameters, scope.hasVarargs, scope.slots, scope.deepest - depth, body);
  }

  private List<Variable.Local> declare(List<String> names) {
    if (scope.size() + names.size() > MOST_LOCALS) {
      throw in.error("function has more than " + MOST_LOCALS + " local variables");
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

  private Statement statements() {
    int level = descend();
    List<Statement> all = new ArrayList<>();
    boolean wasLast = false;
    while (!wasLast && !BLOCK_ENDS.contains(in.kind())) {
      wasLast = in.is("return") || in.is("break");
      all.add(in.accept("local") ? local() : scoped(this::statement));
      in.accept(";");
    }
    ascendTo(level);
    return Statement.block(all.toArray(Statement[]::new));
  }

  private Statement scoped(Supplier<Statement> part) {
    int visible = scope.size();
    Statement statement = part.get();
    scope.shrinkTo(visible);
    return statement;
  }

  private Statement statement() {
    int line = in.line();
    return switch (in.kind()) {
      case "if" -> branches(line);
      case "do" -> doBlock("do", line, this::statements);
      case "while", "repeat", "for", "function", "return", "break" -> after(in.take().kind(), line);
      default -> callOrAssignment();
    };
  }

  private Statement after(String keyword, int line) {
    return switch (keyword) {
      case "while" ->
          Statement.loop(
              expressions.one(), doBlock(keyword, line, this::loopBody), frame -> false, line);
      case "repeat" -> {
        Statement body = loopBody();
        in.close("until", keyword, line);
        yield Statement.loop(frame -> true, body, expressions.one(), line);
      }
      case "for" -> forLoop(line);
      case "function" -> namedFunction(line);
      case "return" ->
          Statement.leave(
              BLOCK_ENDS.contains(in.kind()) || in.is(";") ? List.of() : expressions.list());
      default -> {
        if (scope.loops == 0) {
          throw in.error("no loop to break");
        }
        yield frame -> Statement.Flow.BREAK;
      }
    };
  }

  private Statement doBlock(String opener, int line, Supplier<Statement> content) {
    in.expect("do");
    Statement body = content.get();
    in.close("end", opener, line);
    return body;
  }

  private Statement loopBody() {
    scope.loops++;
    Statement body = statements();
    scope.loops--;
    return body;
  }

  private Statement branches(int line) {
    List<Expression> conditions = new ArrayList<>();
    List<Statement> bodies = new ArrayList<>();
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
    return Statement.branches(conditions, bodies);
  }

  private Statement forLoop(int line) {
    List<String> names = names();
    if (names.size() == 1 && in.accept("=")) {
      Expression from = expressions.one();
      in.expect(",");
      Expression to = expressions.one();
      Expression by = in.accept(",") ? expressions.one() : new Expression.Constant(1.0);
      return Statement.count(
          declare(names).get(0), from, to, by, doBlock("for", line, this::loopBody), line);
    }
    if (!in.accept("in")) {
      throw in.error(names.size() == 1 ? "'=' or 'in' expected" : "'in' expected");
    }
    List<Expression> source = expressions.list();
    return Statement.iterate(declare(names), source, doBlock("for", line, this::loopBody), line);
  }

  private Statement namedFunction(int line) {
    int level = depth;
    Expression target = expressions.variable();
    boolean isMethod = false;
    while (!isMethod && (in.is(".") || in.is(":"))) {
      descend();
      isMethod = in.take().kind().equals(":");
      target = expressions.field(target);
    }
    ascendTo(level);
    return Statement.assign(List.of(target), List.of(function(isMethod, line)));
  }

  private Statement local() {
    if (in.accept("function")) {
      List<Variable.Local> self = declare(List.of(in.expect(Lexer.NAME)));
      Expression function = function(false, in.line());
      return Statement.of(
          frame -> {
            Variable.Local.declare(frame, self, Values.NONE);
            self.get(0).set(frame, function.value(frame));
          });
    }
    List<String> names = names();
    List<Expression> sources = in.accept("=") ? expressions.list() : List.of();
    List<Variable.Local> locals = declare(names);
    return Statement.of(
        frame -> Variable.Local.declare(frame, locals, Expression.values(frame, sources)));
  }

  private Statement callOrAssignment() {
    List<Expression> targets = new ArrayList<>();
    do {
      Expression target = expressions.suffixed();
      if (targets.isEmpty() && target instanceof Expression.Invocation call) {
        return Statement.of(call::all);
      }
      if (!(target instanceof Variable || target instanceof Expression.Index)) {
        throw in.error("syntax error");
      }
      targets.add(target);
    } while (in.accept(","));
    in.expect("=");
    return Statement.assign(targets, expressions.list());
  }
}
