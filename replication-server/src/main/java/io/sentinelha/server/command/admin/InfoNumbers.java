package io.sentinelha.server.command.admin;

/** Formats the decimals of INFO. String.format would cost more than the rest of the reply. */
final class InfoNumbers {

  private InfoNumbers() {}

  static String twoDecimals(double value) {
    return fixedPoint(Math.round(value * 100), 100);
  }

  static String seconds(long micros) {
    return fixedPoint(micros, 1_000_000);
  }

  private static String fixedPoint(long value, long unit) {
    String fraction = Long.toString(unit + Math.abs(value % unit)).substring(1);
    return (value < 0 ? "-" : "") + Math.abs(value / unit) + "." + fraction;
  }
}
