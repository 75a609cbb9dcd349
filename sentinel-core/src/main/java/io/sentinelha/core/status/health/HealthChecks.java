package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.HealthReport;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.Observations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs every check. All findings about a group come from its {@link MasterFacts}. */
public final class HealthChecks {

  private static final Comparator<HealthVerdict> WORST_FIRST =
      Comparator.comparing(
              (HealthVerdict v) -> v.cause().map(Finding::severity).orElse(Finding.Severity.ADVICE))
          .thenComparingInt(HealthVerdict::rank)
          .thenComparing(v -> v.master().name());

  private HealthChecks() {}

  /** Judges all masters from the engine's view alone. */
  public static HealthReport report(SupervisorView view, long now) {
    return report(view, view.primaries().values(), now, Observations.NONE);
  }

  /** Judges these masters without the readings of a running supervisor. */
  public static HealthReport report(
      SupervisorView view, Collection<PrimaryView> masters, long now, Observations observed) {
    return report(view, masters, now, observed, any -> GroupReadings.NONE);
  }

  /** Judges these masters and the supervisor itself. */
  public static HealthReport report(
      SupervisorView view,
      Collection<PrimaryView> masters,
      long now,
      Observations observed,
      Function<PrimaryView, GroupReadings> readings) {
    return new HealthReport(
        view,
        now,
        observed.connection(),
        Stream.concat(ofEngine(view).stream(), observed.findings().stream())
            .sorted(Finding.WORST_FIRST)
            .toList(),
        masters.stream()
            .map(master -> of(new MasterFacts(view, master, now, observed, readings.apply(master))))
            .sorted(WORST_FIRST)
            .toList());
  }

  static HealthVerdict of(MasterFacts facts) {
    PrimaryView master = facts.master();
    List<Finding> found = new ArrayList<>(StandbyFindings.of(facts));
    found.addAll(FaultFindings.of(facts));
    UndecidedLine.of(facts).ifPresent(found::add);
    VanishedGroup.of(facts).ifPresent(found::add);
    found.addAll(CertificateFindings.of(facts, facts.observed().network().at()));
    found.addAll(SetupFindings.of(master, facts.view().voters(master), facts.commands()));
    SetupFindings.tightGuard(facts).ifPresent(found::add);
    found.addAll(ClientLimits.ofNodes(facts));
    found.addAll(LoopbackFindings.notes(facts));
    found.addAll(RewriteFindings.of(facts));
    found.addAll(UntrustedFileFindings.of(facts));
    found.addAll(RedisSentinelLosses.of(facts));
    found.addAll(ZoneFindings.of(facts.view(), master, facts.commands()));
    found.addAll(ofLink(facts));
    found.addAll(facts.readings().probed());
    found.addAll(StartWaitFindings.of(facts));
    found.replaceAll(finding -> StartWaitFindings.explain(facts, finding));
    found.sort(Finding.WORST_FIRST);
    Optional<String> refusal = facts.confirmations().refusalAfterFailover();
    if (new HealthVerdict(master, found, refusal).cause().isEmpty()) {
      facts.readings().unchecked().ifPresent(found::add);
      found.sort(Finding.WORST_FIRST);
    }
    return new HealthVerdict(master, List.copyOf(found), refusal);
  }

  private static List<Finding> ofLink(MasterFacts facts) {
    List<Finding> found = new ArrayList<>();
    Divergence.of(facts).ifPresent(found::add);
    UnsuitableSource.of(facts.master().standby()).ifPresent(found::add);
    found.addAll(LinkFindings.of(facts));
    TwoPrimaries.of(facts).ifPresent(found::add);
    return found;
  }

  /** The findings about the engine itself. */
  private static List<Finding> ofEngine(SupervisorView view) {
    List<Finding> found = new ArrayList<>();
    if (view.savingFails()) {
      found.add(
          FindingCode.UNSAVED.warning(
              "cannot save its state, so it does not vote",
              "free disk space or fix the file permissions; its log names the file"));
    }
    String moreTime = "give the process enough CPU time, and keep it from being swapped out";
    if (view.tiltSince() >= 0) {
      found.add(
          FindingCode.TILT
              .warning(
                  "is in tilt mode after a stall of seconds, and starts no automatic failover until that ends",
                  moreTime)
              .from(view.tiltSince()));
    } else if (view.tilts() > 0) {
      found.add(
          FindingCode.TILTED.advice(
              "has stalled for seconds since it started (tilts: " + view.tilts() + ")",
              moreTime + "; a restart then clears the count"));
    }
    return found;
  }
}
