package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import java.util.Comparator;
import java.util.Optional;

/**
 * A problem or a piece of advice for the operator, with its remedy.
 *
 * @param code a stable identifier for programs; the text may change
 * @param subject the address concerned; with the code, it identifies the finding across supervisors
 * @param since on the engine's clock; -1 if unknown
 * @param remedy ends with the command, if there is one
 * @param command a complete shell command that ends the problem
 * @param isLastResort whether the command gives up data, a copy of it, or a vote
 */
public record Finding(
    Severity severity,
    Impact impact,
    String code,
    String subject,
    String text,
    long since,
    String remedy,
    Optional<String> command,
    boolean isLastResort) {

  static final Comparator<Finding> WORST_FIRST =
      Comparator.comparing(Finding::severity).thenComparing(Finding::impact);

  /** The worst first. */
  public enum Severity {
    /** Writes fail now, or no failover would happen. */
    CRITICAL,
    /** Something has failed, but the group still works. */
    WARNING,
    /** Nothing has failed, but the setup has a weakness. */
    ADVICE
  }

  /** What a finding means for its master, the worst first. */
  public enum Impact {
    /** The master is down. */
    OUTAGE(0),
    /** The master does not accept writes. */
    WRITES(1),
    /** An automatic failover would not work. */
    FAILOVER(2),
    NONE(3);

    /** The value in JSON. */
    final int rank;

    Impact(int rank) {
      this.rank = rank;
    }
  }

  /** The released constructor. */
  public Finding(
      Severity severity,
      Impact impact,
      String code,
      String subject,
      String text,
      long since,
      String remedy,
      Optional<String> command) {
    this(severity, impact, code, subject, text, since, remedy, command, false);
  }

  public static Finding critical(String code, String text, String remedy) {
    return of(Severity.CRITICAL, code, text, remedy);
  }

  public static Finding warning(String code, String text, String remedy) {
    return of(Severity.WARNING, code, text, remedy);
  }

  public static Finding advice(String code, String text, String remedy) {
    return of(Severity.ADVICE, code, text, remedy);
  }

  static Finding of(Severity severity, String code, String text, String remedy) {
    return new Finding(severity, Impact.NONE, code, "", text, -1, remedy, Optional.empty());
  }

  public Finding about(Endpoint address) {
    return about(address.toString());
  }

  Finding about(String what) {
    return new Finding(severity, impact, code, what, text, since, remedy, command, isLastResort);
  }

  Finding from(long moment) {
    return new Finding(
        severity, impact, code, subject, text, moment, remedy, command, isLastResort);
  }

  Finding causing(Impact consequence) {
    return new Finding(
        severity, consequence, code, subject, text, since, remedy, command, isLastResort);
  }

  Finding withText(String other) {
    return new Finding(
        severity, impact, code, subject, other, since, remedy, command, isLastResort);
  }

  /** The new remedy must end with the command, if there is one. */
  Finding withRemedy(String other) {
    return new Finding(severity, impact, code, subject, text, since, other, command, isLastResort);
  }

  /** Appends the command to the remedy. */
  Finding withCommand(String line) {
    return withCommand(line, false);
  }

  private Finding withCommand(String line, boolean isLast) {
    String whole = remedy.isEmpty() ? line : remedy + ": " + line;
    return new Finding(
        severity, impact, code, subject, text, since, whole, Optional.of(line), isLast);
  }

  /** Appends a command that gives something up. The remedy must say what. */
  Finding withLastResort(String line) {
    return withCommand(line, true);
  }

  /** A critical finding that has this one as its cause, and so shares its command. */
  Finding escalated(String otherCode, String otherText, String remedyPrefix) {
    return new Finding(
        Severity.CRITICAL,
        impact,
        otherCode,
        "",
        otherText,
        since,
        remedyPrefix + remedy,
        command,
        isLastResort);
  }
}
