package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.cli.client.ResultPrinter;
import io.sentinelha.cli.client.Terminal;
import io.sentinelha.cli.query.GroupStatusReplies.SupervisorMasterView;
import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.status.Finding.Severity;
import io.sentinelha.core.status.Remedy;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a group's status for the terminal: problems first, then its members. */
record StatusFormatter(PrintWriter out, boolean hasColours, Terminal terminal) {

  private static final int MAX_PER_CODE = 10;
  private static final int RED = 31;
  private static final int GREEN = 32;
  private static final int YELLOW = 33;

  private static final String MARGIN = " ".repeat(10);
  private static final String CUT = " ...";
  private static final String TO_DO = "to do: ";

  StatusFormatter(PrintWriter out, boolean hasColours) {
    this(out, hasColours, Terminal.current());
  }

  void problems(List<DiagnosticFinding> problems, String otherwise) {
    if (problems.isEmpty()) {
      out.println(coloured(GREEN, "OK") + "  " + otherwise);
    }
    list(problems);
  }

  void list(List<DiagnosticFinding> problems) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (DiagnosticFinding problem : problems) {
      if (counts.merge(problem.finding().code(), 1, Integer::sum) > MAX_PER_CODE) {
        continue;
      }
      print(
          label(problem),
          MARGIN,
          terminal.wrap(TextValidator.visible(problem.sentence()), MARGIN.length()));
      remedy(problem.remedy());
    }
    counts.values().removeIf(count -> count <= MAX_PER_CODE);
    counts.forEach((code, count) ->
        ResultPrinter.line(
            out,
            "... and %s more of the kind %s; --json has all",
            count - MAX_PER_CODE,
            TextValidator.visible(code)));
  }

  private String label(DiagnosticFinding problem) {
    String label = String.format("%-8s", problem.label().toUpperCase(Locale.ROOT));
    return coloured(problem.is(Severity.CRITICAL) ? RED : YELLOW, label) + "  ";
  }

  /** Prints the text under the problem's label, and cuts it at the terminal's edge. */
  void oneLine(DiagnosticFinding problem, String text) {
    String whole = TextValidator.visible(text);
    boolean fits = whole.length() <= terminal.width() - MARGIN.length();
    out.println(
        label(problem)
            + (fits ? whole : terminal.wrap(whole, MARGIN.length() + CUT.length()).get(0) + CUT));
  }

  /** Prints nothing if every group is a primary. */
  void roles(GroupStatusReplies survey) {
    ModeLines.of(survey.views().values().stream().map(views -> views.get(0).master()).toList())
        .forEach(line -> terminal.println(out, TextValidator.visible(line)));
  }

  void paragraph(String text) {
    out.println();
    terminal.println(out, text);
  }

  /** If the remedy does not fit on a line, each of its commands gets lines of its own. */
  private void remedy(Remedy remedy) {
    String margin = MARGIN + " ".repeat(TO_DO.length());
    String whole = TextValidator.visible(remedy.toString());
    if (whole.length() <= terminal.width() - margin.length()) {
      print(MARGIN + TO_DO, margin, whole.isEmpty() ? List.of() : List.of(whole));
      return;
    }
    List<String> lines = new ArrayList<>();
    for (Remedy.Step step : remedy.steps()) {
      // The line break replaces the punctuation after a command.
      String text = TextValidator.visible(step.text()).replaceFirst("^[.;] ", "").strip();
      lines.addAll(terminal.wrap(text, margin.length()));
      lines.addAll(terminal.wrapCommand(TextValidator.visible(step.line()), margin.length()));
    }
    lines.removeIf(String::isEmpty);
    print(MARGIN + TO_DO, margin, lines);
  }

  private void print(String start, String margin, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      out.println((i == 0 ? start : margin) + lines.get(i));
    }
  }

  /** Prints the releases that the supervisors and the servers run. */
  void versions(GroupStatusReplies survey) {
    Stream<String> supervisors = survey.reports().stream().map(reply -> reply.status().version());
    Stream<String> servers =
        survey.reports().get(0).masters().stream()
            .flatMap(master -> master.nodes().stream())
            .map(GroupStatus.Node::version);
    out.println();
    terminal.println(out, "supervisors: " + versions(supervisors));
    terminal.println(out, "servers: " + versions(servers));
  }

  private static String versions(Stream<String> versions) {
    Map<String, Long> counts =
        versions.collect(
            Collectors.groupingBy(
                version -> version.isEmpty() ? "unknown" : version,
                TreeMap::new,
                Collectors.counting()));
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(count -> TextValidator.visible(count.getKey()) + " (" + count.getValue() + ")")
            .collect(Collectors.joining(", "));
  }

  void groups(GroupStatusReplies survey) {
    survey.views().values().forEach(views -> group(survey, views));
  }

  private void group(GroupStatusReplies survey, List<SupervisorMasterView> views) {
    GroupStatus master = views.get(0).master();
    out.println();
    terminal.println(
        out,
        TextValidator.visible(
            String.format(
                "%s: quorum %s, %s of %s supervisors usable, epoch %s, write-safety %s",
                master.name(),
                master.setting("quorum"),
                master.usable(),
                master.voters(),
                master.epoch(),
                master.setting("write-safety"))));
    LosslessLine.of(views.stream().map(SupervisorMasterView::master).toList())
        .ifPresent(line -> print("  ", "    ", terminal.wrap(TextValidator.visible(line), 4)));
    LosslessLine.ofReplicaSet(master)
        .ifPresent(line -> print("  ", "    ", terminal.wrap(TextValidator.visible(line), 4)));
    master
        .outlook()
        .map(text -> TextValidator.visible("if the master failed now, " + text))
        .ifPresent(line -> print("  ", "    ", terminal.wrap(line, 4)));
    String accepted = master.setting(AcceptedDifferences.OPTION);
    if (!accepted.isEmpty()) {
      terminal.println(out, TextValidator.visible("  accepted differences: " + accepted));
    }
    master.nodes().forEach(node -> node(node, master.health().writable() || !master.isPrimary()));
    for (SupervisorMasterView view : views) {
      boolean isUp = view.master().isMasterUp();
      String seen = view.master().address() + (isUp ? " up" : " DOWN");
      String state =
          "sees master " + seen + inZone(view.zone()) + version(view.reply().status().version());
      row("supervisor", view.supervisor(), isUp ? GREEN : RED, state);
    }
    for (GroupStatus.Peer peer : master.supervisors()) {
      String address = peer.address();
      CommandFailedException why = survey.silent().get(address);
      if (why != null) {
        boolean isDown = peer.isDown();
        String state = (isDown ? "DOWN" : "no status: " + why.text()) + inZone(peer.zone());
        row("supervisor", address, isDown ? RED : YELLOW, state);
      }
    }
    proxies(views);
  }

  private void proxies(List<SupervisorMasterView> views) {
    Map<String, List<GroupStatus.Proxy>> registrations =
        views.stream()
            .flatMap(view -> view.master().proxies().stream())
            .collect(
                Collectors.groupingBy(
                    GroupStatus.Proxy::id, LinkedHashMap::new, Collectors.toList()));
    registrations.values().forEach(all -> proxy(all.get(0), all.size(), views.size()));
  }

  /** A leader drains only the proxies that it knows, so a missing registration is shown. */
  private void proxy(GroupStatus.Proxy proxy, int registrations, int supervisors) {
    long clients = proxy.clients();
    boolean isKnownToAll = registrations == supervisors;
    String state =
        "up, " + clients + (clients == 1 ? " client" : " clients") + inZone(proxy.zone());
    String gap =
        isKnownToAll
            ? ""
            : ", registered with only " + registrations + " of " + supervisors + " supervisors";
    row("proxy", proxy.address(), isKnownToAll ? GREEN : YELLOW, state + gap);
  }

  private void node(GroupStatus.Node node, boolean showsStop) {
    String role = node.role();
    String address = node.address();
    String facts = inZone(node.zone()) + version(node.version());
    String state = node.secondMaster() ? "second-master" : node.state();
    switch (state) {
      case "down" -> {
        String down = node.running() ? "running, but counts as DOWN" : "DOWN";
        row(role, address, RED, down + facts);
      }
      case "second-master" -> row(role, address, RED, "takes writes as a master" + facts);
      case "unlinked" -> row(role, address, YELLOW, "not replicating" + facts);
      default -> {
        String details =
            node.lagBytes()
                .map(lag -> ", lag " + lag + " bytes, priority " + node.priority())
                .orElse("");
        row(role, address, GREEN, "up" + details + facts);
        if (showsStop && node.canStop().equals("no")) {
          row("", "", YELLOW, "cannot stop now: " + node.canStopReason());
        }
      }
    }
  }

  private static String version(String version) {
    return version.isEmpty() ? "" : ", " + version;
  }

  private static String inZone(String zone) {
    return zone.isEmpty() ? "" : ", zone " + zone;
  }

  private void row(String role, String address, int colour, String state) {
    String start = TextValidator.visible(String.format("  %-10s  %-21s  ", role, address));
    List<String> lines = terminal.wrap(TextValidator.visible(state), start.length());
    print(
        start,
        " ".repeat(start.length()),
        lines.stream().map(line -> coloured(colour, line)).toList());
  }

  private String coloured(int colour, String text) {
    return hasColours
        ? "\033[" + colour + "m" + TextValidator.visible(text) + "\033[0m"
        : TextValidator.visible(text);
  }
}
