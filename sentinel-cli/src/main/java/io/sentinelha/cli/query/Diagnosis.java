package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.ReportedFinding;
import io.sentinelha.cli.query.GroupStatusReplies.SupervisorMasterView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.RoughDuration;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.status.health.ClientLimits;
import io.sentinelha.core.status.health.Disagreement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Merges the findings of all supervisors, and adds those that only a comparison reveals. */
final class Diagnosis {

  private static final long CLOCK_TOLERANCE_MILLIS = 1_000;
  private static final int CRITICAL_STATUS = 5;
  private static final int WARNING_STATUS = 6;

  private final List<DiagnosticFinding> found = new ArrayList<>();

  private final RemedyConnection connection;

  private Diagnosis(RemedyConnection connection) {
    this.connection = connection;
  }

  /** Returns all findings, the most severe first. */
  static List<DiagnosticFinding> of(GroupStatusReplies survey, RemedyConnection connection) {
    Diagnosis diagnosis = new Diagnosis(connection);
    for (Map.Entry<String, List<SupervisorMasterView>> master : survey.views().entrySet()) {
      diagnosis.compare(master.getKey(), master.getValue());
      diagnosis.merge(master.getValue(), survey.silent().isEmpty());
    }
    survey.reports().forEach(diagnosis::supervisor);
    diagnosis.compareVersions(survey.reports());
    List<String> unchecked = survey.unchecked();
    survey
        .silent()
        .forEach((address, why) -> diagnosis.notChecked(address, why, unchecked.contains(address)));
    return diagnosis.found.stream().sorted(DiagnosticFinding.WORST_FIRST).toList();
  }

  static int exitStatus(List<DiagnosticFinding> problems) {
    if (problems.isEmpty()) {
      return 0;
    }
    return problems.get(0).is(Severity.CRITICAL) ? CRITICAL_STATUS : WARNING_STATUS;
  }

  private void add(String master, Finding finding) {
    found.add(new DiagnosticFinding(master, finding));
  }

  private void compareVersions(List<SupervisorStatusReply> reports) {
    if (reports.stream().map(report -> report.status().version()).distinct().count() > 1) {
      String all =
          reports.stream()
              .map(report -> report.address() + " has " + report.status().version())
              .collect(Collectors.joining(", "));
      add(
          "",
          FindingCode.MIXED_SUPERVISORS.advice(
              "the supervisors run different versions: " + all,
              "finish the upgrade, one supervisor at a time; any of them may lead a failover"));
    }
  }

  private void notChecked(String address, CommandFailedException why, boolean countsAsUp) {
    if (why.isFull()) {
      add(
          "",
          FindingCode.CLIENTS_REFUSED.warning(
              "supervisor " + address + " refuses new connections: it has reached maxclients",
              ClientLimits.REMEDY));
      return;
    }
    String text = "supervisor " + address + " was not checked: " + why.text();
    String remedy =
        switch (why.status()) {
          case CommandFailedException.FAILED ->
              "none if it is a Redis Sentinel; otherwise upgrade it";
          case CommandFailedException.ACCESS_DENIED ->
              "give your user the same password and permissions on every supervisor";
          default -> "check it from its own machine";
        };
    // One that this machine cannot reach at all may only be behind a firewall.
    boolean isLate = countsAsUp && why.isLate();
    add("", FindingCode.NOT_ASKED.of(isLate ? Severity.WARNING : Severity.ADVICE, text, remedy));
  }

