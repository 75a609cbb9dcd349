package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;

/**
 * Something that an operator should know.
 *
 * @param code for programs; the text may change
 * @param subject the address that it is about; with the code it is the same on every supervisor
 * @param since a moment of the engine's clock; -1 when none is known
 */
public record Finding(
    Severity severity, String code, String subject, String text, long since, String remedy) {

  /** The worst first. */
  public enum Severity {
    /** Writes fail now, or no failover would happen. */
    CRITICAL,
    /** Something has failed, and the group copes. */
    WARNING,
    /** Nothing has failed, but the set-up has a weak spot. */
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
