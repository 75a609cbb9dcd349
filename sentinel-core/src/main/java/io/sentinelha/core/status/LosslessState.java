package io.sentinelha.core.status;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether a lossless group's guarantee holds. It follows from the group's findings. */
public enum LosslessState {
  IN_EFFECT,
  /** Nothing is known to be missing, but a condition could not be checked. */
  UNVERIFIED,
  NOT_IN_EFFECT;

  private static final List<FindingCode> MISSING =
      List.of(
          FindingCode.LOSSLESS_INACTIVE,
          FindingCode.LOSSLESS_NO_WAIT,
          FindingCode.LOSSLESS_START_ROLE,
          FindingCode.LOSSLESS_BYPASSED);

  /** Empty at a lower level. */
  public static Optional<LosslessState> of(HealthVerdict verdict) {
    if (!verdict.master().settings().isLossless()) {
      return Optional.empty();
    }
    if (verdict.findings().stream().anyMatch(LosslessState::isEndedBy)) {
      return Optional.of(NOT_IN_EFFECT);
    }
    boolean isOpen = verdict.findings().stream().anyMatch(f -> isLeftOpenBy(f.code(), f.isNote()));
    return Optional.of(isOpen ? UNVERIFIED : IN_EFFECT);
  }

  /** What the guarantee lacks, or else what could not be checked. */
  public static Optional<String> reason(HealthVerdict verdict) {
    String unchecked =
        verdict.findings().stream()
            .filter(f -> isLeftOpenBy(f.code(), f.isNote()))
            .map(Finding::subject)
            .sorted()
            .collect(Collectors.joining(", "));
    return verdict.findings().stream()
        .filter(LosslessState::isEndedBy)
        .map(Finding::text)
        .findFirst()
        .or(() -> Optional.of("unverified: " + unchecked).filter(_ -> !unchecked.isEmpty()))
        .filter(_ -> verdict.master().settings().isLossless());
  }

  private static boolean isEndedBy(Finding finding) {
    return isEndedBy(finding.code(), finding.isNote())
        || (FindingCode.SETTINGS_DIFFER.is(finding) && finding.subject().equals("write-safety"));
  }

  /** Whether such a finding names something that the guarantee lacks. */
  public static boolean isEndedBy(String code, boolean isNote) {
    return !isNote && isCondition(code);
  }

  /** Whether such a finding names a condition that could not be checked. */
  public static boolean isLeftOpenBy(String code, boolean isNote) {
    return FindingCode.LOSSLESS_UNVERIFIED.is(code) || (isNote && isCondition(code));
  }

  private static boolean isCondition(String code) {
    return MISSING.stream().anyMatch(missing -> missing.is(code));
  }

  public String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