  private void merge(List<SupervisorMasterView> views, boolean haveAllAnswered) {
    // Replies are newer than the hellos in which a supervisor sees a disagreement.
    boolean isCompared = haveAllAnswered || differentMasters(views).isPresent();
    List<GroupStatus> reports = views.stream().map(SupervisorMasterView::master).toList();
    // Only one supervisor's wording is shown, so the others are rarely read.
    Map<String, Map<String, Supplier<DiagnosticFinding>>> byKey = new LinkedHashMap<>();
    for (SupervisorMasterView view : views) {
      for (ReportedFinding finding : view.master().findings()) {
        if (isExplainedByItsSubject(finding, views)
            || LosslessLine.isVerified(finding, reports)
            || (isCompared && finding.is(FindingCode.DISAGREEMENT))
            || (views.size() > 1 && finding.is(FindingCode.SETTINGS_DIFFER))) {
          continue;
        }
        String key = finding.code() + " " + finding.subject();
        byKey
            .computeIfAbsent(key, k -> new LinkedHashMap<>())
            .put(view.supervisor(), () -> read(finding, view, views));
      }
    }
    for (Map<String, Supplier<DiagnosticFinding>> bySupervisor : byKey.values()) {
      DiagnosticFinding problem = bySupervisor.values().iterator().next().get();
      if (problem.finding().isNote()) {
        // A supervisor that has restarted does not know that the check once passed.
        problem =
            bySupervisor.values().stream()
                .map(Supplier::get)
                .min(DiagnosticFinding.WORST_FIRST)
                .orElseThrow();
      }
      if (problem.is(FindingCode.NOT_COMPARED) && bySupervisor.size() < views.size()) {
        continue; // Another supervisor has compared the nodes, or reports a fault of the group.
      }
      found.add(
          bySupervisor.size() == views.size()
              ? problem
              : problem.withPrefix(
                  "as seen by " + String.join(" and ", bySupervisor.keySet()) + " only: "));
    }
  }

  private DiagnosticFinding read(
      ReportedFinding finding, SupervisorMasterView view, List<SupervisorMasterView> views) {
    DiagnosticFinding problem =
        view.reply().finding(connection, view.master().name(), finding.json());
    return new BlockedPaths(view, views).correct(problem, finding.subject());
  }

  /** Peers see only that a supervisor cannot vote; its own finding names the cause. */
  private static boolean isExplainedByItsSubject(
      ReportedFinding finding, List<SupervisorMasterView> views) {
    return finding.is(FindingCode.SUPERVISOR_ABSTAINS)
        && views.stream()
            .filter(view -> view.supervisor().equals(finding.subject()))
            .flatMap(view -> view.reply().status().findings().stream())
            .anyMatch(own -> own.is(FindingCode.UNSAVED) || own.is(FindingCode.TILT));
  }

  private void compare(String name, List<SupervisorMasterView> views) {
    boolean isOneEpoch = difference(views, GroupStatus::epoch).isEmpty();
    differentMasters(views)
        .ifPresent(opinions -> add(name, Disagreement.finding(opinions, isOneEpoch)));
    for (String key : views.get(0).master().settings().keySet()) {
      difference(views, group -> group.setting(key))
          .ifPresent(values -> settingDiffers(name, key, values, views.get(0).supervisor()));
    }
  }

  private void settingDiffers(String name, String key, String values, String supervisor) {
    ShellCommand setAll =
        ShellCommand.of("sentinel", "set", "--all", RemedyCommands.nameArgument(name), key, "VALUE")
            .withConnection(connection.to(supervisor));
    add(name, Disagreement.ofSetting(key, values, setAll));
  }

  /** Supervisors may know one dual-stack server by different addresses. */
  private static Optional<String> differentMasters(List<SupervisorMasterView> views) {
    boolean isOneProcess =
        !views.get(0).master().runId().isEmpty() && difference(views, GroupStatus::runId).isEmpty();
    return difference(views, GroupStatus::address).filter(any -> !isOneProcess);
  }

  private static Optional<String> difference(
      List<SupervisorMasterView> views, Function<GroupStatus, Object> field) {
    Object first = field.apply(views.get(0).master());
    return views.stream().allMatch(s -> field.apply(s.master()).equals(first))
        ? Optional.empty()
        : Optional.of(
            views.stream()
                .map(s -> s.supervisor() + " has " + field.apply(s.master()))
                .collect(Collectors.joining(", ")));
  }

  private void supervisor(SupervisorStatusReply report) {
    String who = "supervisor " + report.address() + " ";
    report
        .status()
        .findings()
        .forEach(
            finding -> found.add(report.finding(connection, "", finding.json()).withPrefix(who)));
    long ahead = report.clockAheadMillis();
    if (Math.abs(ahead) > CLOCK_TOLERANCE_MILLIS) {
      String gap = RoughDuration.of(Math.abs(ahead)) + (ahead > 0 ? " ahead of" : " behind");
      String text = who + "has a clock " + gap + " this machine's, which distorts timelines";
      add("", FindingCode.CLOCK.advice(text, "run NTP on both"));
    }
  }
}
