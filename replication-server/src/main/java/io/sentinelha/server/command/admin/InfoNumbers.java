package io.sentinelha.server.command.admin;

import java.math.BigDecimal;

/** Formats the decimals of INFO. String.format would cost more than the rest of the reply. */
final class InfoNumbers {

  private InfoNumbers() {}

  static String twoDecimals(double value) {
    return fixedPoint(Math.round(value * 100), 2);
  }

  static String hundredths(long value) {
    return fixedPoint(value, 2);
  }

  static String seconds(long micros) {
    return fixedPoint(micros, 6);
  }

  private static String fixedPoint(long value, int decimals) {
    return BigDecimal.valueOf(value, decimals).toPlainString();
  }
}
