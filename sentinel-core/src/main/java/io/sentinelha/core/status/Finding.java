package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;

/**
 * A problem or a piece of advice for the operator, with its remedy.
 *
 * @param code a stable identifier for programs; the text may change
 * @param subject the address concerned; with the code, it identifies the finding across supervisors
 * @param since on the engine's clock; -1 if unknown
 */
public record Finding(
    Severity severity, String code, String subject, String text, long since, String remedy) {

  /** The worst first. */
  public enum Severity {
    /** Writes fail now, or no failover would happen. */
    CRITICAL,
    /** Something has failed, but the group still works. */
    WARNING,
    /** Nothing has failed, but the setup has a weakness. */
    ADVICE
  }

  public static Finding critical(String code, String text, String remedy) {
    return new Finding(Severity.CRITICAL, code, "", text, -1, remedy);
  }

  public static Finding warning(String code, String text, String remedy) {
    return new Finding(Severity.WARNING, code, "", text, -1, remedy);
  }

  public static Finding advice(String code, String text, String remedy) {
    return new Finding(Severity.ADVICE, code, "", text, -1, remedy);
  }

  public Finding about(Endpoint address) {
    return new Finding(severity, code, address.toString(), text, since, remedy);
  }

  Finding from(long moment) {
    return new Finding(severity, code, subject, text, moment, remedy);
  }
}
