package io.sentinelha.cli.query;

import io.sentinelha.core.status.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The equal findings of one or more groups, such as those about a supervisor that is down. */
record SharedFinding(List<DiagnosticFinding> all) {

  /** A longer list would fill the screen, so only its beginning is shown. */
  private static final int MAX_NAMES = 30;

  private static final int SAMPLE_NAMES = 3;

  /** Keeps the order of each finding's first occurrence. */
  static List<SharedFinding> of(List<DiagnosticFinding> problems) {
    Map<List<Object>, List<DiagnosticFinding>> equal = new LinkedHashMap<>();
    for (DiagnosticFinding problem : problems) {
      Finding finding = problem.finding();
      List<Object> key =
          List.of(problem.master().isEmpty(), finding.severity(), finding.code(), finding.text());
      equal.computeIfAbsent(key, _ -> new ArrayList<>()).add(problem);
    }
    return equal.values().stream().map(SharedFinding::new).toList();
  }

  DiagnosticFinding first() {
    return all.get(0);
  }

  private List<String> names() {
    return all.stream().map(DiagnosticFinding::master).distinct().sorted().toList();
  }

  boolean concernsOneGroup() {
    return names().size() == 1 && !first().master().isEmpty();
  }

  /** One finding for all its groups. A remedy that names a group is shown for the first one. */
  DiagnosticFinding merged(int groups) {
    List<String> names = names();
    if (names.size() == 1) {
      return first();
    }
    int shown = names.size() <= MAX_NAMES ? names.size() : SAMPLE_NAMES;
    String listed = String.join(", ", names.subList(0, shown));
    String more = shown < names.size() ? " and " + (names.size() - shown) + " more" : "";
    String subject =
        names.size() == groups
            ? "all " + groups + " groups"
            : names.size() + " groups (" + listed + more + ")";
    boolean hasOneRemedy = all.stream().map(one -> one.finding().remedy()).distinct().count() == 1;
    DiagnosticFinding merged = new DiagnosticFinding(subject, first().finding());
    return hasOneRemedy ? merged : merged.withRemedy(first().remedy().after("for each group, "));
  }
}
