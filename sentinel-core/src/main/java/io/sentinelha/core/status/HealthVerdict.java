package io.sentinelha.core.status;

import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.quorum.standby.GroupRole;
import java.util.List;
import java.util.Optional;

/**
 * The health of one master: whether clients can write now, and whether a failover would work now.
 * Both answers follow from the findings, so they cannot contradict them.
 *
 * @param findings the root cause first, advice last
 * @param refusal why the next master could not take writes; empty if it could
 */
public record HealthVerdict(PrimaryView master, List<Finding> findings, Optional<String> refusal) {

  private static final int HEALTHY_RANK = Impact.NONE.rank + 1;

  /** The first finding, unless it is only advice. */
  public Optional<Finding> cause() {
    return findings.isEmpty() || findings.get(0).severity() == Severity.ADVICE
        ? Optional.empty()
        : Optional.of(findings.get(0));
  }

  /** A source counts as stopped also if its supervisors have no record of that. */
  public GroupRole.Kind role() {
    return has(FindingCode.SOURCE_STOPPED.wireName())
        ? GroupRole.Kind.STOPPED
        : master.standby().kind();
  }

  public boolean isWritable() {
    return role().takesWrites()
        && findings.stream()
            .noneMatch(f -> f.impact() == Impact.OUTAGE || f.impact() == Impact.WRITES);
  }

  public Outlook outlook() {
    boolean promotes =
        !has(FindingCode.OUTAGE.wireName())
            && findings.stream()
                .noneMatch(
                    f -> f.impact() == Impact.FAILOVER && !FindingCode.WRITES_WOULD_FAIL.is(f));
    return new Outlook(promotes, refusal.filter(_ -> promotes), Outlook.Loss.of(this));
  }

  /** False also if writes would stop, except in a group that is meant to have no spare replica. */
  public boolean isFailoverPossible() {
    return outlook().promotes() && !has(FindingCode.WRITES_WOULD_FAIL.wireName());
  }

  /** How many members of a lossless group may fail at once, and clients could still write. */
  public int toleratedFailures(StockView stock) {
    int k = stock.confirmations();
    int needed = Math.max(k + 1, stock.members().size() - k);
    return outlook().isWritable() ? Math.max(0, stock.inSync().size() - needed) : 0;
  }

  /** Whether there is a finding with this code. */
  public boolean has(String code) {
    return findings.stream().anyMatch(finding -> finding.code().equals(code));
  }

  /** 0 if the master is down, up to 4 if it is healthy. */
  public int rank() {
    Optional<Severity> worst = cause().map(Finding::severity);
    if (worst.isEmpty()) {
      return HEALTHY_RANK;
    }
    return findings.stream()
        .filter(finding -> worst.equals(Optional.of(finding.severity())))
        .mapToInt(finding -> finding.impact().rank)
        .min()
        .orElse(HEALTHY_RANK);
  }
}
