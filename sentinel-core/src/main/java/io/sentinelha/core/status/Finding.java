package io.sentinelha.core.status;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Remedy.Ending;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A problem or a piece of advice for the operator, with its remedy. The supervisor, its checks
 * before a switchover and the command line all make theirs through a {@link FindingCode}.
 */
public final class Finding {

  /** The order of every list of findings. Equal ones stay as they were found: causes first. */
  public static final Comparator<Finding> WORST_FIRST =
      Comparator.comparing(Finding::severity)

          // A supervisor that has the wrong master also reports faults that do not exist.
          .thenComparing(f -> !FindingCode.DISAGREEMENT.is(f))
          .thenComparing(Finding::impact)
          // A difference between nodes does no harm before a failover.
          .thenComparing(f -> FindingCode.SETTING_DRIFT.is(f) || FindingCode.ACL_USERS.is(f));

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

  private final Severity severity;
  private final Impact impact;
  private final String code;
  private final String subject;
  private final String text;
  private final long since;
  private final Remedy remedy;
  private final boolean isNote;

  Finding(
      Severity severity,
      Impact impact,
      String code,
      String subject,
      String text,
      long since,
      Remedy remedy,
      boolean isNote) {
    this.severity = severity;
    this.impact = impact;
    this.code = code;
    this.subject = subject;
    this.text = text;
    this.since = since;
    this.remedy = remedy;
    this.isNote = isNote && severity == Severity.ADVICE;
  }

  static Finding of(Severity severity, String code, String text, Remedy remedy) {
    return new Finding(severity, Impact.NONE, code, "", text, -1, remedy, false);
  }

  public Severity severity() {
    return severity;
  }

  public Impact impact() {
    return impact;
  }

  /** The wire name of a {@link FindingCode}, or of one that only a newer supervisor knows. */
  public String code() {
    return code;
  }

  /** The address concerned; with the code, it identifies the finding across supervisors. */
  public String subject() {
    return subject;
  }

  /** For people; it may change between releases. */
  public String text() {
    return text;
  }

  /** On the engine's clock; -1 if unknown. */
  public long since() {
    return since;
  }

  /** Ends with the command, if there is one. */
  public String remedy() {
    return remedy.toString();
  }

  /** A complete shell command that ends the problem. */
  public Optional<String> command() {
    return remedy.solution().map(Remedy.Step::line);
  }

  /** Whether the command gives up data, a copy of it, or a vote. */
  public boolean isLastResort() {
    return remedy.ending() == Ending.LAST_RESORT;
  }

  /** Whether it is advice that {@code status} shows too, and that changes no exit status. */
  public boolean isNote() {
    return isNote;
  }

  Remedy steps() {
    return remedy;
  }

  public Finding about(Endpoint address) {
    return about(address.toString());
  }

  public Finding about(String what) {
    return new Finding(severity, impact, code, what, text, since, remedy, isNote);
  }

  public Finding from(long moment) {
    return new Finding(severity, impact, code, subject, text, moment, remedy, isNote);
  }

  public Finding causing(Impact consequence) {
    return new Finding(severity, consequence, code, subject, text, since, remedy, isNote);
  }

  public Finding withSeverity(Severity other) {
    return new Finding(other, impact, code, subject, text, since, remedy, isNote);
  }

  /** For a check that an unchanged, working setup can fail. */
  public Finding asNote() {
    return new Finding(Severity.ADVICE, impact, code, subject, text, since, remedy, true);
  }

  public Finding withText(String other) {
    return new Finding(severity, impact, code, subject, other, since, remedy, isNote);
  }

  Finding withRemedy(Remedy other) {
    return new Finding(severity, impact, code, subject, text, since, other, isNote);
  }

  private List<Object> parts() {
    return List.of(
        severity, impact, code, subject, text, since, remedy(), command(), isLastResort(), isNote);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Finding that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return Objects.hash(code, subject, text);
  }

  @Override
  public String toString() {
    return "Finding" + parts();
  }
}
