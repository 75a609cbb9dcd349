package io.sentinelha.core.config.directives;

import io.sentinelha.core.config.BadValue;
import io.sentinelha.core.config.Origin;
import io.sentinelha.core.config.Problem;
import io.sentinelha.core.config.SentinelConfig;
import io.sentinelha.core.engine.DurableState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What a sequence of statements came to. */
public final class Interpretation {

  /** Stands for an id that no line gives, where only a comparison needs one. */
  public static final String NO_ID = "";

  public final ServerDraft server;
  public final StateDraft state = new StateDraft();
  public final List<Problem> warnings = new ArrayList<>();
  public final List<SentinelConfig.Mention> withoutEffect = new ArrayList<>();

  /** Where each setting was said last, by the words of its line that name it. */
  public final Map<String, Origin> origins = new LinkedHashMap<>();

  /** The arguments of each server directive, as text; of several lines all where each counts. */
  public final Map<String, List<List<String>>> serverArguments = new LinkedHashMap<>();

  /** Primaries that only lines outside the main file speak of, and that no line defines. */
  public final Set<String> undefined = new LinkedHashSet<>();

  private final List<Expansion.Fault> faults = new ArrayList<>();

  public Interpretation(Expansion expansion) {
    server = new ServerDraft(expansion.directory());
    faults.addAll(expansion.faults());
  }

  public void report(
      Statement statement, String directive, Optional<String> primary, BadValue bad) {
    Problem problem = new Problem(statement.origin(), directive, primary, bad.rule(), bad.value());
    if (bad.isHarmless()) {
      warnings.add(problem);
    } else {
      report(statement, problem);
    }
  }

  public void report(Statement statement, Problem problem) {
    faults.add(new Expansion.Fault(statement.position(), statement.blame(), problem));
  }

  /** A problem with a server directive, at the line that set it last. */
  Problem problem(String directive, String rule) {
    Origin origin = origins.getOrDefault(directive, Origin.file("state file"));
    return new Problem(origin, directive, Optional.empty(), rule, Optional.empty());
  }

  public void warn(Origin origin, String directive, Optional<String> primary, String rule) {
    warnings.add(new Problem(origin, directive, primary, rule, Optional.empty()));
  }

  /** Everything that is wrong, in the order of reading. */
  public List<Problem> problems() {
    return faults.stream()
        .sorted(Comparator.comparingInt(Expansion.Fault::position))
        .map(Expansion.Fault::problem)
        .toList();
  }

  /** Indexes of lines of the main file that keep the configuration from being read. */
  public Set<Integer> brokenLines() {
    Set<Integer> lines = new TreeSet<>();
    faults.stream().map(Expansion.Fault::blame).filter(line -> line >= 0).forEach(lines::add);
    return lines;
  }

  /** The state that the lines say, without an id if they give none. */
  public DurableState stateOf() {
    return state.freeze(state.myId.orElse(NO_ID));
  }
}
