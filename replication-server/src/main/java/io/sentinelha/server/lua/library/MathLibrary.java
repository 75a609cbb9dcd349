package io.sentinelha.server.lua.library;

import static io.sentinelha.server.lua.LuaValues.results;
import static io.sentinelha.server.lua.library.LuaArguments.define;

import io.sentinelha.server.lua.LuaTable;
import io.sentinelha.server.lua.LuaValues;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/** The Lua libraries {@code math} and {@code bit}. */
final class MathLibrary {

  private MathLibrary() {}

  static LuaTable math(LuaRandom random) {
    LuaTable math = LuaTable.of("pi", Math.PI).set("huge", Double.POSITIVE_INFINITY);
    unary(math, "abs", Math::abs);
    unary(math, "ceil", Math::ceil);
    unary(math, "floor", Math::floor);
    unary(math, "sqrt", Math::sqrt);
    unary(math, "exp", Math::exp);
    unary(math, "log", Math::log);
    unary(math, "log10", Math::log10);
    unary(math, "deg", Math::toDegrees);
    unary(math, "rad", Math::toRadians);
    unary(math, "sin", Math::sin);
    unary(math, "cos", Math::cos);
    unary(math, "tan", Math::tan);
    unary(math, "asin", Math::asin);
    unary(math, "acos", Math::acos);
    unary(math, "atan", Math::atan);
    unary(math, "sinh", Math::sinh);
    unary(math, "cosh", Math::cosh);
    unary(math, "tanh", Math::tanh);
    define(math, "atan2", a -> Math.atan2(a.number(1), a.number(2)));
    define(math, "pow", a -> LuaValues.power(a.number(1), a.number(2)));
    define(math, "fmod", a -> a.number(1) % a.number(2));
    define(math, "ldexp", a -> Math.scalb(a.number(1), a.integer(2)));
    define(math, "modf", a -> wholeAndFraction(a.number(1)));
    define(math, "frexp", a -> mantissaAndExponent(a.number(1)));
    define(math, "min", a -> fold(a, (least, next) -> next < least ? next : least));
    define(math, "max", a -> fold(a, (most, next) -> next > most ? next : most));

    define(math, "random", random::draw);
    define(math, "randomseed", random::seed);
    return math.set("mod", math.get("fmod"));
  }

  static LuaTable bit() {
    LuaTable bit = new LuaTable();
    unary(bit, "tobit", x -> bits(x));
    unary(bit, "bnot", x -> ~bits(x));
    unary(bit, "bswap", x -> Integer.reverseBytes(bits(x)));
    folding(bit, "band", (x, y) -> x & y);
    folding(bit, "bor", (x, y) -> x | y);
    folding(bit, "bxor", (x, y) -> x ^ y);
    shifting(bit, "lshift", (x, n) -> x << n);
    shifting(bit, "rshift", (x, n) -> x >>> n);
    shifting(bit, "arshift", (x, n) -> x >> n);
    shifting(bit, "rol", Integer::rotateLeft);
    shifting(bit, "ror", Integer::rotateRight);
    define(
        bit,
        "tohex",
        a -> {
          int digits = Math.max(-8, Math.min(8, a.integer(2, 8)));
          return String.format(digits < 0 ? "%08X" : "%08x", bits(a.number(1)))
              .substring(8 - Math.abs(digits));
        });
    return bit;
  }

  private static void folding(LuaTable bit, String name, IntBinaryOperator f) {
    define(bit, name, a -> (double) bits(fold(a, (x, y) -> f.applyAsInt(bits(x), bits(y)))));
  }

  private static void shifting(LuaTable bit, String name, IntBinaryOperator f) {
    define(bit, name, a -> (double) f.applyAsInt(bits(a.number(1)), bits(a.number(2))));
  }

  /** Rounds modulo 2^32: adding the constant moves the integer part into the lowest bits. */
  private static int bits(double number) {
    return (int) Double.doubleToRawLongBits(number + 0x1.8p52);
  }

  private static void unary(LuaTable library, String name, DoubleUnaryOperator f) {
    define(library, name, a -> f.applyAsDouble(a.number(1)));
  }

  private static double fold(LuaArguments a, DoubleBinaryOperator f) {
    return IntStream.rangeClosed(2, a.count()).mapToDouble(a::number).reduce(a.number(1), f);
  }

  private static Object[] wholeAndFraction(double x) {
    return results(
        x < 0 ? Math.ceil(x) : Math.floor(x), Double.isInfinite(x) ? Math.copySign(0, x) : x % 1);
  }

  private static Object[] mantissaAndExponent(double x) {
    int shift = Math.abs(x) < 1 ? 64 : 0; // Out of the subnormal range.
    int exponent =
        x == 0 || !Double.isFinite(x) ? 0 : Math.getExponent(Math.scalb(x, shift)) + 1 - shift;
    return results(Math.scalb(x, -exponent), (double) exponent);
  }
}
