package io.sentinelha.quorum.view.check;

import io.sentinelha.quorum.view.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One configuration of the check.
 *
 * @param members how many of the servers are in the first replica set
 * @param established whether runs start with server A leading epoch 1 and all others replicating
 *     from it, rather than with empty servers
 * @param isSpareEmpty whether a server that is no member starts empty even then
 * @param terms one for each leader; all leaders run concurrently
 * @param limits see {@link Action#unit}
 */
record Bounds(
    int servers,
    int members,
    int syncReplicas,
    boolean established,
    boolean isSpareEmpty,
    List<Term> terms,
    long limits) {

  static Bounds group(int members, int syncReplicas) {
    return new Bounds(members, members, syncReplicas, true, false, List.of(), 0);
  }

  /** Adds a server that is no member. */
  Bounds withSpare() {
    return new Bounds(servers + 1, members, syncReplicas, established, false, terms, limits);
  }

  /** Adds a new server, which has never replicated. */
  Bounds withEmptySpare() {
    return new Bounds(servers + 1, members, syncReplicas, established, true, terms, limits);
  }

  Bounds fromEmptyServers() {
    return new Bounds(servers, members, syncReplicas, false, isSpareEmpty, terms, limits);
  }

  /** One leader for each epoch given. Leaders of the same epoch differ in their nonce. */
  Bounds leaders(int... epochs) {
    List<Term> all = new ArrayList<>();
    for (int epoch : epochs) {
      all.add(new Term(epoch, all.size() + 1));
    }
    return new Bounds(servers, members, syncReplicas, established, isSpareEmpty, all, limits);
  }

  /** Allows one more occurrence of each action given. */
  Bounds allow(Action... actions) {
    long raised = limits + Arrays.stream(actions).mapToLong(Action::unit).sum();
    return new Bounds(servers, members, syncReplicas, established, isSpareEmpty, terms, raised);
  }

  /** How many servers may be without their data at once: the lowest k that a run can have. */
  int toleratedLosses() {
    return Action.PROPOSE.countIn(limits) > 0 ? 1 : syncReplicas;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append("servers=" + servers + " n=" + members + " k=" + syncReplicas);
    text.append(isSpareEmpty ? " spare=empty" : "");
    text.append(established ? " master=1.0" : " master=none").append(" leaders=" + terms);
    for (Action action : Action.values()) {
      if (action.isLimited() && action.countIn(limits) > 0) {
        text.append(" " + action.name().toLowerCase(Locale.ROOT) + "=" + action.countIn(limits));
      }
    }
    return text.toString();
  }
}
