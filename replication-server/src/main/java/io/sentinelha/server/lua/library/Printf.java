package io.sentinelha.server.lua.library;

import io.sentinelha.server.lua.LuaError;
import io.sentinelha.server.lua.LuaValues;
import io.sentinelha.server.lua.NumberText;
import io.sentinelha.server.lua.ScriptHeapGuard;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements Lua's {@code string.format}. An instance is one printf conversion specification.
 *
 * @param precision -1 if none is given
 */
record Printf(String flags, int width, int precision, String conversion) {

  private static final Pattern SPECIFICATION =
      Pattern.compile("(?s)%([-+ #0]{0,5})(\\d{0,2})(?:\\.(\\d{0,2}))?(.?)");

  static String format(LuaArguments a) {
    String template = a.text(1);
    StringBuilder result = new StringBuilder();
    int copied = 0;
    int position = 1;
    for (Matcher found = SPECIFICATION.matcher(template); found.find(); copied = found.end()) {
      Printf one =
          new Printf(
              found.group(1),
              Integer.parseInt("0" + found.group(2)),
              found.group(3) == null ? -1 : Integer.parseInt("0" + found.group(3)),
              found.group(4));
      ScriptHeapGuard.append(result, template.substring(copied, found.start()));
      ScriptHeapGuard.append(result, found.group().equals("%%") ? "%" : one.convert(a, ++position));
    }
    ScriptHeapGuard.append(result, template.substring(copied));
    return result.toString();
  }

  private String convert(LuaArguments a, int position) {
    a.require(position <= a.count(), position, "no value");
    return switch (conversion) {
      case "d", "i" -> signed(Long.toString(LuaValues.truncate(a.number(position))), true);
      case "u" -> unsigned(a.number(position), 10, "");
      case "o" -> unsigned(a.number(position), 8, "0");
      case "x" -> unsigned(a.number(position), 16, "0x");
      case "e", "f", "g" ->
          signed(
              NumberText.format(
                  a.number(position), conversion.charAt(0), precision < 0 ? 6 : precision),
              false);
      case "X", "E", "G" ->
          new Printf(flags, width, precision, conversion.toLowerCase(Locale.ROOT))
              .convert(a, position)
              .toUpperCase(Locale.ROOT);
      case "c" -> padded(String.valueOf((char) (a.integer(position) & 0xff)));
      case "s" -> padded(cut(a.text(position)));
      case "q" -> quoted(a.text(position));
      default ->
          throw new LuaError(
              conversion.matches("\\d")
                  ? "invalid format (width or precision too long)"
                  : "invalid option '%" + conversion + "' to 'format'");
    };
  }

  private static String quoted(String text) {
    ScriptHeapGuard.reserve(8L * text.length());
    return '"'
        + text.replaceAll("[\"\\\\\n]", "\\\\$0").replace("\r", "\\r").replace("\0", "\\000")
        + '"';
  }

  private String cut(String text) {
    return precision < 0 ? text : text.substring(0, Math.min(precision, text.length()));
  }

  private String unsigned(double number, int radix, String prefix) {
    long bits = BinaryNumbers.bits(number);
    return number(
        flags.contains("#") && bits != 0 ? prefix : "", Long.toUnsignedString(bits, radix), true);
  }

  private String signed(String text, boolean isWhole) {
    if (text.startsWith("-")) {
      return number("-", text.substring(1), isWhole);
    }
    return number(flags.contains("+") ? "+" : flags.contains(" ") ? " " : "", text, isWhole);
  }

  private String number(String prefix, String digits, boolean isWhole) {
    boolean fills =
        flags.contains("0")
            && !flags.contains("-")
            && (isWhole || Character.isDigit(digits.charAt(0)));
    int least = isWhole && precision >= 0 ? precision : fills ? width - prefix.length() : 0;
    return padded(prefix + "0".repeat(Math.max(0, least - digits.length())) + digits);
  }

  private String padded(String text) {
    String blanks = " ".repeat(Math.max(0, width - text.length()));
    return flags.contains("-") ? text.concat(blanks) : blanks.concat(text);
  }
}
