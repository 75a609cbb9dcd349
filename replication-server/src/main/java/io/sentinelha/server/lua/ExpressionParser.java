package io.sentinelha.server.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Parses Lua expressions by precedence climbing. */
final class ExpressionParser {

  private static final Set<String> SUFFIXES = Set.of(".", "[", ":", "(", "{", Lexer.STRING);

  private final Lexer in;
  private final StatementParser parser;
  private final Consumer<String> onGlobal;

  ExpressionParser(Lexer in, StatementParser parser, Consumer<String> onGlobal) {
    this.in = in;
    this.parser = parser;
    this.onGlobal = onGlobal;
  }

  List<Expression> list() {
    List<Expression> all = new ArrayList<>();
    do {
      all.add(one());
    } while (in.accept(","));
    return all;
  }

  Expression one() {
    return above(0);
  }

  /** Parses as long as operators bind more tightly than this priority. */
  private Expression above(int priority) {
    int level = parser.descend();
    int chain = parser.beginChain();
    Expression left =
        in.is("not") || in.is("-") || in.is("#")
            ? Operators.unary(in.take().kind(), above(Operators.UNARY_PRIORITY), in.lastLine())
            : simple();
    while (Operators.priority(in.kind()) > priority) {
      parser.lengthenChain();
      boolean bindsRight = in.is("..") || in.is("^");
      String symbol = in.take().kind();
      left =
          Operators.binary(
              symbol,
              left,
              above(Operators.priority(symbol) - (bindsRight ? 1 : 0)),
              in.lastLine());
    }
    parser.endChain(chain);
    parser.ascendTo(level);
    return left;
  }

  private Expression simple() {
    if (in.accept("nil")) {
      return new Expression.Constant(LuaValues.NIL);
    }
    return switch (in.kind()) {
      case Lexer.NUMBER, Lexer.STRING -> new Expression.Constant(in.take().value());
      case "true", "false" -> new Expression.Constant(in.take().kind().equals("true"));
      case "function" -> parser.function(false, in.take().line());
      case "{" -> table();
      case "..." -> varargs();
      default -> suffixed();
    };
  }

  private Expression.MultiValue varargs() {
    if (!parser.scope().hasVarargs) {
      throw in.error("cannot use '...' outside a vararg function");
    }
    in.take();
    parser.scope().usesVarargs = true;
    return frame -> frame.varargs;
  }

  Expression variable() {
    String name = in.expect(Lexer.NAME);
    Variable variable = parser.scope().find(name);
    if (variable != null) {
      return variable;
    }
    onGlobal.accept(name);
    return new Expression.Index(
        frame -> frame.lua.globals(),
        new Expression.Constant(name),
        "global '" + name + "'",
        in.lastLine());
  }

  Expression field(Expression container) {
    return index(container, new Expression.Constant(in.expect(Lexer.NAME)));
  }

  private Expression index(Expression container, Expression key) {
    String name =
        key instanceof Expression.Constant known && known.constant() instanceof String text
            ? text
            : "?";
    return new Expression.Index(container, key, "field '" + name + "'", in.lastLine());
  }

  Expression suffixed() {
    int level = parser.descend();
    int chain = parser.beginChain();
    Expression result = in.is(Lexer.NAME) ? variable() : parenthesized();
    while (SUFFIXES.contains(in.kind())) {
      parser.lengthenChain();
      if (in.accept(".")) {
        result = field(result);
      } else if (in.is("[")) {
        result = index(result, bracketed());
      } else {
        String method = in.accept(":") ? in.expect(Lexer.NAME) : null;
        int line = in.line();
        result = new Expression.Invocation(result, method, arguments(), line);
      }
    }
    parser.endChain(chain);
    parser.ascendTo(level);
    return result;
  }

  private Expression parenthesized() {
    if (!in.is("(")) {
      throw in.error("unexpected symbol");
    }
    int line = in.take().line();
    Expression inner = one();
    in.close(")", "(", line);
    return frame -> inner.value(frame); // Yields one value and is not assignable.
  }

  private Expression bracketed() {
    in.take();
    Expression key = one();
    in.expect("]");
    return key;
  }

  private List<Expression> arguments() {
    if (in.is("{") || in.is(Lexer.STRING)) {
      return List.of(simple());
    }
    if (!in.is("(")) {
      throw in.error("function arguments expected");
    }
    if (in.line() != in.lastLine()) {
      throw in.error("ambiguous syntax (function call x new statement)");
    }
    int line = in.take().line();
    List<Expression> arguments = in.is(")") ? List.of() : list();
    in.close(")", "(", line);
    return arguments;
  }

  private Expression table() {
    int line = in.take().line();
    List<Optional<Expression>> keys = new ArrayList<>();
    List<Expression> fields = new ArrayList<>();
    for (boolean more = true; more && !in.is("}"); more = in.accept(",") || in.accept(";")) {
      if (in.is("[") || (in.is(Lexer.NAME) && in.isFollowedBy("="))) {
        keys.add(
            Optional.of(in.is("[") ? bracketed() : new Expression.Constant(in.take().value())));
        in.expect("=");
      } else {
        keys.add(Optional.empty());
      }
      fields.add(one());
    }
    in.close("}", "{", line);
    return new Expression.NewTable(keys, fields, line);
  }
}
