package io.sentinelha.bench.server;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Collects one server's rounds until enough of them ran without noticeable CPU steal. */
final class LowStealRounds {

  private static final int TRIES_PER_ROUND = 5;

  private final String name;
  private final int wanted;
  private final List<OperationImpact> all = new ArrayList<>();

  LowStealRounds(String name, int wanted) {
    this.name = name;
    this.wanted = wanted;
  }

  boolean needsMore() {
    return calm().size() < wanted && all.size() < TRIES_PER_ROUND * wanted;
  }

  void add(OperationImpact round) {
    all.add(round);
  }

  /** Returns the calm rounds or, with a warning, all rounds if too few were calm. */
  List<OperationImpact> counted(PrintStream out) {
    if (calm().size() < wanted) {
      out.println("too few calm rounds: the figures of " + name + " are those of its host");
      return all;
    }
    return calm();
  }

  private List<OperationImpact> calm() {
    return all.stream().filter(OperationImpact::isCalm).toList();
  }
}
