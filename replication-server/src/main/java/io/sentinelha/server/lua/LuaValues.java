package io.sentinelha.server.lua;

import org.jspecify.annotations.Nullable;

/**
 * Type tests and conversions for Lua values, which are represented as NIL, NULL, Boolean, Double,
 * String, {@link LuaTable} or {@link LuaFunction}.
 */
public final class LuaValues {

  /** The values that have only an identity. */
  public enum Marker {
    NIL,
    NULL
  }

  public static final Marker NIL = Marker.NIL;

  /** JSON's null, the only userdata. */
  public static final Marker NULL = Marker.NULL;

  static final Object[] NONE = {};

  private LuaValues() {}

  public static boolean isTrue(Object value) {
    return value instanceof Boolean flag ? flag : value != NIL;
  }

  public static String type(Object value) {
    if (value instanceof Marker) {
      return value == NIL ? "nil" : "userdata";
    }
    if (value instanceof String) {
      return "string";
    }
    if (value instanceof Double) {
      return "number";
    }
    if (value instanceof Boolean) {
      return "boolean";
    }
    return value instanceof LuaTable ? "table" : "function";
  }

  /** Coerces a number or a numeric string; otherwise null. */
  public static @Nullable Double number(Object value) {
    if (value instanceof Double number) {
      return number;
    }
    return value instanceof String text ? NumberText.parse(text) : null;
  }

  /** Coerces a string or a number to a string; otherwise null. */
  public static @Nullable String text(Object value) {
    if (value instanceof String text) {
      return text;
    }
    return value instanceof Double number ? NumberText.of(number) : null;
  }

  /** What tostring makes of a value without a metatable. */
  public static String show(Object value) {
    String text = text(value);
    if (text != null) {
      return text;
    }
    if (value instanceof Marker) {
      return value == NIL ? "nil" : "userdata: (nil)";
    }
    return value instanceof Boolean
        ? value.toString()
        : String.format("%s: 0x%08x", type(value), System.identityHashCode(value));
  }

  public static boolean rawEqual(Object a, Object b) {
    return (a instanceof Double x && b instanceof Double y)
        ? x.doubleValue() == y.doubleValue()
        : a.equals(b);
  }

  /** C's cast on x86-64, where an out-of-range value becomes the minimum long. */
  public static long truncate(double number) {
    return number < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }

  /** Returns nil if the index is past the end. */
  public static Object at(Object[] values, int index) {
    return index < values.length ? values[index] : NIL;
  }

  public static Object[] results(Object... values) {
    return values;
  }

  /** C's {@code pow}, which returns 1 in cases where {@link Math#pow} returns NaN. */
  public static double power(double base, double exponent) {
    return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
  }
}
